<resource-agent name="fence_blade_of_today" shortdesc="Own excerpt in the form of today's agents">
  <parameters>
    <parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
    <parameter name="ip" required="1" obsoletes="ipaddr"><content type="string"/></parameter>
    <parameter name="ipaddr" required="1" deprecated="1"><content type="string"/></parameter>
    <parameter name="ipport"><content type="integer" default="23"/></parameter>
    <parameter name="login" required="1" deprecated="1"><content type="string"/></parameter>
    <parameter name="password" obsoletes="passwd"><content type="string"/></parameter>
    <parameter name="plug" required="1" obsoletes="port"><content type="string"/></parameter>
    <parameter name="port" required="1" deprecated="1"><content type="string"/></parameter>
    <parameter name="ssh" obsoletes="secure"><content type="boolean"/></parameter>
    <parameter name="delay"><content type="second" default="0"/></parameter>
    <parameter name="power_wait"><content type="second" default="10"/></parameter>
    <parameter name="power_timeout"><content type="second" default="20"/></parameter>
  </parameters>
  <actions>
    <action name="on" automatic="0"/>
    <action name="off"/>
    <action name="reboot"/>
    <action name="status"/>
  </actions>
</resource-agent>
