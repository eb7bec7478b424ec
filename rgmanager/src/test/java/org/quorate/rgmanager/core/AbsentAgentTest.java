package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.quorate.config.xml.Element;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.Xml;

/** A service with a resource whose agent only some members have. */
class AbsentAgentTest {
    private static final ServiceName STORE = ServiceName.parse("store");
    private static final List<String> START = List.of("service", "ip", "drbd", "script");
    private static final String CLUSTER = """
            <cluster name="test" config_version="2"><clusternodes><clusternode name="n1" nodeid="1"/>
              <clusternode name="n2" nodeid="2"/><clusternode name="n3" nodeid="3"/></clusternodes>
              <rm><service name="store"><ip name="10.0.0.1"/><drbd name="r0"><script name="web"/></drbd></service>
              </rm></cluster>""";

    private final World world = new World(new Random(5), 3, () -> Fixture.configuration(3, ""));

    /** An agent of this type; it tells no more of itself than it must. */
    private static Element agent(String type) {
        return Xml.parse("<resource-agent name='" + type + "'><parameters><parameter name='name' primary='1'/>"
                + "</parameters><actions><action name='start'/><action name='stop'/></actions></resource-agent>");
    }

    private void configure(List<Integer> withAgent) {
        pass();
        for (var node : world.nodes()) {
            var agents = new ResourceRules.Reader();
            START.stream().filter(type -> !type.equals("drbd") || withAgent.contains(node.id))
                    .forEach(type -> agents.add(type + ".sh", agent(type)));
            node.tell(new ServicesEvent.Configured(ServiceConfiguration.read(Xml.config(CLUSTER), agents.rules())));
        }
        pass();
    }

    private void pass() {
        world.runUntil(world.now().plus(Duration.ofSeconds(60)));
    }

    private ServiceRecord record() {
        var reply = (RgReply.Services) world.answers.get(world.ask(world.node(1), new RgRequest.ServicesQuery()));
        return reply.services().stream().filter(record -> record.name().equals(STORE)).findFirst().orElseThrow();
    }

    private List<String> started() {
        return world.calls.stream().map(ServicesEffect.RunTheAgent::agent)
                .filter(agent -> agent.operation().equals("start")).map(RunAgent::type).toList();
    }

    @Test
    void startsWhereItsAgentsAre() {
        configure(List.of(3));
        assertThat(record().state()).isEqualTo(ServiceState.STARTED);
        assertThat(record().owner()).isEqualTo(3);
        assertThat(started()).as("started once, and on no member that lacks an agent")
                .containsExactlyInAnyOrderElementsOf(START);
        long asked = world.ask(world.node(1), new RgRequest.Act(ServiceRequest.RELOCATE, STORE, 2, false));
        pass();
        assertThat(((RgReply.Ended) world.answers.get(asked)).why())
                .startsWith("n2, n1: not ready, since drbd:r0 needs the resource agent drbd, which is not installed");
        assertThat(record().owner()).isEqualTo(3);
    }

    @Test
    void startsNowhereWithoutThem() {
        configure(List.of());
        assertThat(record().state()).isEqualTo(ServiceState.STOPPED);
        assertThat(started()).isEmpty();
    }
}
