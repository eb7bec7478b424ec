package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.testing.Sample;

/** The network fails for longer than the token timeout and returns, with nobody there to help. */
class OutageTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 5);
    private static final Duration OUTAGE = Duration.ofSeconds(25);

    /** What happened after the trouble began. */
    private final List<WorldEvent> events = new ArrayList<>();

    private void run(long seed, String fixture, Consumer<Site> trouble) {
        events.clear();
        // One vote each, so that four nodes can split evenly.
        var conf = new String(Simulation.resource(fixture), UTF_8).replaceAll(" votes=\"\\d+\"", "");
        Scenario.always(Simulation.of(seed, seed + " of OutageTest", conf.getBytes(UTF_8)), fixture.startsWith("two"))
                .eventually(new EveryServiceRuns()).leftToItselfAfter(trouble, new EveryServiceRuns())
                .run(Duration.ofSeconds(20));
    }

    /** Cuts all links between two sets of nodes, and returns what mends them. */
    private static Runnable cut(Site site, List<NodeId> one, List<NodeId> other) {
        one.forEach(a -> other.forEach(b -> {
            site.links().cut(a, b);
            site.links().cut(b, a);
        }));
        return () -> one.forEach(a -> other.forEach(b -> {
            site.links().mend(a, b);
            site.links().mend(b, a);
        }));
    }

    private static List<NodeId> ids(String digits) {
        return digits.chars().mapToObj(digit -> new NodeId(digit - '0')).toList();
    }

    @ParameterizedTest(name = "{0}: {1}, {2} s apart")
    @CsvSource({"three-nodes.conf, 1 2 3, 0", "three-nodes.conf, 3 2 1, 4", "four-nodes.conf, 12 34, 0",
        "five-nodes.conf, 1 2 3 4 5, 0", "five-nodes.conf, 2 5 1 4 3, 4", "five-nodes.conf, 12 34 5, 4"})
    void partitionsWithoutQuorumMergeAndNoDaemonExits(String fixture, String partitions, int apart) {
        var parts = List.of(partitions.split(" ")).stream().map(OutageTest::ids).toList();
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(SEEDS); seed++) {
            run(seed, fixture, site -> {
                site.world().watch(events::add);
                IntStream.range(1, parts.size()).forEach(i -> site.world().time().after(
                        OUTAGE.plusSeconds((long) i * apart),
                        cut(site, parts.get(i), parts.subList(0, i).stream().flatMap(List::stream).toList())));
            });
            assertThat(events).as("seed %d", seed).anyMatch(WorldEvent.ResourceStopped.class::isInstance)
                    .noneMatch(WorldEvent.CmandEnded.class::isInstance);
        }
    }

    @ParameterizedTest(name = "node{0} waits")
    @ValueSource(ints = {1, 2})
    void aFencedNodeThatWaitsAloneJoinsAndNothingStops(int waiting) {
        var loser = new NodeId(waiting);
        var winner = new NodeId(3 - waiting);
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(SEEDS); seed++) {
            run(seed, "two-nodes.conf", site -> {
                site.fences().unreachable(loser, winner);
                var mend = cut(site, List.of(loser), List.of(winner));
                // The simulated devices leave some machines off.
                site.world().time().after(Duration.ofSeconds(35), site.node(loser).machine()::powerOn);
                site.world().time().after(Duration.ofSeconds(50), () -> {
                    site.world().watch(events::add);
                    mend.run();
                });
            });
            assertThat(events).as("seed %d", seed).anyMatch(WorldEvent.EpochInstalled.class::isInstance)
                    .noneMatch(WorldEvent.CmandEnded.class::isInstance)
                    .noneMatch(WorldEvent.ResourceStopped.class::isInstance);
        }
    }
}
