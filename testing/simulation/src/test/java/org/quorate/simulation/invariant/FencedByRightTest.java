package org.quorate.simulation.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.simulation.Simulation;
import org.quorate.simulation.SimulationFailure;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.world.WorldEvent;

class FencedByRightTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    private final FencedByRight rule = new FencedByRight();

    private Optional<String> judge(WorldEvent... course) {
        return Arrays.stream(course).map(rule::judge).reduce(Optional.empty(), (_, last) -> last);
    }

    private static WorldEvent installed(NodeId node, boolean quorate, List<Integer> victims, int... members) {
        var all = Arrays.stream(members).mapToObj(id -> new Member(new NodeId(id), new NodeName("node" + id), 7, 1, 1,
                new TreeMap<>(), List.of(), 0)).toList();
        return new WorldEvent.EpochInstalled(node, new Epoch(1, all, quorate, 1, members.length, List.of(), List.of(),
                victims.stream().map(id -> new Victim(new NodeId(id), new NodeName("node" + id), 1)).toList()));
    }

    private static WorldEvent fenced() {
        return new WorldEvent.ReportedFenced(ONE, TWO, 1, "agent", ONE);
    }

    private void lose(boolean quorate) {
        judge(new WorldEvent.CmandStarted(TWO, 7), installed(ONE, true, List.of(), 1, 2),
                installed(TWO, true, List.of(), 1, 2),
                installed(ONE, quorate, List.of(2), 1));
    }

    @Test
    void aNodeThatWasCutOffByQuorateOnesIsFenced() {
        lose(true);
        assertThat(judge(new WorldEvent.PoweredOff(TWO), fenced())).isEmpty();
    }

    @Test
    void aNodeThatStillHasPowerIsNot() {
        lose(true);
        assertThat(judge(fenced())).hasValueSatisfying(what -> assertThat(what).contains("has had power ever since"));
    }

    @Test
    void aStartThatReappearsAfterItsFencingWasFencedByRight() {
        lose(true);
        assertThat(judge(new WorldEvent.PoweredOff(TWO), installed(ONE, true, List.of(), 1, 2), fenced())).isEmpty();
    }

    @Test
    void aStartThatHasRejoinedMustNotBeFenced() {
        lose(true);
        assertThat(judge(installed(ONE, true, List.of(), 1, 2), new WorldEvent.PoweredOff(TWO), fenced()))
                .hasValueSatisfying(what -> assertThat(what).contains("without having been quorate"));
    }

    @Test
    void aMinorityMustNotFence() {
        lose(false);
        assertThat(judge(new WorldEvent.PoweredOff(TWO), fenced()))
                .hasValueSatisfying(what -> assertThat(what).contains("without having been quorate"));
    }

    @Test
    void noSeedBreaksItButWithAgentsThatLie() {
        assertThat(LongStream.range(0, 8).mapToObj(seed -> failure(FIRST_SEED + seed, false)).flatMap(Optional::stream))
                .isEmpty();
        assertThat(LongStream.range(0, 8).mapToObj(seed -> failure(seed, true)).flatMap(Optional::stream))
                .isNotEmpty().allMatch(what -> what.contains("has had power ever since"));
    }

    private static Optional<String> failure(long seed, boolean lying) {
        try {
            Simulation.of(seed, "five-nodes.conf")
                    .faults(Faults.pauses(), Faults.partitions(Faults.Partition.FULL))
                    .with(site -> {
                        if (lying) {
                            site.fences().lie();
                        }
                    })
                    .always(new FencedByRight())
                    .run(Duration.ofMinutes(2));
            return Optional.empty();
        } catch (SimulationFailure failure) {
            return Optional.of(failure.what());
        }
    }
}
