# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the seed in /seed by cloud-init's schemas, and prints what cloud-init and netplan make of it."""
import glob
import os
import shutil
import subprocess

from cloudinit import distros, handlers, sources, util
from cloudinit.cmd.devel import net_convert
from cloudinit.config import schema
from cloudinit.distros import ug_util

os.chdir("/seed")
configs = []
for name in filter(os.path.exists, ["user-data", "vendor-data"]):
    text = util.load_binary_file(name)
    print(name, handlers.type_from_starts_with(text))
    if handlers.type_from_starts_with(text) == "text/cloud-config":
        assert schema.validate_cloudconfig_file(name, schema.get_schema())
        configs.append(util.load_yaml(text))
config = util.mergemanydict(configs + [util.read_conf("/etc/cloud/cloud.cfg")])
meta = util.read_conf("meta-data")

print("instance", meta["instance-id"])
print("host", repr(config.get("hostname", meta["local-hostname"])))
print("network at", *config.get("updates", {}).get("network", {}).get("when", ["first boot"]))
keys = sources.normalize_pubkey_data(meta.get("public-keys")) + config.get("ssh_authorized_keys", [])
print("keys:", *(key.split()[-1] for key in keys))
users, _ = ug_util.normalize_users_groups(config, distros.fetch("debian")("debian", config["system_info"], None))
for name, user in users.items():
    print("user", name, "sudo" if user.get("sudo") else "-", "-" if user["lock_passwd"] else user["hashed_passwd"])

kind = schema.SchemaType.NETWORK_CONFIG
assert schema.validate_cloudconfig_file("network-config", schema.get_schema(kind), kind)
for renderer in "netplan", "eni", "network-manager":
    words = f"-p network-config -k yaml -d /seed/out -D debian -O {renderer}".split()
    net_convert.handle_args("net-convert", net_convert.get_parser().parse_args(words))
shutil.copytree("/etc/netplan", "out/etc/netplan", dirs_exist_ok=True)  # that renderer ignores -d
subprocess.run(["/usr/libexec/netplan/generate", "--root-dir", "/seed/out"], check=True)
for path in glob.glob("out/run/systemd/network/*.network") + glob.glob("out/etc/NetworkManager/system-connections/*"):
    print(util.load_text_file(path))
