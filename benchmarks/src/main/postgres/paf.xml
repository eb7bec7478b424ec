<configuration>
  <resources>
    <primitive id="fencing" class="stonith" type="fence_pulled">
      <instance_attributes id="fencing-options">
        <nvpair id="hosts" name="pcmk_host_list" value="p1 p2 p3"/>
      </instance_attributes>
    </primitive>
    <clone id="db">
      <meta_attributes id="db-options">
        <nvpair id="promotable" name="promotable" value="true"/>
        <nvpair id="notify" name="notify" value="true"/>
        <nvpair id="stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
      <primitive id="pg" class="ocf" provider="heartbeat" type="pgsqlms">
        <instance_attributes id="pg-options">
          <nvpair id="bindir" name="bindir" value="/usr/lib/postgresql/15/bin"/>
          <nvpair id="pgdata" name="pgdata" value="/srv/pg"/>
          <nvpair id="pghost" name="pghost" value="/run/postgresql"/>
        </instance_attributes>
        <operations>
          <op id="check-primary" name="monitor" interval="15s" role="Promoted"/>
          <op id="check-replica" name="monitor" interval="16s" role="Unpromoted"/>
        </operations>
      </primitive>
    </clone>
    <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="address-options">
        <nvpair id="ip" name="ip" value="192.168.100.30"/>
      </instance_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="with-primary" rsc="address" with-rsc="db" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="up" first="db" first-action="promote" then="address" then-action="start" symmetrical="false"/>
    <rsc_order id="down" first="db" first-action="demote" then="address" then-action="stop" symmetrical="false"/>
  </constraints>
</configuration>
