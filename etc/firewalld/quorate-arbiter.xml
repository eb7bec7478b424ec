<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Quorate arbiter</short>
  <description>The server that gives Quorate clusters a vote from outside.</description>
  <port protocol="tcp" port="5420"/>
</service>
