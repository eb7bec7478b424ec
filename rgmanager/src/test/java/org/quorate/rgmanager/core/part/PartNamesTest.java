package org.quorate.rgmanager.core.part;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.OcfName;
import org.quorate.config.xml.ClusterFile;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.tree.Xml;

/** Locks name the real object, regardless of the resource's name. */
class PartNamesTest {
    private static final String TYPES = """
            <agents>
              <resource-agent name="service"><parameters><parameter name="name" primary="1" unique="1"/></parameters>
              </resource-agent>
              <resource-agent name="ip"><parameters><parameter name="address" primary="1" unique="1"/></parameters>
              </resource-agent>
              <resource-agent name="fs"><parameters><parameter name="name" primary="1"/>
                <parameter name="mountpoint" unique="1" required="1"/><parameter name="device" unique="1" required="1"/>
              </parameters></resource-agent>
              <resource-agent name="script"><parameters><parameter name="name" primary="1" unique="1"/>
                <parameter name="file" unique="1" required="1"/></parameters></resource-agent>
              <resource-agent name="lvm"><parameters><parameter name="name" primary="1"/>
                <parameter name="vg_name" required="1"/><parameter name="lv_name"/></parameters></resource-agent>
              <resource-agent name="mysql"><parameters><parameter name="name" primary="1"/>
                <parameter name="config_file"/></parameters></resource-agent>
              <resource-agent name="clusterfs"><parameters><parameter name="name" primary="1"/>
                <parameter name="mountpoint" unique="1" required="1"/></parameters></resource-agent>
              <resource-agent name="vm"><parameters><parameter name="name" primary="1"/></parameters></resource-agent>
            </agents>""";

    private static ServiceConfiguration read(String services) {
        var reader = new ResourceRules.Reader();
        ClusterFile.parse(TYPES.getBytes(StandardCharsets.UTF_8)).root().orElseThrow().children().forEach(agent ->
                reader.add(agent.attribute("name", "") + ".sh", agent));
        var config = Xml.config("<cluster><rm>" + services.replace("<O=", "<ocf name='o' provider='heartbeat' type=")
                + "</rm></cluster>");
        OcfName.in(config.root()).forEach((name, uses) -> reader.addOcf(name, name.type(), Optional.empty(), uses));
        return ServiceConfiguration.read(config, reader.rules());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # resource                                                    | locks
          <ip address='10.0.0.1'/>                                    | ip:10.0.0.1
          <ip address='10.0.0.1/24'/>                                 | ip:10.0.0.1
          <ip address='FD00:0::1'/>                                   | ip:fd00:0:0:0:0:0:0:1
          <fs name='a' mountpoint='/srv/a/' device='/dev//sdb'/>      | device:/dev/sdb, mountpoint:/srv/a
          <fs name='b' mountpoint='/srv/a' device='LABEL=data'/>      | device:LABEL=data, mountpoint:/srv/a
          <script name='a' file='/etc/init.d/web'/>                   | script:/etc/init.d/web
          <lvm name='a' vg_name='vg' lv_name='data'/>                 | lvm:vg, lvm:vg/data
          <lvm name='a' vg_name='vg'/>                                | lvm:vg
          <mysql name='a' config_file='/etc/my.cnf'/>                 | mysql:/etc/my.cnf
          <fs name='c' mountpoint='/a' device='/dev/disk/by-uuid/1'/> | \
        device:/dev/disk/by-uuid/1, device:UUID=1, mountpoint:/a
          <vm name='guest'/>                                          | vm:guest
          <clusterfs name='a' mountpoint='/shared'/>                  | ''
        """)
    void locksResourcesByTheirRealIdentity(String resource, String locks) {
        var parts = read("<service name='s'>" + resource + "</service>").parts(new ServiceName("service:s"));
        assertThat(parts.stream().map(Part::name).collect(Collectors.joining(", "))).isEqualTo(locks);
    }

    @Test
    void sharesResourcesThatSeveralServicesReference() {
        var both = read("<resources><script name='x' file='/x'/></resources>"
                + "<service name='a'><script ref='x'/></service>"
                + "<service name='b'><script ref='x'/><ip address='10.0.0.2'/></service>");
        assertThat(both.isShared(Part.named("script:/x"))).isTrue();
        assertThat(both.isShared(Part.named("ip:10.0.0.2"))).isFalse();
    }

    @ParameterizedTest(name = "{0} beside {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # in one service                          | in another                                    | their lock | shared
          <fs name='a' mountpoint='/a' device='/d'/> | <O='Filesystem' device='/d' fstype='xfs'/> | device:/d  | false
          <fs name='a' mountpoint='/a' device='/d'/> | <O='Filesystem' device='/d' fstype='gfs2'/> | device:/d | false
          <ip address='10.0.0.1/24'/>             | <O='IPaddr2' ip='10.0.0.1'/>                 | ip:10.0.0.1 | false
          <IP address='10.0.0.1/24'/>             | <ip address='10.0.0.1/16'/>                  | ip:10.0.0.1 | false
          <lvm name='a' vg_name='vg'/>            | <lvm name='b' vg_name='vg'/>                  | lvm:vg     | false
          <lvm name='a' vg_name='vg' lv_name='x'/> | <lvm name='b' vg_name='vg'/>                 | lvm:vg     | false
          <lvm name='a' vg_name='vg'/>            | <O='LVM-activate' vgname='vg' lvname='x'/>    | lvm:vg     | false
          <lvm name='a' vg_name='vg' lv_name='x'/> | <lvm name='b' vg_name='vg' lv_name='y'/>     | lvm:vg     | true
          <mysql name='a' config_file='/my.cnf'/> | <mysql name='b' config_file='/my.cnf'/>   | mysql:/my.cnf  | true
        """)
    void neverSharesAnExclusiveObject(String one, String other, String lock, boolean shared) {
        var both = read("<service name='a'>" + one + "</service><service name='b'>" + other + "</service>");
        assertThat(both.services()).hasSize(2)
                .allSatisfy(service -> assertThat(both.parts(service)).contains(Part.named(lock)));
        assertThat(both.isShared(Part.named(lock))).isEqualTo(shared);
    }

    @Test
    void anAddressOnTheLoopbackInterfaceDoesNotWaitForItsOwner() {
        var both = read("<service name='a'><ip address='10.0.0.1'/></service>"
                + "<service name='b'><O='IPaddr2' ip='10.0.0.1' nic='lo'/></service>");
        assertThat(both.parts(new ServiceName("service:b"))).containsExactly(Part.named("ocf:IPaddr2:o"));
    }

    @Test
    void theNameOfEachLockFitsIntoALockResource() {
        var long1 = Part.of("script", "/" + "x".repeat(200));
        assertThat(long1.name()).hasSizeLessThan(60).isNotEqualTo(Part.of("script", "/" + "x".repeat(201)).name());
        assertThat(long1.text()).contains("xxx");
    }
}
