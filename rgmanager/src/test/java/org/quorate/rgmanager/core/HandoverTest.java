package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** A service moves from n1 to n2, which has queued for its locks. Each case begins in the middle of the stop. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class HandoverTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final String SERVICE = """
            <failoverdomains><failoverdomain name='all' ordered='1'><failoverdomainnode name='n1' priority='1'/>
            <failoverdomainnode name='n3' priority='2'/></failoverdomain></failoverdomains>
            <service name='web' domain='all'><ip address='10.0.0.1'/><script name='web'/></service>""";
    /** By then the stop has ended, and the target's requests have not run out. */
    private static final int SOON = 1300;

    @Parameter
    private boolean central;

    private ServiceWorld cluster;
    private World world;

    @BeforeEach
    void beginTheMove() {
        cluster = new ServiceWorld(central, SERVICE);
        world = cluster.world;
        cluster.pass(30);
        world.durations.put("stop script:web on 1", Duration.ofSeconds(1));
        world.ask(world.node(3), new RgRequest.Act(RELOCATE, WEB, 2, false));
        pass(300);
        world.calls.clear();
        assertThat(world.holder(WEB)).isEqualTo(1);
        assertThat(world.locks.waiting(WEB)).as(cluster::story).containsExactly(2);
    }

    private void pass(int millis) {
        world.runUntil(world.now().plus(Duration.ofMillis(millis)));
    }

    private void assertTargetHasNoLock() {
        assertThat(world.locks.waiting(WEB)).as(cluster::story).doesNotContain(2);
        assertThat(world.locks.heldBy(world.node(2))).as(cluster::story).isEmpty();
        assertThat(world.locks.parts().heldBy(world.node(2))).isEmpty();
    }

    @Test
    void theTargetStartsOnce() {
        pass(SOON);

        assertThat(cluster.nodeOf("web")).isEqualTo(2);
        assertThat(cluster.starts()).containsExactly("ip:10.0.0.1", "script:web");
    }

    @Test
    void aLongStopOutlastsTheRequestsAndTheMoveGoesOn() {
        world.durations.put("stop ip:10.0.0.1 on 1", Duration.ofSeconds(5));

        cluster.pass(3);
        assertTargetHasNoLock();

        cluster.pass(4);
        assertThat(cluster.nodeOf("web")).isEqualTo(2);
    }

    @Test
    void aFailedStopEndsTheRequests() {
        world.exitCodes.put("stop ip:10.0.0.1 on 1", 1);

        pass(SOON);

        assertThat(world.holder(WEB)).isEqualTo(1);
        assertTargetHasNoLock();
    }

    @Test
    void aDisableEndsTheRequests() {
        world.ask(world.node(1), new RgRequest.Act(DISABLE, WEB, 0, false));

        pass(SOON);

        assertTargetHasNoLock();
    }

    @Test
    void aFailoverToAnotherNodeDoesNotWaitForThem() {
        world.crash(world.node(1));
        pass(SOON);

        assertTargetHasNoLock();
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "shutdown", "crash of the manager"})
    void aTargetThatDropsOutHoldsNobodyUp(String reason) {
        switch (reason) {
            case "drain" -> cluster.update(SERVICE, 2);
            case "shutdown" -> world.node(2).tell(new ServicesEvent.EndAsked());
            default -> world.crashManager(world.node(2));
        }

        pass(SOON);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isIn(1, 3);
    }

    @Test
    void aGrantThatNoStartTakesUpIsReleasedWithoutAnAgentCall() {
        for (int millis = 0; millis < SOON && cluster.nodeOf("web") != 0; millis++) {
            pass(1);
        }
        // The write that ends the stop is on its way, and all that the owner sends after it is held up.
        world.heldUntil.put(1, world.now().plus(Duration.ofSeconds(3)));
        world.calls.clear();

        pass(200);
        assertThat(world.holder(WEB)).as(cluster::story).isEqualTo(2);

        pass(1500);
        assertTargetHasNoLock();
        assertThat(world.calls).isEmpty();

        cluster.pass(3);
        assertThat(cluster.nodeOf("web")).isEqualTo(2);
    }
}
