<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Quorate</short>
  <description>Membership, configuration and locks between the nodes of a Quorate cluster.</description>
  <port protocol="udp" port="5405"/>
  <port protocol="tcp" port="5505"/>
  <port protocol="tcp" port="21064"/>
  <port protocol="tcp" port="50006"/>
  <port protocol="udp" port="50007"/>
  <protocol value="igmp"/>
</service>
