package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.tools.cman.ClusterWaits;

/** The reasons that status commands give for a cluster that starts no services. */
class ClusterWaitsTest {
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # quorate | group     | victim | rgmanager | reasons                        | because
          true    | fence     | false  | true      | ''                             | all is well
          true    | fence     | true   | true      | fencing of n2                  | a victim holds services up
          false   | fence     | true   | true      | 1 more vote                    | no fencing without quorum
          true    | dlm       | false  | true      | the fence domain               | rgmanager needs the domain
          true    | dlm       | false  | false     | ''                             | nothing here needs the domain
          true    | rgmanager | false  | true      | ''                             | a node without fence devices
          true    | dlm       | true   | false     | the fence domain+fencing of n2 | nobody would fence the victim
        """)
    void namesEachReason(boolean quorate, String group, boolean victim, boolean manager, String reasons,
            String because) {
        var self = new Member(new NodeId(1), new NodeName("n1"), 1, 1, 1, new TreeMap<>(Map.of(group, 1L)), List.of(),
                0);
        List<Victim> victims = victim ? List.of(new Victim(new NodeId(2), new NodeName("n2"), 12)) : List.of();
        var epoch = new Epoch(12, List.of(self), quorate, 1, 1, List.of(), List.of(), victims);
        var status = new CmanReply.Status("Cluster-Member", 6, "c", 1, 12, 1, -1, 1, List.of(), 1, List.of(), "n1", 1,
                List.of(), List.of(), epoch, quorate ? "" : "1 more vote");
        assertThat(ClusterWaits.of(status, manager).stream().map(wait -> wait.split("[,;]")[0])
                .collect(Collectors.joining("+"))).as(because).isEqualTo(reasons);
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # kind  | group | reasons                        | override | because
        WAITING | fence | fencing of n3                  | true     | n2 is off already
        WAITING | dlm   | the fence domain+fencing of n3 | true     | nobody would fence n3
        STARTUP | fence | fencing of n3                  | false    | the members are quorate already
        """)
    void namesTheVictimsOfATakeoverThatAreNotOff(Takeover.Kind kind, String group, String reasons, boolean override,
            String because) {
        var self = new Member(new NodeId(1), new NodeName("n1"), 1, 1, 1, new TreeMap<>(Map.of(group, 1L)), List.of(),
                0);
        var victims = List.of(new Victim(new NodeId(2), new NodeName("n2"), 12),
                new Victim(new NodeId(3), new NodeName("n3"), 12));
        var epoch = new Epoch(12, List.of(self), kind != Takeover.Kind.WAITING, 2, 0, List.of(), List.of(), victims,
                List.of(), new Takeover(kind, false, List.of(new NodeId(2))));
        var waits = ClusterWaits.of(new CmanReply.Status("Cluster-Member", 6, "c", 1, 12, 1, -1, 1, List.of(), 1,
                List.of(), "n1", 1, List.of(), List.of(), epoch), false);
        assertThat(waits.stream().map(wait -> wait.split("[,;]")[0]).collect(Collectors.joining("+"))).as(because)
                .isEqualTo(reasons);
        assertThat(waits.getLast()).contains("fence_ack_manual n3");
        assertThat(waits.getLast().contains("cman_tool expected -e 1")).isEqualTo(override);
    }
}
