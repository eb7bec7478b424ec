package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceRequest;

/** More work than a node can do at once slows it down, and loses neither a member nor a recovery. */
class OverloadTest {
    private static final int SERVICES = 300;

    private final JobCluster cluster = new JobCluster("", "");
    private final World world = cluster.world;

    private void add(int services, String resource) {
        String many = IntStream.rangeClosed(1, services)
                .mapToObj(n -> "<service name='s" + n + "'>" + resource.formatted(n) + "</service>")
                .collect(Collectors.joining());
        world.audited = false;
        world.configure(() -> Fixture.configuration(2, 3, "<service name='job'><script name='job'/></service>" + many));
    }

    private void addScripts(String slowOperation, Duration takes) {
        if (slowOperation.equals("stop")) {
            // A new service is stopped first only if its status tells nothing.
            IntStream.rangeClosed(1, SERVICES).forEach(n -> world.exitCodes.put("status script:s" + n, 0));
        }
        IntStream.rangeClosed(1, SERVICES).forEach(n -> world.durations.put(slowOperation + " script:s" + n, takes));
        add(SERVICES, "<script name='s%d'/>");
    }

    private long calls(String start) {
        return Stream.concat(world.calls.stream(), world.probes.stream())
                .filter(call -> call.agent().line().startsWith(start)).count();
    }

    private void passUntil(BooleanSupplier condition, Duration most) {
        var end = world.now().plus(most);
        while (!condition.getAsBoolean()) {
            assertThat(world.now().isBefore(end)).as("within %s", most).isTrue();
            world.runUntil(world.now().plus(Duration.ofMillis(10)));
        }
    }

    private int running() {
        return world.nodes().stream().mapToInt(node -> node.running.size()).sum();
    }

    @ParameterizedTest
    @CsvSource({"stop", "start", "status"})
    void runsSixteenCallsOfANodeAtATime(String operation) {
        addScripts(operation, Duration.ofMillis(400));
        String call = "[" + operation + "] script:s";

        passUntil(() -> calls(call) > 0, Duration.ofMinutes(1));
        world.runUntil(world.now().plus(Duration.ofMillis(350)));

        assertThat(calls(call)).isBetween(16L, 3 * 16L);
        passUntil(() -> calls(call) >= SERVICES && running() == SERVICES + 1, Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @CsvSource({"stop", "start", "status"})
    void restartsAFailedServiceAheadOfCallsThatHang(String operation) {
        addScripts(operation, Duration.ofHours(1));
        passUntil(() -> calls("[" + operation + "] script:s") > 30, Duration.ofMinutes(1));

        cluster.ask(cluster.record().owner(), ServiceRequest.RESTART, 0);

        // The order waits 3 s for its probes, which queue up behind those calls.
        passUntil(() -> cluster.starts() == 2, Duration.ofMillis(3000 + 1200));
    }

    @Test
    void checksGoOnWhileStartsWait() {
        IntStream.rangeClosed(1, 1500).forEach(n -> world.durations.put("start script:s" + n, Duration.ofHours(1)));
        add(1500, "<script name='s%d'/>");
        passUntil(() -> calls("[start] script:s") > 0, Duration.ofMinutes(1));

        cluster.kill(cluster.record().owner());

        passUntil(() -> cluster.starts() == 2, Duration.ofSeconds(13));
        assertThat(calls("[start] script:s")).isLessThan(1500);
    }

    @Test
    void startsNothingThatWaitsWhenQuorumIsLost() {
        addScripts("start", Duration.ofSeconds(1));
        passUntil(() -> world.node(1).running.size() > 20, Duration.ofMinutes(1));
        world.fencingFails = true;
        world.crash(world.node(2));
        world.crash(world.node(3));
        passUntil(() -> cluster.log().contains("Quorum Dissolved"), Duration.ofMinutes(1));
        long begun = calls("[start]");

        cluster.pass(5);

        assertThat(calls("[start] script:s")).isLessThan(SERVICES * 2 / 3);
        assertThat(calls("[start]")).isEqualTo(begun);
        assertThat(world.node(1).running).isEmpty();
    }

    @ParameterizedTest(name = "n{0} is slow")
    @CsvSource({"1", "2", "3"})
    void aManagerThatIsBehindIsNotFencedAndFencesNobody(int slow) {
        world.node(slow).perMessage = Duration.ofMillis(100);
        add(SERVICES, "<script name='s%d'/>");

        cluster.pass(400);

        assertThat(cluster.log()).doesNotContain("must be fenced");
        assertThat(running()).isEqualTo(SERVICES + 1);
    }

    @Test
    void aSlowUpdateOfManyServicesIsOneLineForEachNode() {
        addScripts("stop", Duration.ofMinutes(1));

        cluster.pass(30);

        assertThat(world.story).filteredOn(line -> line.contains("postpone version 2")).hasSize(3)
                .allMatch(line -> line.endsWith(" and 290 more services"));
    }
}
