package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agents.OcfName;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.tree.Xml;

/** Updates after which another resource has the same storage, and needs its lock in another mode. */
class PartModeTest {
    private static final ServiceName A = ServiceName.parse("a");
    private static final ServiceName B = ServiceName.parse("b");
    private static final String TYPES = """
            <agents>
              <resource-agent name="service"><parameters>
                <parameter name="name" primary="1"/><parameter name="domain"/></parameters>%1$s</resource-agent>
              <resource-agent name="lvm"><parameters><parameter name="name" primary="1"/>
                <parameter name="vg_name"/><parameter name="lv_name"/></parameters>%1$s</resource-agent>
              <resource-agent name="fs"><parameters>
                <parameter name="name" primary="1"/><parameter name="device"/></parameters>%1$s</resource-agent>
            </agents>""".formatted("<actions><action name='start' timeout='5'/><action name='stop' timeout='5'/>"
            + "<action name='status' timeout='5' interval='5'/></actions>");
    private static final String CLUSTER = """
            <cluster name="test" config_version="%d">
              <clusternodes><clusternode name="n1" nodeid="1"/><clusternode name="n2" nodeid="2"/></clusternodes>
              <rm>
                <failoverdomains>
                  <failoverdomain name="one" restricted="1"><failoverdomainnode name="n1"/></failoverdomain>
                  <failoverdomain name="two" restricted="1"><failoverdomainnode name="n2"/></failoverdomain>
                </failoverdomains>
                <service name="a" domain="one">%s</service>
                <service name="b" domain="two">%s</service>
              </rm>
            </cluster>""";

    private World world;

    /** Service a is frozen, which stands for any delay of its stop. */
    @ParameterizedTest(name = "{0} and {1} become {2} and {3}")
    @CsvSource(delimiter = '|', textBlock = """
        # a before | b before | a after | b after | b waits for a
          group    | nothing  | nothing | x       | true
          group    | nothing  | x       | y       | true
          x        | nothing  | nothing | group   | true
          x        | y        | nothing | group   | true
          gfs2     | gfs2     | nothing | fs      | true
          fs       | nothing  | gfs2    | gfs2    | true
          x        | nothing  | x       | y       | false
          x        | nothing  | nothing | y       | false
        """)
    void newResourceWaitsForTheOldOneOnAnotherNode(String a, String b, String aAfter, String bAfter, boolean waits) {
        start(a, b);
        act(ServiceRequest.FREEZE);
        update(aAfter, bAfter);
        assertThat(running(1, A)).isEqualTo(a);
        assertThat(running(2, B)).isEqualTo(waits ? "nothing" : bAfter);

        act(ServiceRequest.UNFREEZE);
        act(ServiceRequest.RESTART);
        assertThat(List.of(running(1, A), running(2, B))).containsExactly(aAfter, bAfter);
    }

    @ParameterizedTest(name = "{0} and {1} become {2} and {3}")
    @CsvSource({"group, nothing, x, y", "x, y, group, nothing", "gfs2, gfs2, nothing, fs", "fs, nothing, gfs2, gfs2"})
    void runningServicesFollowTheUpdateByThemselves(String a, String b, String aAfter, String bAfter) {
        start(a, b);
        update(aAfter, bAfter);
        assertThat(List.of(running(1, A), running(2, B))).containsExactly(aAfter, bAfter);
    }

    private void start(String a, String b) {
        world = new World(new Random(1), 2, () -> configuration(1, a, b));
        pass();
        assertThat(List.of(running(1, A), running(2, B))).containsExactly(a, b);
    }

    private void update(String a, String b) {
        world.configure(() -> configuration(2, a, b));
        pass();
    }

    private void act(ServiceRequest request) {
        world.ask(world.node(1), new RgRequest.Act(request, A, 0, false));
        pass();
    }

    private void pass() {
        world.runUntil(world.now().plus(Duration.ofMinutes(1)));
    }

    /** The resource of a service that runs on a node, by its word in the tables. */
    private String running(int node, ServiceName service) {
        var words = world.node(node).running.getOrDefault(service, new TreeSet<>()).stream()
                .filter(path -> path.contains("/")).map(path -> path.substring(path.lastIndexOf('-') + 1)).toList();
        return words.isEmpty() ? "nothing" : String.join(" ", words);
    }

    private static ServiceConfiguration configuration(int version, String a, String b) {
        var config = Xml.config(CLUSTER.formatted(version, resource("a", a), resource("b", b)));
        var reader = new ResourceRules.Reader();
        Xml.parse(TYPES).children().forEach(agent -> reader.add(agent.attribute("name", "") + ".sh", agent));
        OcfName.in(config.root()).forEach((name, uses) -> reader.addOcf(name, name.type(), Optional.empty(), uses));
        return ServiceConfiguration.read(config, reader.rules());
    }

    private static String resource(String service, String word) {
        String element = switch (word) {
            case "nothing" -> "";
            case "group" -> "<lvm NAME vg_name='vg'/>";
            case "fs" -> "<fs NAME device='/dev/sdb'/>";
            case "gfs2" -> "<ocf NAME provider='heartbeat' type='Filesystem' device='/dev/sdb' fstype='gfs2'/>";
            default -> "<lvm NAME vg_name='vg' lv_name='" + word + "'/>";
        };
        return element.replace("NAME", "name='" + service + "-" + word + "'");
    }
}
