package org.quorate.cman.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.cman.core.decision.Decision;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.message.VotingReport;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.quorum.Quorum;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.voting.SelfFencing;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Cbor;

/** RHEL 5's limit of nodes in one cluster. {@code EpochBenchmark} measures the time. */
class LargeClusterTest {
    private static final int NODES = 128;
    private static final Settings SETTINGS = SimulatedCluster.settings(7, NODES, s -> s);

    /** What one of many says when another has just failed. */
    private static NodeReport node(int id, List<Start> last) {
        var groups = new TreeMap<String, Long>();
        groups.put("fence", 1L);
        groups.put("dlm", 2L);
        groups.put("rgmanager", 3L);
        return new NodeReport(new Peer("peer" + id), new NodeId(id), new NodeName("node" + id), 1000 + id, "AMHA",
                7, NODES, false, -1, true, true, true, 40, 40, last, 3, groups, List.of("192.168.110." + id), 1,
                standings(), NodeReport.RULES, false, new VotingReport(VotingHistory.of(record(last)), false,
                        VotingHistory.BLANK, SETTINGS.forVoting(), List.of(), List.of(), TakeoverState.NONE, List.of(),
                        40, 0, 2, SelfFencing.NONE));
    }

    private static VotingRecord record(List<Start> members) {
        long number = 1_800_000_000_000L;
        var votes = new TreeMap<String, Integer>();
        members.forEach(member -> votes.put(member.name().name(), 1));
        return new VotingRecord(number, new VoteTable(votes, 0, 0, "", 1), members, List.of());
    }

    private static List<FailureRecord> standings() {
        var standings = new ArrayList<FailureRecord>();
        for (int i = 1; i <= NODES; i += 4) {
            standings.add(new FailureRecord(new NodeId(i), new NodeName("node" + i), 20, 900 + i, 21, "agent", 3,
                    1, 0, false));
        }
        return standings;
    }

    private static List<NodeReport> allBut(int failed) {
        var last = IntStream.rangeClosed(1, NODES)
                .mapToObj(i -> new Start(new NodeId(i), new NodeName("node" + i), 1000 + i))
                .toList();
        return IntStream.rangeClosed(1, NODES).filter(i -> i != failed).mapToObj(i -> node(i, last)).toList();
    }

    @Test
    void theSurvivorsAgreeOnQuorumAndVictim() {
        var agreement = Decision.of(Admission.of(allBut(NODES)));
        assertThat(agreement.tally().quorum()).isEqualTo(new Quorum(65, NODES - 1));
        assertThat(agreement.victims()).hasSize(1);
    }

    @Test
    void nodeReportIsSmallAndRoundTrips() throws Exception {
        var info = new CmanMessage.Info(new ViewId("creator", 9), 2, allBut(NODES).getFirst(), List.of());
        var bytes = Cbor.write(info);
        assertThat(Cbor.read(bytes, CmanMessage.Info.class)).isEqualTo(info);
        assertThat(bytes.length).isLessThan(8 * 1024);
    }

    @Test
    void orderedMessagesRoundTrip() throws Exception {
        var ordered = new CmanMessage.Ordered(new EpochId(7, new ViewId("creator", 9), 2), new NodeId(3), "fence", 0,
                new byte[] {1, 2, 3}, 5);
        var read = Cbor.read(Cbor.write(ordered), CmanMessage.Ordered.class);
        assertThat(read).usingRecursiveComparison().isEqualTo(ordered);
        var leaving = new CmanMessage.Leaving(standings().getFirst());
        assertThat(Cbor.read(Cbor.write(leaving), CmanMessage.Leaving.class)).isEqualTo(leaving);
    }
}
