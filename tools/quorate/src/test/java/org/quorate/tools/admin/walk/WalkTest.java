package org.quorate.tools.admin.walk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStore;

/** The order of the steps. {@link ModelCluster} judges each single action. */
class WalkTest {
    private ModelCluster cluster = new ModelCluster();

    private Journal walk(WalkMode mode) throws Exception {
        cluster.order(mode);
        return cluster.drive("d", false);
    }

    private String lastActions(int count) {
        return String.join(", ", cluster.actions.subList(cluster.actions.size() - count, cluster.actions.size()))
                .replace(ModelCluster.SERVICE.substring("service:".length()), "it");
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # mode  | fails                   | last actions                                        | drained | owner
          PATCH | nothing                 | reboot c, resume c                                  | []      | a
          PATCH | run the command on a    | drain a, run the command on a                       | [a]     | c
          PATCH | reboot b                | run the command on b, reboot b                      | [b]     | a
          PATCH | try services on a       | try services on a, put it back on c, drain a again  | [a]     | c
          PATCH | resume a                | resume a, drain a again                             | [a]     | c
          PATCH | drain b                 | drain b, resume b                                   | []      | a
          FENCE | nothing                 | resume c, put it back on c                          | []      | c
          FENCE | drain c                 | drain c, resume c, put it back on c                 | []      | c
          FENCE | fence a by its watchdog | resume a, put it back on c                          | []      | c
        """)
    void afterAFailureOnlyWhatIsFitIsRestored(WalkMode mode, String failing, String last, String drained, String owner)
            throws Exception {
        cluster.failing = failing;

        var journal = walk(mode);

        assertThat(lastActions(last.split(",").length)).isEqualTo(last);
        assertThat(journal.failures()).hasSize(failing.equals("nothing") ? 0 : 1);
        assertThat(cluster.drained).hasToString(drained).containsExactlyElementsOf(journal.drained().stream().toList());
        assertThat(cluster.owner).isEqualTo(owner);
    }

    @Test
    void aFailedDrainOfAPatchPutsTheServiceBack() throws Exception {
        cluster.owner = "a";
        cluster.failing = "drain a";

        walk(WalkMode.PATCH);

        assertThat(lastActions(3)).isEqualTo("drain a, resume a, put it back on a");
    }

    @Test
    void aNodeWithoutWorkIsLeftAloneAndKeepsItsService() throws Exception {
        cluster.idle.addAll(List.of("a", "c"));

        assertThat(Conclusion.of(walk(WalkMode.PATCH)).result()).isEqualTo(Conclusion.Result.PASSED);

        assertThat(cluster.actions).allMatch(action -> action.endsWith(" b"));
        assertThat(cluster.owner).isEqualTo("c");
    }

    @Test
    void aDriverWhoseCcsdIsAwayGivesNoVerdict() throws Exception {
        cluster.order(WalkMode.PATCH);
        cluster.outages = 1;

        assertThatThrownBy(() -> cluster.drive("d", false)).isInstanceOf(Walk.Elsewhere.class);

        assertThat(cluster.drive("e", false).failures()).isEmpty();
    }

    @Test
    void aResumeThatIsRefusedIsRepeatedUntilItIsDone() throws Exception {
        cluster.order(WalkMode.FENCE);
        cluster.refusals = 2;

        assertThatThrownBy(() -> cluster.drive("d", false)).isInstanceOf(Walk.Elsewhere.class);

        assertThat(cluster.drive("d", false).failures()).singleElement().asString().contains("resume a, has failed");
        assertThat(cluster.drained).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"59, true", "61, false", "-61, false"})
    void afterAnHourWithoutADriverNoNodeIsFenced(int minutes, boolean goesOn) throws Exception {
        cluster.order(WalkMode.FENCE);
        assertThatThrownBy(() -> cluster.drive("b", false)).isInstanceOf(Walk.Elsewhere.class);
        cluster.nowMs += minutes * 60_000L;

        var end = Conclusion.of(cluster.drive("d", false));

        assertThat(cluster.actions.contains("fence b by its watchdog")).isEqualTo(goesOn);
        assertThat(end.result()).isEqualTo(goesOn ? Conclusion.Result.PASSED : Conclusion.Result.FAILED);
        assertThat(cluster.drained).isEmpty();
    }

    @Test
    void theOwnFencingIsLeftToAnotherMember() throws Exception {
        cluster.order(WalkMode.FENCE);
        assertThatThrownBy(() -> cluster.drive("a", false)).isInstanceOf(Walk.Elsewhere.class);
        assertThatThrownBy(() -> cluster.drive("a", false)).isInstanceOf(Walk.Elsewhere.class);
        assertThat(cluster.actions).isEmpty();

        assertThatThrownBy(() -> cluster.drive("b", false)).isInstanceOf(Walk.Elsewhere.class);
        assertThat(lastActions(1)).isEqualTo("resume a");
    }

    @Test
    void aNodeDrivesItsOwnPatchIfNoOtherTakesIt() throws Exception {
        cluster.order(WalkMode.PATCH);
        assertThatThrownBy(() -> cluster.drive("b", false)).isInstanceOf(Walk.Elsewhere.class);
        assertThat(lastActions(1)).isEqualTo("try services on a");

        assertThat(cluster.drive("b", false).failures()).isEmpty();
    }

    /** Each seed has a failing step, power cuts of the driver, and perhaps a colleague who aborts. */
    @ParameterizedTest
    @EnumSource(names = {"PATCH", "FENCE"})
    void anyTroubleLeavesAtMostAnUnfitNodeDrained(WalkMode mode) throws Exception {
        int first = Integer.getInteger("quorate.first", 0);
        for (int seed = first; seed < first + 1500; seed++) {
            try {
                walkInTrouble(mode, new Random(seed * 7919L));
            } catch (AssertionError broken) {
                throw new AssertionError("seed " + seed + ", after " + cluster.actions, broken);
            }
        }
    }

    private void walkInTrouble(WalkMode mode, Random random) throws Exception {
        cluster = new ModelCluster();
        var plan = ModelCluster.plan(mode);
        cluster.owner = ModelCluster.NODES.get(random.nextInt(3));
        cluster.failing = random.nextBoolean() ? plan.get(random.nextInt(plan.size())).words() : "";
        cluster.refusals = random.nextInt(4) == 0 ? 3 : 0;
        cluster.order(mode);
        cluster.abortLeft = random.nextInt(500);
        var end = Optional.<Journal>empty();
        for (int drivers = 0; end.isEmpty(); drivers++) {
            assertThat(drivers).as("drivers").isLessThan(1000);
            cluster.powerLeft = random.nextInt(40);
            cluster.outages = random.nextInt(8) == 0 ? 1 : 0;
            try {
                end = Optional.of(cluster.drive(ModelCluster.NODES.get(random.nextInt(3)), false));
            } catch (ModelCluster.PowerCut | Walk.Elsewhere _) {
                Thread.interrupted();
                assertThat(new WalkStore(cluster).note().orElseThrow().drained()).as("the owner of a drain is stored")
                        .endsWith(String.join("", cluster.drained));
            }
        }
        var journal = end.get();
        assertThat(cluster.drained).containsAll(cluster.unfit)
                .containsExactlyElementsOf(journal.drained().stream().toList());
        if (!mode.patches() || !journal.cleansUp()) {
            assertThat(cluster.drained).isEmpty();
        }
        if (!journal.cleansUp()) {
            assertThat(cluster.actions).containsAll(plan.stream().filter(step -> step.kind() != WalkStep.Kind.ASK)
                    .map(WalkStep::words).toList());
        }
        cluster.powerLeft = Integer.MAX_VALUE;
        new WalkStore(cluster).delete();
        assertThat(cluster.attributes).isEmpty();
    }

    /** The text is what release 0.5.0 has stored when it was interrupted in its second visit. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # aborts | actions
          false  | fence a by method 1, resume a
          true   | resume a
        """)
    void aWalkOfTheLastReleaseCanBeFinishedOrAborted(boolean aborts, String actions) throws Exception {
        cluster.attributes.put("quorate-walk", "1 1 drill --fence|it has passed step 1 of 6, drain a");
        cluster.attributes.put("quorate-walk-0", "walk 5e1 9;" + Stream.of("a", "b").map(node ->
                "step DRAIN %1$s ;step FENCE %1$s 1;step RESUME %1$s ;".formatted(node)).reduce("", String::concat)
                + "began 3 10 ;ended 3 11 true 0 ;began 4 12 b%3D1;ended 4 13 true 0 ;began 5 14 ;ended 5 15 true 0 ;"
                + "began 0 16 ;event 17 web+stops+on+a;ended 0 18 true 300 ;beg");
        cluster.drained.add("a");

        var journal = cluster.drive("b", aborts);

        assertThat(String.join(", ", cluster.actions)).isEqualTo(actions);
        assertThat(journal.drained()).isEmpty();
    }
}
