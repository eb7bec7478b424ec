package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.dlm.core.state.LinkState;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.pulse.Pulse;

/** Three dlmds with the default token timeout. None holds a lock. */
class RollCallTest {
    private final ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.USUAL);

    @Test
    void leavesAHungDaemonToCmand() {
        assertThat(killsAfter(61)).isEmpty();
        assertThat(cluster.take(LockEffect.Say.class)).as("roll calls on an ordinary day").isEmpty();
        cluster.hang(3);
        assertThat(killsAfter(300)).isEmpty();
        assertThat(cluster.waits(1, 3)).isEqualTo(new Pulse.Waits(List.of(), List.of(new NodeId(3)), false));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # towards node 3 | it is removed after | the advice
          HANDSHAKING    | 40                  | handshake is too slow; check the load on both nodes
          CLOSED         | 40                  | the same cluster key
          CONNECTED      | 40                  | dlmd.log on these nodes says why
          REFUSED        | 20                  | is refused; check the firewall for dlmd's TCP port
          NO_ANSWER      | 20                  | no answer; check the firewall for dlmd's TCP port
        """)
    void aNewcomerGetsMoreTimeUnlessItsPortIsBlocked(LinkState state, int seconds, String advice) {
        joinUnreached(state);
        assertThat(killsAfter(seconds - 6)).isEmpty();
        assertThat(killsAfter(6)).isNotEmpty()
                .allMatch(line -> line.startsWith("killing node3") && line.endsWith(advice));
    }

    @Test
    void theExtraTimeEndsWithTheFirstExchange() {
        joinUnreached(LinkState.HANDSHAKING);
        cluster.block((_, _) -> false);
        cluster.block((from, to) -> from != 3 && to == 3);
        assertThat(killsAfter(20)).isNotEmpty();
    }

    @Test
    void aSlowFirstConnectionCostsNobody() {
        joinUnreached(LinkState.HANDSHAKING);
        assertThat(killsAfter(34)).isEmpty();
        cluster.block((_, _) -> false);
        assertThat(killsAfter(120)).isEmpty();
    }

    @Test
    void aStreamOfEpochsDoesNotShieldADaemonThatNobodyReaches() {
        cluster.block((from, to) -> from != to && (from == 3 || to == 3));

        assertThat(killsInEpochsOfFiveSeconds(11)).isEmpty();
        assertThat(killsInEpochsOfFiveSeconds(3)).isNotEmpty().allMatch(line -> line.startsWith("killing node3"));
    }

    @Test
    void aShortRoundJudgesNobodyWhoHasNotAnswered() {
        cluster.block((from, to) -> from != to && (from == 3 || to == 3));
        killsInEpochsOfFiveSeconds(11);
        cluster.hang(1);

        assertThat(killsInEpochsOfFiveSeconds(6)).isEmpty();
    }

    private List<String> killsInEpochsOfFiveSeconds(int epochs) {
        var kills = new ArrayList<String>();
        for (int epoch = 0; epoch < epochs; epoch++) {
            cluster.beginEpoch(true);
            kills.addAll(killsAfter(5));
        }
        return kills;
    }

    private void joinUnreached(LinkState state) {
        cluster.block((from, to) -> from != 3 && to == 3);
        cluster.beginEpoch(true, List.of(1, 2, 3), List.of(3), List.of());
        List.of(1, 2).forEach(node -> cluster.feed(node, new LockEvent.LinkChanged(new NodeId(3), state)));
    }

    private List<String> killsAfter(int seconds) {
        cluster.pass(Duration.ofSeconds(seconds));
        return cluster.take(LockEffect.Kill.class).stream().map(LockEffect.Kill::line).toList();
    }
}
