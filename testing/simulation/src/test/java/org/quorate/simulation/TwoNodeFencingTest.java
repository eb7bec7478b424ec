package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;
import org.quorate.testing.Sample;

/** Two nodes that lose each other: who is cut off, when, and who never is. */
class TwoNodeFencingTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int SEEDS = 40;

    /** What is the matter with the network or the fence devices when two healthy nodes lose each other. */
    private enum Trouble {
        NONE(_ -> { }),
        ONLY_ONE_HEARS(site -> site.links().mend(ONE, TWO)),
        ONLY_TWO_HEARS(site -> site.links().mend(TWO, ONE)),
        DEVICES_DIE_WITH_THEIR_NODES(site -> List.of(ONE, TWO).forEach(site.fences()::feedByItsNode)),
        DEVICES_FAIL_AT_TIMES(site -> site.fences().failing(300)),
        DEVICES_CUT_LATE(site -> site.fences().cutLate(Duration.ofMillis(600))),
        DEVICES_SWITCH_SLOWLY(site -> PairScenario.slowDown(site, site.world().chance().branch())),
        SLOW_DEVICES_FAIL_AT_TIMES(site -> {
            PairScenario.slowDown(site, site.world().chance().branch());
            site.fences().failing(300);
        }),
        ONE_REACHES_NOBODY(site -> site.fences().unreachable(ONE, TWO)),
        TWO_REACHES_NOBODY(site -> site.fences().unreachable(TWO, ONE));

        private final Consumer<Site> change;

        Trouble(Consumer<Site> change) {
            this.change = change;
        }
    }

    private static void cut(Site site) {
        site.links().cut(ONE, TWO);
        site.links().cut(TWO, ONE);
    }

    private static List<String> cuts(long seed, Duration time, Consumer<Site> change) {
        var lines = new ArrayList<String>();
        Simulation.of(seed, "two-nodes.conf").with(change).tracedTo(lines::add).run(time);
        return lines.stream().filter(line -> line.contains("is cut by")).toList();
    }

    @ParameterizedTest
    @EnumSource
    void fencesExactlyOneOfTwoHealthyNodes(Trouble trouble) {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(SEEDS); seed++) {
            var cuts = cuts(seed, MINUTE.multipliedBy(5), site -> site.strike(MINUTE, () -> {
                cut(site);
                trouble.change.accept(site);
            }));
            // An agent may fail after it has cut: then the same node is cut off once more.
            assertThat(cuts.stream().map(line -> line.replaceAll(".*of (node.) .*", "$1")).distinct())
                    .as("%s, seed %d: %s", trouble, seed, cuts).hasSize(1);
        }
    }

    @ParameterizedTest(name = "{0} s, {1}")
    @CsvSource({"0, NONE", "6, NONE", "15, NONE", "15, ONLY_ONE_HEARS", "15, ONLY_TWO_HEARS"})
    void theNodeWithTheServicesSurvivesASplitWithDevicesThatNeed(int seconds, Trouble trouble) {
        // Both services prefer node2, which would lose a tie.
        var conf = Simulation.text("two-nodes.conf").replace(" nofailback=\"1\"", "").replace("\"600\"", "\"10000\"")
                .replace("<service name=\"web\"", "<service name=\"web\" domain=\"second\"");
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(SEEDS / 4); seed++) {
            var lines = new ArrayList<String>();
            Scenario.checked(seed, "", conf).with(site -> {
                List.of(ONE, TWO).forEach(id -> site.fences().switchWithin(id, Duration.ofSeconds(seconds)));
                site.strike(MINUTE, () -> {
                    cut(site);
                    trouble.change.accept(site);
                });
            }).tracedTo(lines::add).run(MINUTE.multipliedBy(2));

            assertThat(lines.stream().filter(line -> line.contains("is cut by"))).as("seed %d", seed).singleElement()
                    .asString().contains("of node1 is cut by node2");
        }
    }

    @Test
    void aSilentNodeThatHasPowerIsCutOffInTheEnd() {
        // Its cmand hangs before it has said anything, and again after each start.
        var cuts = cuts(1, MINUTE.multipliedBy(12), site -> {
            var two = site.node(TWO).machine();
            site.strike(Duration.ofSeconds(5), () -> {
                cut(site);
                two.hangs("cmand", Duration.ZERO);
                List.of(ONE, TWO).forEach(id -> site.node(id).machine().powerOff());
                site.world().time().after(Duration.ofSeconds(1), () -> {
                    site.node(ONE).machine().powerOn();
                    two.powerOn();
                });
            });
        });
        assertThat(cuts).singleElement().asString().contains("of node2 is cut by node1");
    }

    @Test
    void aNodeWithoutPowerIsNotWaitedFor() {
        var started = new ArrayList<String>();
        Simulation.of(1, "two-nodes.conf").with(site -> site.strike(Duration.ofSeconds(30), () -> {
            List.of(ONE, TWO).forEach(id -> site.node(id).machine().powerOff());
            site.node(ONE).machine().powerOn();
        })).tracedTo(started::add).run(MINUTE);
        assertThat(started).anyMatch(line -> line.contains("fence node2 success: fenced by method 1"))
                .noneMatch(line -> line.contains("is cut by"));
    }
}
