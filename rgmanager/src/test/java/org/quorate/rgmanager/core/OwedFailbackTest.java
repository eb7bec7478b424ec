package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** A failback that cannot be made at once is made later. Each case begins on n2, while the preferred n1 is away. */
class OwedFailbackTest {
    private static final String SERVICE = """
            <failoverdomains><failoverdomain name="first" ordered="1"><failoverdomainnode name="n1" priority="1"/>
              <failoverdomainnode name="n2" priority="2"/></failoverdomain></failoverdomains>
            <service name="%s" domain="first"><fs name="disk" device="/dev/sdb" mountpoint="/srv"/></service>""";

    private final ServiceWorld cluster = new ServiceWorld(false, SERVICE.formatted("a"));

    @BeforeEach
    void stopThePreferredManager() {
        cluster.pass(20);
        cluster.world.node(1).tell(new ServicesEvent.EndAsked());
        cluster.pass(5);
        assertThat(cluster.nodeOf("a")).as(cluster::story).isEqualTo(2);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # kill and restart concern the owner's rgmanager | node in the end
        lock join kill restart unlock                    | 1
        lock join kill restart kill restart unlock       | 1
        freeze join kill restart unfreeze                | 1
        kill join restart                                | 1
        lock kill join restart unlock                    | 1
        lock join kill restart                           | 2
        join move kill restart                           | 2
        join move lock kill restart unlock               | 2
        """)
    void outlastsARestartOfTheOwnersManager(String steps, int node) {
        take(steps);

        assertRunsOn("a", node);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # while n3 waits for the owner's fencing | service
        join                                     | a
        lock join unlock                         | a
        rename join                              | b
        """)
    void outlastsAStartThatWaitsForItsLocks(String steps, String service) {
        var owner = cluster.world.node(2);
        cluster.world.fencingFails = true;
        cluster.world.crash(owner);
        cluster.pass(5);

        take(steps);
        owner.running.clear();
        owner.victim = false;
        cluster.world.membership.settle(owner);

        assertRunsOn(service, 1);
    }

    @Test
    void outlastsARestartOfTheService() {
        var failed = cluster.world.node(3);
        cluster.world.fencingFails = true;
        cluster.world.crash(failed);
        take("join");

        cluster.act(ServiceRequest.RESTART, "a", 0);
        assertRunsOn("a", 2);
        failed.victim = false;
        cluster.world.membership.settle(failed);

        assertRunsOn("a", 1);
    }

    private void assertRunsOn(String service, int node) {
        cluster.pass(60);
        assertThat(cluster.nodeOf(service)).as(cluster::story).isEqualTo(node);
    }

    private void take(String steps) {
        for (String step : steps.split(" ")) {
            takeOne(step);
            cluster.pass(3);
        }
    }

    private void takeOne(String step) {
        var world = cluster.world;
        switch (step) {
            case "join" -> world.startManager(world.node(1));
            case "kill" -> world.crashManager(world.node(2));
            case "restart" -> world.startManager(world.node(2));
            case "lock", "unlock" -> cluster.ask(new RgRequest.SetLock(step.equals("lock")));
            case "freeze" -> cluster.act(ServiceRequest.FREEZE, "a", 0);
            case "unfreeze" -> cluster.act(ServiceRequest.UNFREEZE, "a", 0);
            case "move" -> cluster.act(ServiceRequest.RELOCATE, "a", 2);
            case "rename" -> cluster.update(SERVICE.formatted("b"));
            default -> throw new IllegalArgumentException(step);
        }
    }
}
