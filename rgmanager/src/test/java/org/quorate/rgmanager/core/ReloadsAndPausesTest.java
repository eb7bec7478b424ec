package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.OrderFacts;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;

/** Reloads, stopped resources, and pauses with a reason and an end. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ReloadsAndPausesTest extends OrderCases {
    ReloadsAndPausesTest(boolean central) {
        super(central);
    }

    private void pause(long seconds) {
        cluster.order(new ServiceOrder.Lasting(new RgRequest.Act(ServiceRequest.FREEZE, WEB, 0, false)));
        give(new ServiceOrder.NotePause(WEB, "", seconds, "new release"));
    }

    private boolean isPaused() {
        return cluster.why("web").record().frozen();
    }

    private List<String> reasons() {
        return world.facts(world.node(3)).orders().notes().stream().map(OrderFacts.PauseNote::reason).toList();
    }

    @Test
    void aReloadReachesEachScriptThatHasOneAndStopsNothing() {
        start(PLAIN);
        world.exitCodes.put("reload script:app", 3);

        give(new ServiceOrder.Reload(WEB, ""));

        assertThat(changes()).containsExactly("reload app", "reload helper");
        assertRefused(new ServiceOrder.Reload(WEB, "app"), ServiceResult.INVALID, "cannot be reloaded");
    }

    @Test
    void aFailedReloadEndsAtTheFirstInstance() {
        start("<service name='web' instances='all'><script name='app'/></service>");
        world.exitCodes.put("reload script:app", 1);
        world.complaint = "bad certificate";

        assertRefused(new ServiceOrder.Reload(WEB, ""), ServiceResult.FAILURE, "failed on n1: bad certificate");

        assertThat(changes()).containsExactly("reload app");
    }

    @Test
    void aStoppedResourceStaysSoOverAFailoverUntilItIsStarted() {
        start(PLAIN);
        cluster.update(services.replace("name=\"app\"", "name='app' __stopped='1'"));
        cluster.pass(10);
        assertThat(changes()).containsExactly("stop helper", "stop app");
        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(60);
        assertThat(cluster.starts()).containsExactly("ip:10.0.0.2");

        cluster.update(services);
        cluster.pass(10);

        assertThat(cluster.starts()).containsExactly("ip:10.0.0.2", "script:app", "script:helper");
    }

    @Test
    void aPauseEndsAtItsTimeEvenIfAllNodesHaveRestarted() {
        start(PLAIN);
        pause(600);
        world.nodes().forEach(world::powerCycle);
        cluster.pass(500);
        assertThat(isPaused()).isTrue();
        assertThat(reasons()).containsExactly("new release");

        cluster.pass(120);

        assertThat(isPaused()).as(cluster::story).isFalse();
        assertThat(cluster.nodeOf("web")).isNotZero();
        assertThat(cluster.story())
                .contains(central ? "the pause of service:web is over" : "at the end of the pause");
    }

    @Test
    void aLaterPauseHasNeitherTheEndNorTheReasonOfAnEarlierOne() {
        start(PLAIN);
        pause(60);
        cluster.act(ServiceRequest.UNFREEZE, "web", 0);

        cluster.act(ServiceRequest.FREEZE, "web", 0);
        cluster.pass(120);

        assertThat(isPaused()).isTrue();
        assertThat(reasons()).isEmpty();
    }

    @Test
    void thePauseOfAResourceEndsToo() {
        start(PLAIN);
        give(new ServiceOrder.SetManaged(WEB, "helper", false));
        give(new ServiceOrder.NotePause(WEB, "helper", 60, ""));
        kill("helper");
        cluster.pass(55);
        assertThat(changes()).isEmpty();

        cluster.pass(40);

        assertThat(changes()).as(cluster::story).contains("start helper");
    }
}
