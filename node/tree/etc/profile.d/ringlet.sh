# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Shows the node's health to a person who logs in. A message of the day would be made for every command by ssh, too.
case $- in
*i*) [ "$(id -u)" != 0 ] || [ ! -x /usr/sbin/ringctl ] || /usr/sbin/ringctl status --brief || : ;;
esac
