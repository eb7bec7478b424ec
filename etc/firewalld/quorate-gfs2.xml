<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Quorate GFS2</short>
  <description>The kernel's locks for GFS2 and shared LVM. They are not authenticated, so admit only the nodes.</description>
  <port protocol="tcp" port="21065"/>
</service>
