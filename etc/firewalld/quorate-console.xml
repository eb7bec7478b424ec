<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Quorate web console</short>
  <description>The web console luci and its node agent ricci.</description>
  <port protocol="tcp" port="8084"/>
  <port protocol="tcp" port="11111"/>
</service>
