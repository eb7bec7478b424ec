package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;

/** Fence devices that say "off" of a machine that runs, or would run on, under all invariants. */
class WrongOffTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final Duration SETTLED = Duration.ofSeconds(30);

    private static List<String> trace(long seed, String fixture, Duration time, Consumer<Site> change) {
        var lines = new ArrayList<String>();
        Scenario.always(Simulation.of(seed, fixture), fixture.startsWith("two"))
                .with(site -> site.fences().answerAtOnce()).with(change).tracedTo(lines::add).run(time);
        return lines;
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # method | wrong from second | ends the wait | because
          1      | 0                 | false         | a first method that has always said off is not believed
          1      | 20                | true          | a first method that said on before ends the wait, and no more
          2      | 0                 | false         | a backup method is not asked
        """)
    void aHungNodeIsFencedByTheMethodThatWorks(int level, int from, boolean endsWait, String because) {
        var lines = trace(1, "three-nodes.conf", SETTLED.plusSeconds(10), site -> {
            // Beside such a device, one lost heartbeat would do what the hang is to do.
            site.links().worsen(Duration.ZERO, 0);
            site.world().time().after(Duration.ofSeconds(from), () -> site.fences().deny(ONE, level));
            site.strike(SETTLED, site.node(ONE).machine()::pause);
        });
        assertThat(lines.stream().anyMatch(line -> line.contains("node1 is silent, and its fence device says")))
                .as(because).isEqualTo(endsWait);
        assertThat(lines).anyMatch(line -> line.contains("of node1 is cut by"))
                .anyMatch(line -> line.contains("fence node1 success: fenced by method " + (3 - level)));
    }

    @Test
    void exactlyOneOfTwoSurvivesAPartitionInWhichBothDevicesSayOff() {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + 10; seed++) {
            var lines = trace(seed, "two-nodes.conf", Duration.ofMinutes(3), site ->
                    site.strike(SETTLED, () -> {
                        List.of(ONE, TWO).forEach(node -> site.fences().deny(node, 1));
                        site.links().cut(ONE, TWO);
                        site.links().cut(TWO, ONE);
                    }));
            assertThat(lines).as("seed %d", seed).filteredOn(line -> line.contains("is cut by")).hasSize(1);
        }
    }

    @ParameterizedTest(name = "node {0}, devices of {1} s")
    @CsvSource({"1, 0", "2, 0", "1, 15", "2, 15"})
    void theOwnerOfAPairWinsASplitInWhichItsUntestedPlugIsWrongAndOff(int owner, int seconds) {
        Script.play(pair(), script -> {
            placeAll(script, owner);
            var fences = script.site().fences();
            fences.switchWithin(new NodeId(3 - owner), Duration.ofSeconds(seconds));
            var standby = script.node(3 - owner).machine();
            int boots = standby.boots();
            fences.miswire(new NodeId(owner), 1);
            fences.deny(new NodeId(owner), 1);

            script.isolate(owner);

            script.await("the standby is fenced", () -> !standby.isOn() || standby.boots() > boots);
            assertThat(runsAll(script, owner)).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence_ipmilan", "fence_virsh"})
    void aPairDoesNotWaitForAnOwnerThatATestedPlugCallsOff(String agent) {
        Script.play(pair().replaceAll("fence_\\w+(?=\")", agent), script -> {
            placeAll(script, 1);
            script.site().fences().answerAtOnce();
            var tested = script.node(2).machine();
            int boots = tested.boots();
            tested.pause();
            script.await("the first fencing", () -> !tested.isOn() || tested.boots() > boots);
            script.runFor(5);
            placeAll(script, 2);

            tested.powerOff();
            script.runFor(4);

            assertThat(runsAll(script, 1)).isTrue();
        });
    }

    private static String pair() {
        return Simulation.text("two-nodes.conf").replace("\"600\"", "\"10000\"");
    }

    private static void placeAll(Script script, int node) {
        script.startAll();
        script.site().services().forEach(service -> script.place(service.text(), node));
        script.runFor(5);
    }

    private static boolean runsAll(Script script, int node) {
        return script.site().services().stream().allMatch(service -> script.isStarted(service.text(), node));
    }

    @Test
    void aSavedMachineLosesItsMemoryBeforeItCountsAsFenced() {
        var lines = trace(1, "three-nodes.conf", SETTLED.plusSeconds(60), site -> {
            site.strike(SETTLED, () -> site.fences().save(ONE));
            site.strike(SETTLED.plusSeconds(50), () -> site.fences().restore(ONE));
        });
        assertThat(String.join("\n", lines))
                .containsSubsequence("node1 is resumed", "of node1 is cut by", "fence node1 success")
                .containsOnlyOnce("node1 is resumed");
    }

    @Test
    void theSavedOwnerOfAPairLosesTheMeetingThatItsFencingCauses() {
        // Both services prefer node2, so it has the first turn and is the stronger of the two.
        var conf = Simulation.text("two-nodes.conf").replace(" nofailback=\"1\"", "").replace("\"600\"", "\"10000\"")
                .replace("<service name=\"web\"", "<service name=\"web\" domain=\"second\"");
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + 5; seed++) {
            var lines = new ArrayList<String>();
            Scenario.checked(seed, "", conf).with(site -> site.strike(SETTLED, () -> {
                site.fences().answerAtOnce();
                site.fences().cutLate(Duration.ofSeconds(6));
                // By cluster.conf these devices resume nobody, so node2 would give its order at once.
                site.fences().unreachable(TWO, ONE);
                site.fences().save(TWO);
            })).tracedTo(lines::add).run(Duration.ofMinutes(2));
            lines.removeIf(line -> !line.matches(".*(is resumed|killed by|is cut by|fenced fenc|cmand epoch).*"));

            assertThat(String.join("\n", lines)).as("seed %d", seed).containsSubsequence("node2 is resumed",
                    "node2 cmand killed by node 1", "of node2 is cut by", "fence node2 success")
                    .doesNotContain("killed by node 2", "of node1 is cut by");
        }
    }

    @ParameterizedTest(name = "node {0}")
    @ValueSource(ints = {1, 2})
    void aResumedNodeOfAPairIsOffBeforeItsOwnOrder(int saved) {
        Script.play(pair().replaceAll("fence_\\w+(?=\")", "fence_virsh"), script -> {
            placeAll(script, saved);
            List.of(ONE, TWO).forEach(node -> script.site().fences().switchWithin(node, PairScenario.SLOWEST_SWITCH));
            int boots = script.node(3 - saved).machine().boots();

            script.site().fences().save(new NodeId(saved));
            script.isolate(saved);

            script.await("the other runs all", () -> runsAll(script, 3 - saved));
            script.runFor(30);
            assertThat(script.node(3 - saved).machine().isOn()).isTrue();
            assertThat(script.node(3 - saved).machine().boots()).isEqualTo(boots);
        });
    }

    @Test
    void aWrongPlugReleasesNothingWhileTheOldCmandAnswers() {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + 5; seed++) {
            var lines = trace(seed, "three-nodes.conf", SETTLED.plusSeconds(30), site -> site.strike(SETTLED, () -> {
                site.fences().miswire(ONE, 1);
                site.node(ONE).cmand().orElseThrow().process().pause();
            }));
            assertThat(String.join("\n", lines)).as("seed %d", seed).containsSubsequence(
                    "method 1 failed: its cmand still answers", "of node1 is cut by", "fenced by method 2");
        }
    }

    @Test
    void aSuspendedNodeIsFencedAndNotResumed() {
        // Some simulated devices never switch on again, so one seed would prove nothing.
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + 5; seed++) {
            var lines = trace(seed, "three-nodes.conf", SETTLED.plusSeconds(10),
                    site -> site.strike(SETTLED, () -> site.fences().suspend(ONE)));
            assertThat(lines).anyMatch(line -> line.contains("fence node1 success: fenced by method 1"));
        }
    }
}
