/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROFILE_VALUES_H
#define RINGLET_PROFILE_VALUES_H

/*
 * Checks of single values. Each *_flaw() returns NULL if the value is fine. Otherwise it returns the end of a sentence
 * that begins with the value's name: what is wrong, and what to write instead. It never repeats the value, which may be
 * a secret.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The place of the first byte that cannot be part of a plain text in UTF-8; -1: there is none. */
long plain_text_flaw(const char *bytes, size_t length);

const char *cluster_name_flaw(const char *s);
const char *node_name_flaw(const char *s);
const char *spare_flaw(const char *s);
const char *dns_flaw(const char *s);
/* An IPv4 address, or a host name (RFC 1123). */
const char *ntp_flaw(const char *s);
/* A line of authorized_keys: [options] type base64 [comment]. The base64 has to hold a whole key of that type. */
const char *ssh_key_flaw(const char *s);
/* The key of the example profiles, whose bytes read REPLACE-ME. Nobody has its private half. */
bool ssh_key_is_example(const char *s);
/* It has the option command=, which sshd runs instead of a shell. s: a valid line. */
bool ssh_key_runs_command(const char *s);
/* crypt(5), with a method that is still considered strong. */
const char *password_hash_flaw(const char *s);
const char *admin_name_flaw(const char *s);
/* The hash of profiles/demo.conf, whose password everybody knows. */
bool password_hash_is_demo(const char *s);
const char *timezone_flaw(const char *s);
const char *keyboard_flaw(const char *s);
/* "root" cannot be typed with this layout. */
bool keyboard_lacks_latin(const char *s);
const char *serial_flaw(const char *s);
#define KERNEL_OPTIONS_MAX 200
const char *kernel_options_flaw(const char *s);
/* ADDRESS:PORT of a single machine. Fills address and port, in host byte order. */
const char *report_to_flaw(const char *s, uint32_t *address, uint16_t *port);
/* Up to 16 letters, digits and . _ - @; IPMI 2.0 allows no more. */
const char *ipmi_user_flaw(const char *s);

const char *domain_flaw(const char *s);
/* http://HOST:PORT */
const char *proxy_flaw(const char *s);
/* A name, an address or a network. */
const char *no_proxy_flaw(const char *s);

/* "20", or with a name: "20 dmz". */
const char *guest_vlan_flaw(const char *s);
/* The tag of a valid one. *name points into s; "": it has none. */
unsigned guest_vlan_split(const char *s, const char **name);
/* The tag that a word stands for by itself, such as "20", "vlan20", "VLAN 20" or "br20"; 0: none. */
unsigned vlan_of_word(const char *s);

/* NAME@DOMAIN, as SMTP takes it. */
const char *mail_address_flaw(const char *s);
/* HOST or HOST:PORT. */
const char *mail_server_flaw(const char *s);
const char *mail_user_flaw(const char *s);
/* http://... or https://... */
const char *hook_flaw(const char *s);
/* The host of a valid server or hook, without port, user and path. To be freed. */
char *host_of(const char *s);
/* The port of a valid server; 0: none is given. */
unsigned port_of(const char *s);

/* The label in "usb:LABEL"; NULL: backups go elsewhere, or nowhere. */
const char *backup_label(const char *to);
const char *file_flaw(const char *s);
const char *region_flaw(const char *s);
const char *time_flaw(const char *s);  /* a time of day */
const char *guest_flaw(const char *s); /* the name of a guest */
const char *risk_flaw(const char *s);  /* the code of a check whose risk a firm may choose to bear */

/* NAME@ADDRESS, as NUT's tools take it. */
const char *ups_server_flaw(const char *s);
const char *ups_community_flaw(const char *s);
const char *ups_node_flaw(const char *s);
const char *ups_setting_flaw(const char *s); /* a value in ups.conf */
const char *ups_option_flaw(const char *s);  /* a line of it */
char *ups_option_value(const char *s);	     /* without quotes, to be freed; NULL: the line has none */
/* The address of a valid one. */
uint32_t ups_server_address(const char *s);

#define PATTERN_MAX 127
/* Patterns (fnmatch(3)) for what a disk reports about itself, and for the place where it is plugged in. */
const char *pattern_flaw(const char *s);
const char *label_flaw(const char *s); /* of a model or serial number */
const char *place_flaw(const char *s);

/* Can be the address of one machine: not 0.x.x.x, 127.x.x.x, multicast or broadcast. */
bool address_of_machine(uint32_t address);

/* Where the key begins in a line of authorized_keys, after any options. NULL: there is no key of a known type. */
const char *ssh_key_start(const char *s);

#endif
