package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** web needs app, which needs db and queue. log needs db softly. Each of the dependents takes 20 s to stop. */
class StopOrderTest {
    private static final String SERVICES = """
            <failoverdomains>
              <failoverdomain name="pair" restricted="1" ordered="1" nofailback="1">
                <failoverdomainnode name="n1" priority="1"/><failoverdomainnode name="n2" priority="2"/>
              </failoverdomain>
              <failoverdomain name="three" restricted="1"><failoverdomainnode name="n3"/></failoverdomain>
            </failoverdomains>
            <service name="db" domain="pair"><ip address="10.0.0.1"/></service>
            <service name="queue" domain="pair"><ip address="10.0.0.2"/></service>
            <service name="app" domain="three" depend="service:queue service:db"><ip address="10.0.0.3"/></service>
            <service name="web" domain="pair" depend="service:app"><ip address="10.0.0.4"/></service>
            <service name="log" domain="three" depend="service:db" depend_mode="soft"><ip address="10.0.0.5"/></service>
            """;
    private static final List<String> ALL = List.of("app", "db", "log", "queue", "web");
    private static final String CENTRAL = "central_processing=\"1\"";

    private World world;

    private void start(String settings) {
        world = new World(new Random(4), 3, () -> Fixture.configuration(1, 3, settings, SERVICES));
        world.fencingIsAlwaysTold = true;
        pass(30);
        assertThat(running()).isEqualTo(ALL);
        world.durations.put("stop ip:10.0.0.3", Duration.ofSeconds(20));
        world.durations.put("stop ip:10.0.0.4", Duration.ofSeconds(20));
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({"RELOCATE, false", "RESTART, false", "RELOCATE, true", "RESTART, true"})
    void dependentsStopFirstAndComeBack(ServiceRequest request, boolean central) {
        start(central ? CENTRAL : "");
        world.durations.put("stop ip:10.0.0.1", Duration.ofSeconds(1));
        world.durations.put("start ip:10.0.0.1", Duration.ofSeconds(1));

        ask(request, "db");

        pass(18);
        assertThat(running()).isEqualTo(ALL);
        pass(20);
        assertThat(running()).containsExactly("app", "db", "log", "queue");
        pass(30);
        assertThat(running()).isEqualTo(ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void aServiceNeedsAllOfItsList(String settings) {
        start(settings);
        ask(ServiceRequest.DISABLE, "db");
        ask(ServiceRequest.DISABLE, "queue");
        pass(60);
        assertThat(running()).containsExactly("log");

        ask(ServiceRequest.ENABLE, "queue");
        pass(10);
        assertThat(running()).containsExactly("log", "queue");

        ask(ServiceRequest.ENABLE, "db");
        pass(10);
        assertThat(running()).isEqualTo(ALL);
    }

    @Test
    void aFrozenDependentIsNotAwaited() {
        start("");
        ask(ServiceRequest.FREEZE, "app");
        pass(2);

        ask(ServiceRequest.DISABLE, "db");

        pass(5);
        assertThat(running()).containsExactly("app", "log", "queue", "web");
    }

    @Test
    void aDependentWhoseNodeFailsIsNotAwaited() {
        start("");
        ask(ServiceRequest.DISABLE, "db");
        pass(5);

        world.crash(world.node(3));

        pass(14);
        assertThat(running()).doesNotContain("db");
    }

    @Test
    void aStopThatHangsIsAwaitedForFiveMinutes() {
        start("");

        awaitAStopThatHangs();

        pass(260);
        assertThat(running()).contains("db");
        pass(20);
        assertThat(running()).contains("app").doesNotContain("db");
    }

    @Test
    void aDependentThatAnUpdateReleasesIsNotAwaited() {
        start("");
        awaitAStopThatHangs();

        world.configure(() -> Fixture.configuration(2, 3, "", SERVICES.replace("queue service:db", "queue")));

        pass(5);
        assertThat(running()).contains("app").doesNotContain("db");
    }

    @Test
    void noDependentIsAwaitedOnceStartsAreLocked() {
        start("");
        awaitAStopThatHangs();

        world.ask(world.node(1), new RgRequest.SetLock(true));

        pass(5);
        assertThat(running()).contains("app").doesNotContain("db");
    }

    private void awaitAStopThatHangs() {
        world.durations.put("stop ip:10.0.0.3", Duration.ofHours(1));
        ask(ServiceRequest.DISABLE, "db");
        pass(30);
        assertThat(running()).contains("app", "db");
    }

    private void ask(ServiceRequest request, String service) {
        world.ask(world.node(1), new RgRequest.Act(request, ServiceName.parse(service), 0, false));
    }

    private List<String> running() {
        return world.nodes().stream().flatMap(node -> node.running.keySet().stream()).map(ServiceName::name).sorted()
                .toList();
    }

    private void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }
}
