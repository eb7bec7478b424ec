<domain type="qemu">
  <name>app</name>
  <memory unit="MiB">32</memory>
  <os><type arch="x86_64" machine="pc">hvm</type></os>
  <devices>
    <disk type="block" device="disk">
      <driver name="qemu" type="raw" cache="none"/>
      <source dev="/dev/disk/by-id/wwn-0x6001405a"/>
      <target dev="vda" bus="virtio"/>
    </disk>
  </devices>
</domain>
