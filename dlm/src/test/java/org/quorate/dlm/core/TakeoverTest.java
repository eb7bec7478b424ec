package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.dlm.core.ScriptedCluster.lock;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.LockMode;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover;

/** A member of a takeover may be in no voting record. If the takeover fails, nobody would fence it for its locks. */
class TakeoverTest {
    private final ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.USUAL);

    @ParameterizedTest(name = "{0}")
    @CsvSource({"NONE, true", "RACE, true", "STARTUP, false", "ORDERED, false"})
    void evenASurvivingMasterGrantsOnlyUnderARecord(Takeover.Kind kind, boolean grants) {
        cluster.ask(1, lock(1, "r", LockMode.NL));
        cluster.results();
        cluster.beginEpoch(true, List.of(1), List.of(), List.of(2, 3), kind);
        cluster.deliver(Integer.MAX_VALUE);

        cluster.ask(1, lock(2, "r", LockMode.EX));
        var during = cluster.results();
        List.of(2, 3).forEach(node -> cluster.feed(1, new LockEvent.NodeFenced(new NodeId(node), Long.MAX_VALUE)));
        cluster.beginEpoch(true, List.of(1), List.of(), List.of());
        cluster.deliver(Integer.MAX_VALUE);

        assertThat(grants ? during : cluster.results()).containsExactly("2 GRANTED");
    }
}
