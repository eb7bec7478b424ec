package org.quorate.cman.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.voting.Notation;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Exclusion;

/** Which nodes could undo an override, and how long that is remembered. {@link Exchange} explains the columns. */
class OverrideRiskTest {

    @ParameterizedTest(name = "{0}: {4}")
    @CsvSource(delimiter = '|', textBlock = """
        # file                       | members | record       | risk         | because
          1110 watchdog              | a       | 1:1110:abc   | RUN_TWICE bc | two of three start without fencing
          1110 clean_start           | a       | 1:1110:abc   | RUN_TWICE bc | so they do with clean_start
          1110                       | a       | 1:1110:abc   | TAKE_OVER bc | or else they fence the third
          1110 watchdog              | a       | -            | RUN_TWICE bc | a blank node must assume it
          11110 watchdog             | a b     | 1:11110:abcd | -            | half of the votes can only join
          111                        | a       | 1:111:ab     | TAKE_OVER b  | the disk may return to the other
          11110 watchdog             | a b     | 2:00100:c    | RUN_TWICE cd | one has all votes of the record
          11110                      | a b     | 2:00100:c    | -            | rule 3 makes that one wait
          1110 watchdog              | a*      | 2:1100:ab    | -            | the third has given up its vote
          1110 watchdog wait_for_all | a       | 1:1110:abc   | -            | they wait for all nodes
          1110 wait_for_all          | a       | 2:1110:ab    | -            | one that waits holds both back
          1110 wait_for_all edited   | a       | 1:1110:abc   | TAKE_OVER bc | their file may lack the setting
          111 watchdog wait_for_all  | a       | 2:111:a      | RUN_TWICE b  | so may that of one that left earlier
        """)
    void membersWithoutQuorumKnowWhatAnOverrideRisks(String file, String members, String record, String risk,
            String because) {
        var history = Notation.history(record);
        var records = file.contains("edited") ? history : madeFrom(file, history);

        var agreement = new Exchange(file, members, List.of(records)).decide();

        assertThat(told(agreement, Exclusion.Stage.PLANNED)).as(because).isEqualTo(risk);
        assertThat(told(agreement, Exclusion.Stage.IN_FORCE)).isEqualTo("-");
    }

    @ParameterizedTest(name = "{0}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        # file          | members | risk         | because
          1110 watchdog | a       | RUN_TWICE bc | it lasts
          1110 watchdog | a*      | RUN_TWICE bc | also after a restart
          1110          | a*      | TAKE_OVER bc | also while the restarted node has no quorum
          1110          | a b*    | TAKE_OVER c  | until the last node is back
          1110          | a b* c* | -            | all have rejoined
          10            | a       | -            | or have left cluster.conf
        """)
    void theRecordOfAnOverrideRemembersTheRisk(String file, String members, String risk, String because) {
        var begun = new Exchange("1110", "a!", "1:1110:abc").decide();
        var ending = new Exchange("1110", "a", "1:1110:abc").during(begun.takeover());
        begun.takeover().victims().forEach(victim -> ending.off(victim, "override", 0));
        var record = ending.decide().record().orElseThrow();

        var later = new Exchange(file, members, List.of(VotingHistory.of(record))).decide();

        assertThat(told(begun, Exclusion.Stage.IN_FORCE)).isEqualTo("TAKE_OVER bc");
        assertThat(told(later, Exclusion.Stage.IN_FORCE)).as(because).isEqualTo(risk);
    }

    @Test
    void aLowExpectedVotesCountsAsAnOverride() {
        var agreement = new Exchange("1110 expected_votes=1", "a*", "1:1110:abc").decide();

        assertThat(told(agreement, Exclusion.Stage.IN_FORCE)).isEqualTo("TAKE_OVER bc");
    }

    /** The same records, as members with this cluster.conf would have made them. */
    private static VotingHistory madeFrom(String file, VotingHistory history) {
        int source = new Partition(new Exchange(file, "a", "-").reports()).source();
        return new VotingHistory(history.formed().stream().map(one -> new VotingRecord(one.number(),
                new VoteTable(one.votes().nodes(), one.votes().disk(), 0, "", source), one.members(), one.victims()))
                .toList(), List.of());
    }

    private static String told(Agreement agreement, Exclusion.Stage stage) {
        var told = agreement.exclusions().stream().filter(one -> one.stage() == stage)
                .map(one -> one.harm() + " " + String.join("", one.nodes())).collect(Collectors.joining(", "));
        return told.isEmpty() ? "-" : told;
    }
}
