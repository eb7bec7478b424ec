package org.quorate.cman.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.Takeover;

/** Who goes on cold, and who may take over in return. {@link Exchange} explains the columns. */
class ColdStartRuleTest {

    @ParameterizedTest(name = "{0}: {4}")
    @CsvSource(delimiter = '|', textBlock = """
        # file                           | members  | records    | outcome | because
          1110                           | a* b*    | 1:1110:abc | STARTUP | rule 3 holds where all can be fenced
          1110 watchdog                  | a* b*    | 1:1110:abc | goes on | one with only a watchdog cannot be
          1110 clean_start               | a* b*    | 1:1110:abc | goes on | or need not be
          1110 watchdog                  | a*       | 1:1110:abc | NONE    | a majority is still needed
          1110 watchdog expected_votes=1 | a* b*    | 1:1110:abc | STARTUP | a low expected_votes keeps rule 3
          110 watchdog two_node          | a*       | 1:100:a    | WAITING | so does two_node
          1110 watchdog wait_for_all     | a* b*    | 1:1110:abc | NONE    | the third may have overridden them
          1110 clean_start wait_for_all  | a* b*    | 1:1110:abc | NONE    | the third may have overridden them
          1110 clean_start wait_for_all  | a b      | -          | NONE    | a first start waits too
          1110 watchdog wait_for_all     | a*% b*   | 1:1110:abc | NONE    | a mere meeting passes on no record
          1110 wait_for_all              | a*% b*   | 1:1110:abc | NONE    | they would fence one that overrode
          1110 watchdog wait_for_all     | a* b* c* | 1:1110:abc | goes on | all are present
          1110 watchdog wait_for_all     | a b*     | 1:1110:abc | goes on | a warm member needs no exception
          1110 watchdog wait_for_all     | a b      | 1:110:ab   | goes on | an added node starts no wait
          1110 watchdog wait_for_all     | a*! b*   | 1:1110:abc | ORDERED | cman_tool expected ends the wait
        """)
    void coldMajorityGoesOnOnlyWhereRule3IsSkipped(String file, String members, String records, String outcome,
            String because) {
        var agreement = new Exchange(file, members, records).decide();

        assertThat(agreement.record().isPresent() ? "goes on" : agreement.takeover().kind().name()).as(because)
                .isEqualTo(outcome);
    }

    @ParameterizedTest(name = "{0}: {4}")
    @CsvSource(delimiter = '|', textBlock = """
        # file                  | members  | records                | permitted | because
          1110                  | a*       | 1:1110:abc             | true      | rule 3 stops the others in any case
          1110 watchdog         | a        | 1:1110:abc             | false     | the others could go on cold
          1110 clean_start      | a* b*    | 1:0010:c               | false     | so could one node with all votes
          1110 watchdog         | a* b*    | 1:1110:abc ?2:0010:abc | false     | or by a record that may have formed
          1110 watchdog         | a* b*    | 1:1110:abc             | true      | the members have that majority
          1110 watchdog         | a* b* c* | 1:0000:c               | true      | nobody is absent
          1110 watchdog         | a        | 2:1100:ab              | true      | the last other node has only half
          1110 watchdog         | a*       | 2:1100:ab              | false     | a cold node may have missed a takeover
          1110 watchdog         | a b      | -                      | true      | a majority starts for the first time
          1110 watchdog         | a* b*    | ?1:1110:abc; -         | false     | one that has lost its file is not new
          1110 watchdog         | a        | -                      | false     | a minority needs an order for that
          110 watchdog two_node | a*       | 1:110:ab               | true      | two_node never skips rule 3
          1110 watchdog         | a!       | 1:1110:abc             | true      | an administrator takes the risk
          1110 wait_for_all     | a* b*    | 1:1110:abc             | false     | cold members wait for all
        """)
    void noPolicyCanTakeOverFromNodesThatCouldStartCold(String file, String members, String records, boolean permitted,
            String because) {
        var partition = new Partition(new Exchange(file, members, records).reports());

        for (var kind : new Takeover.Kind[] {Takeover.Kind.WAITING, Takeover.Kind.STARTUP, Takeover.Kind.RACE}) {
            assertThat(ColdStartRule.permits(kind, partition)).as(kind + ": " + because).isEqualTo(permitted);
        }
    }
}
