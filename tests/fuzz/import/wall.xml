<domain type='kvm'>
  <name>wall</name>
  <uuid>7d1e0000-1111-4222-8333-444455556666</uuid>
  <devices>
    <disk type='file' device='disk'><source file='/images/data.raw'/><target dev='sda' bus='sata'/></disk>
    <disk type='block' device='disk'><source dev='/dev/vg/wall'/><target dev='hda' bus='ide'/><boot order='1'/></disk>
    <interface type='bridge'><source bridge='br1'/><vlan><tag id='7'/></vlan><model type='rtl8139'/><link state='down'/></interface>
    <hostdev mode='subsystem' type='usb'/>
  </devices>
</domain>
