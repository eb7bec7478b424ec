package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.QuorumOverride;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Evidence;

/** The rules for the confirmations that end a standstill. */
class StandstillTest {
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # devices of n2 | minority | epoch | seen off | result         | because
          off           | true     | 7     | ''       | done           | it has no power
          off unasked   | true     | 7     | ''       | done           | a manual method says nothing
          on            | true     | 7     | n2       | may-be-running | the device contradicts the person
          off on        | true     | 7     | n2       | may-be-running | one power supply is enough
          off unknown   | true     | 7     | ''       | unverified     | the other supply may be on
          unasked       | true     | 7     | n3       | unverified     | another node was checked
          unknown       | true     | 7     | n2       | done           | a person has looked
          on            | false    | 7     | ''       | done           | the absent nodes cannot have quorum
          off           | false    | 6     | ''       | outdated       | other nodes may be absent now
        """)
    void overridesOnlyIfTheOthersCannotBeWorking(String devices, boolean minority, long epoch, String seenOff,
            String result, String because) {
        var answers = Stream.concat(Stream.of(new NodeAgents.Power("n1", "on", "")),
                Stream.of(devices.split(" ")).map(state -> new NodeAgents.Power("n2", state, ""))).toList();
        var plan = OverridePlan.of("n1", new QuorumOverride(7, 1, List.of("n2"), true, "none"),
                List.of(OverridePlan.Absent.of("n2", answers)), minority);
        assertThat(outcome(() -> plan.require(new OverridePlan.Confirmation("n1", epoch, List.of(seenOff)))))
                .as(because).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"failed, true, n2, done", "failed, true, n1, conflict", "failed, true, '', conflict",
        "started, true, n2, conflict", "failed, false, n2, conflict"})
    void confirmsAStopOnlyWhereItHasFailed(String state, boolean known, String checked, String result) {
        var status = new NodeStatus("alpha", "n1", 1, new ClusterStatus.Quorum(1, true, 2, 2, 2, 0), List.of(), known,
                false, List.of(new ClusterStatus.Service("service:web", state, "", "n2", 0, 0, false, false)),
                List.of(), List.of(), Evidence.NONE);
        assertThat(outcome(() -> new Operation("confirm-stopped", "web", checked).requireFailedOnTarget(status)))
                .isEqualTo(result);
    }

    private static String outcome(Runnable check) {
        try {
            check.run();
            return "done";
        } catch (ApiException refused) {
            return refused.code();
        }
    }
}
