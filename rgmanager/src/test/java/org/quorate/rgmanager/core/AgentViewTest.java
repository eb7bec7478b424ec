package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AgentView;
import org.quorate.rgmanager.core.attribute.NodeAttribute;

/** The instances as an agent's {@code crm_mon} shows them. */
class AgentViewTest {
    private ServiceWorld cluster;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentsSeeNoPrimaryWhileItIsBeingPromoted(boolean central) {
        var world = startWithPrimaryOnNode1(central);

        world.durations.put("promote db:pg on 2", Duration.ofSeconds(15));
        world.ask(world.node(2), new RgRequest.Act(RELOCATE, ServiceName.parse("db"), 2, false));
        cluster.pass(5);

        assertThat(world.databases.calls).last().isEqualTo("n2 promote");
        assertThat(primariesSeenOn(2)).isEmpty();
        assertThat(primariesSeenOn(3)).isEmpty();
        cluster.pass(20);
        assertThat(primariesSeenOn(3)).containsExactly(2);
    }

    /** The agent redis looks only once, in the notification of the promotion, and otherwise follows nobody. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentsSeeAnAnnouncedPrimaryWhileItsContentStarts(boolean central) {
        var world = startWithPrimaryOnNode1(central);

        world.durations.put("start ip:10.0.0.1 on 2", Duration.ofSeconds(15));
        world.ask(world.node(2), new RgRequest.Act(RELOCATE, ServiceName.parse("db"), 2, false));
        cluster.pass(5);

        assertThat(cluster.instances()).as("it is still starting").noneMatch(row -> row.state().equals("primary"));
        assertThat(primariesSeenOn(1)).containsExactly(2);
        assertThat(primariesSeenOn(3)).containsExactly(2);
    }

    private World startWithPrimaryOnNode1(boolean central) {
        cluster = new ServiceWorld(central, """
                <service name="db" instances="all"><db name="pg" port="1"/>
                  <primary><ip address="10.0.0.1"/></primary></service>""");
        var world = cluster.world;
        world.databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(30);
        cluster.act(RELOCATE, "db", 1);
        assertThat(primariesSeenOn(3)).containsExactly(1);
        return world;
    }

    private List<Integer> primariesSeenOn(int node) {
        var views = new ArrayList<AgentView>();
        cluster.world.databases.write(cluster.world.node(node), NodeAttribute.of(node, "x", false, Optional.of("1")),
                answer -> views.add(answer.view()));
        cluster.pass(1);
        return views.getFirst().resources().stream().filter(AgentView.Running::promoted).map(AgentView.Running::node)
                .toList();
    }
}
