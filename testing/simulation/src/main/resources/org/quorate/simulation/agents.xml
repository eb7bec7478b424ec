<!-- Resource types of the simulator, one resource-agent each; the file name of each agent is its type with .sh -->
<agents>
  <resource-agent name="service">
    <parameters>
      <parameter name="name" primary="1" unique="1" required="1"/>
      <parameter name="domain" reconfig="1"/>
      <parameter name="autostart"><content default="1"/></parameter>
      <parameter name="exclusive"><content default="0"/></parameter>
      <parameter name="recovery" reconfig="1"><content default="restart"/></parameter>
      <parameter name="depend"/>
      <parameter name="depend_mode"/>
      <parameter name="max_restarts"><content default="0"/></parameter>
      <parameter name="restart_expire_time"><content default="0"/></parameter>
    </parameters>
    <actions>
      <action name="start" timeout="5"/>
      <action name="stop" timeout="5"/>
      <action name="status" timeout="5" interval="1h"/>
    </actions>
    <special tag="rgmanager">
      <attributes maxinstances="1"/>
      <child type="fs" start="1" stop="3"/>
      <child type="ip" start="1" stop="2"/>
      <child type="script" start="2" stop="1"/>
    </special>
  </resource-agent>
  <resource-agent name="ip">
    <parameters>
      <parameter name="address" primary="1" unique="1" required="1"/>
    </parameters>
    <actions>
      <action name="start" timeout="20"/>
      <action name="stop" timeout="20"/>
      <action name="status" timeout="10" interval="5"/>
    </actions>
    <special tag="rgmanager"><attributes maxinstances="1" probe="1"/></special>
  </resource-agent>
  <resource-agent name="script">
    <parameters>
      <parameter name="name" primary="1" unique="1" required="1"/>
      <parameter name="file" unique="1" required="1"/>
    </parameters>
    <actions>
      <action name="start" timeout="0"/>
      <action name="stop" timeout="0"/>
      <action name="status" timeout="0" interval="8"/>
    </actions>
  </resource-agent>
  <resource-agent name="netfs">
    <parameters><parameter name="name" primary="1" unique="1" required="1"/></parameters>
    <actions>
      <action name="start" timeout="30"/>
      <action name="stop" timeout="30"/>
      <action name="status" timeout="10" interval="6"/>
    </actions>
  </resource-agent>
  <resource-agent name="fs">
    <parameters>
      <parameter name="name" primary="1" unique="1" required="1"/>
      <parameter name="device" unique="1" required="1"/>
    </parameters>
    <actions>
      <action name="start" timeout="30"/>
      <action name="stop" timeout="30"/>
      <action name="status" timeout="10" interval="6"/>
    </actions>
    <special tag="rgmanager">
      <attributes probe="1"/>
      <child type="fs" start="1" stop="3"/>
      <child type="script" start="2" stop="1"/>
    </special>
  </resource-agent>
  <resource-agent name="db">
    <parameters><parameter name="name" primary="1"/><parameter name="port"/></parameters>
    <actions>
      <action name="start" timeout="20"/><action name="stop" timeout="20"/>
      <action name="promote" timeout="20"/><action name="demote" timeout="20"/><action name="notify" timeout="20"/>
      <action name="status" timeout="20" interval="2"/>
    </actions>
  </resource-agent>
  <resource-agent name="vm">
    <parameters>
      <parameter name="name" primary="1" unique="1" required="1"/>
      <parameter name="domain" reconfig="1"/>
      <parameter name="autostart" reconfig="1"><content default="1"/></parameter>
      <parameter name="exclusive"><content default="0"/></parameter>
      <parameter name="recovery" reconfig="1"><content default="restart"/></parameter>
      <parameter name="depend"/>
      <parameter name="depend_mode"/>
      <parameter name="max_restarts"><content default="0"/></parameter>
      <parameter name="restart_expire_time"><content default="0"/></parameter>
    </parameters>
    <actions>
      <action name="start" timeout="30"/>
      <action name="stop" timeout="30"/>
      <action name="status" timeout="10" interval="6"/>
      <action name="migrate" timeout="60"/>
    </actions>
    <special tag="rgmanager"><attributes maxinstances="1" init_on_add="0" destroy_on_delete="0" probe="1"/></special>
  </resource-agent>
</agents>
