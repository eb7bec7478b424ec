package org.quorate.rgmanager.prediction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rgmanager.prediction.DatabasePredictionTest.configuration;
import static org.quorate.rgmanager.prediction.DatabasePredictionTest.running;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.votes.PredictionVotes;

/** The primary n1 has a slot and a table of its own, and a slot that n2 has copied and n3 has not. */
class SwitchoverLossesTest {
    private static final ServiceConfiguration RUNNING = configuration(1, "");

    private static NodeAttribute holdings(int node, String text) {
        return NodeAttribute.of(node, "postgres-pg-holdings", false, Optional.of(text));
    }

    private static Stream<NodeAttribute> holdings() {
        return Stream.of(holdings(1, "1 sole=cdc copied=barman unlogged=cache"),
                holdings(2, "1 sole=stale copied=barman unlogged="), holdings(3, "1 sole= copied= unlogged="));
    }

    /** Such as {@code RELOCATE n2, RESTART n1}. */
    private static List<Plan.Step> steps(String orders) {
        return Stream.of(orders.split(", ")).filter(order -> !order.isEmpty()).map(order -> (order + " ").split(" ", 2))
                .map(words -> new Plan.Step(Plan.Action.valueOf(words[0]), "service:db", words[1].strip())).toList();
    }

    private static String lost(Preview preview) {
        assertThat(preview.unknown()).isEmpty();
        return preview.losses().stream().flatMap(loss -> Stream.of(loss.slots(), loss.tables(), loss.uncopied()))
                .flatMap(List::stream).distinct().collect(Collectors.joining(" "));
    }

    private static Preview preview(ManagerSnapshot state, String draft, String orders) {
        return ChangePreview.of(RUNNING, state, Optional.of(draft).filter(text -> !text.isEmpty())
                .map(text -> configuration(2, text)), steps(orders), Map.of());
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # draft          | orders                   | lost             | because
        ''               | RELOCATE n2              | cdc cache        | n2 has a copy of the other slot
        ''               | RELOCATE n3              | cdc cache barman | n3 has none
        ''               | RELOCATE n4              | cdc cache        | an older release makes copies unseen
        ''               | RELOCATE n2, RELOCATE n1 | cdc cache        | the way back brings nothing back
        ''               | BAN n1                   | cdc cache        | a ban moves the primary
        ''               | BAN n2                   | ''               | a replica stops
        ''               | RESTART n2, RESTART n1   | ''               | the primary restarts where it is
        ''               | RESTART                  | ''               | all restart, and the primary stays
        ''               | DISABLE                  | ''               | no node is promoted
        port=1           | ''                       | cdc cache        | a rolling restart switches over
        never_primary=n2 | ''                       | cdc cache barman | it does so by the new rules
        """)
    void anyPromotionOfAnotherNodeLoses(String draft, String orders, String lost, String because) {
        assertThat(lost(preview(running(RUNNING, holdings()), draft, orders))).as(because).isEqualTo(lost);
    }

    @Test
    void aRollingRestartWithoutACandidateSwitchesOverLater() {
        var state = running(RUNNING, Stream.concat(holdings(), Stream.of(2, 3, 4, 5)
                .map(node -> NodeAttribute.of(node, "master-pg", false, Optional.of("-1")))));

        assertThat(lost(preview(state, "port=1", ""))).isEqualTo("cdc cache");
    }

    @ParameterizedTest
    @CsvSource({"ENABLE, ''", "ENABLE n1, ''", "ENABLE n2, cdc cache", "'BAN n1, ENABLE', cdc cache", "BAN n2, ''"})
    void aStoppedDatabaseLosesThemIfItStartsElsewhere(String orders, String lost) {
        var cluster = new PredictionRun(RUNNING, running(RUNNING, holdings()), OldDefinitions.NONE, 0);
        cluster.order(ChangePreview.eventOf(steps("DISABLE").getFirst(), RUNNING));
        var stopped = cluster.snapshot();
        var unscored = new ManagerSnapshot(stopped.managers(), List.of(), List.of(), false, stopped.records(),
                stopped.attributes().stream().filter(one -> !one.name().equals("master-pg")).toList(), true,
                stopped.memory(), false, stopped.self());

        assertThat(lost(preview(unscored, "", orders))).isEqualTo(lost);
    }

    @ParameterizedTest
    @CsvSource({"n1, true, cdc cache", "n2, true, ''", "n1 n2 n3 n4 n5, false, ''"})
    void aNodesStopLosesThemIfItMovesThePrimary(String nodes, boolean quorate, String lost) {
        var preview = new NodePreview(RUNNING, running(RUNNING, holdings()), OldDefinitions.NONE, Map.of())
                .of(NodePlan.stop(List.of(nodes.split(" "))), Optional.empty(), new PredictionVotes(quorate, 3, 3));

        assertThat(lost(preview)).isEqualTo(lost);
    }

    @Test
    void aPrimaryOfAnOlderReleaseIsNotTakenToHaveNothing() {
        var preview = preview(running(RUNNING, Stream.empty()), "", "RELOCATE n2");

        assertThat(preview.losses()).isEmpty();
        assertThat(preview.remarks()).anyMatch(remark -> remark.startsWith("n1 has not said which slots"));
    }
}
