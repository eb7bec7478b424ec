package org.quorate.cman.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cman.core.voting.Notation.history;
import static org.quorate.cman.core.voting.Notation.record;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeName;

/** Rules 1 to 4, with records in {@link Notation}. */
class VotingHistoryTest {

    /** A name, then * if the node has restarted and 0 if it has no file. */
    private static List<Voter> voters(String text) {
        return Stream.of(text.split(" ")).map(one ->
                new Voter(new NodeName(one.substring(0, 1)), one.contains("*") ? 2 : 1, !one.contains("0"))).toList();
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # one                 | other       | merged                | because
          1:1110:abc          | 2:1110:ab   | 2:1110:ab             | a newer formed record replaces an older one
          1:1110:abc ?2:1110:ab | 3:1110:bc | 3:1110:bc             | and the attempts before it
          1:1110:abc ?3:1110:ab | 2:1110:bc | 2:1110:bc ?3:1110:ab  | a later attempt stays
          1:1110:abc ?2:1110:ab | 2:1110:ab | 2:1110:ab             | an attempt turns out to have formed
          1:1110:abc ?2:1110:ab | 2:1110:bc | 2:1110:bc ?2:1110:ab  | another attempt of that number stays
          2:1000:a            | 2:0100:b    | 2:1000:a 2:0100:b     | two formed records of one number both stay
          -                   | ?1:1110:ab  | ?1:1110:ab            | a node without a file adds nothing
        """)
    void mergeDropsWhatIsOlderThanTheNewestFormedRecord(String one, String other, String merged, String because) {
        assertThat(VotingHistory.merge(List.of(history(one), history(other)))).as(because).isEqualTo(history(merged));
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # history                | voters | disk  | majority | because
          1:1110:abc             | a b    | false | true     | two of three
          1:1120:abc             | a b    | false | false    | half is not more than half
          1:1112:abc             | a      | true  | true     | one node and the disk
          1:1112:abc             | a b    | false | false    | the disk is elsewhere or blank
          1:1110:abc ?2:1130:abc | a b    | false | false    | the attempt may have formed
          1:1130:abc ?2:1110:abc | a b    | false | false    | the attempt may not have formed
          1:1110:abc             | a b*   | false | true     | a restarted node has its vote
          1:1110:abc             | a b*0  | false | false    | unless it has lost its file
          1:1000:a ?2:1100:ab    | a b0   | false | true     | a joiner has forgotten nothing of its first attempt
          -                      | a b c  | true  | false    | without a record there is no majority
        """)
    void majorityIsOfEveryRecord(String history, String voters, boolean disk, boolean majority, String because) {
        assertThat(history(history).hasMajority(voters(voters), disk)).as(because).isEqualTo(majority);
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # history              | voters | warm  | because
          1:1110:abc           | a b*   | true  | one member has kept running
          1:1110:abc           | a* b*  | false | all may have been switched off by a takeover
          2:1110:bc            | a b*   | false | the running node is not in the newest record
          1:1110:bc ?2:1110:ab | a b*   | false | an attempt does not count
          2:1000:a 2:0100:b    | a b*   | false | either of two records may be the abandoned one
          ?1:1110:ab           | a b    | false | nothing is known to have formed
        """)
    void warmMeansRunningSinceTheNewestFormedRecord(String history, String voters, boolean warm, String because) {
        assertThat(history(history).isWarm(voters(voters))).as(because).isEqualTo(warm);
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # history                | next       | stored                            | because
          1:1110:abc             | 2:1110:ab  | 1:1110:abc ?2:1110:ab             | the formed record is kept
          1:1110:abc ?2:1130:abc | 3:1110:abc | 1:1110:abc ?2:1130:abc ?3:1110:abc | so is an attempt with other votes
          1:1110:abc ?2:1110:abc | 3:1110:ab  | 1:1110:abc ?3:1110:ab             | one with the same votes is replaced
        """)
    void memberStoresTheMergedRecordsAndTheNext(String history, String next, String stored, String because) {
        assertThat(history(history).with(record(next))).as(because).isEqualTo(history(stored));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # known                 | on the disk           | knows | because
          2:1111:ab ?3:1111:a   | 1:1111:ab ?2:1111:ab  | true  | the disk never learns that a record has formed
          2:1111:ab ?3:1111:a   | 2:1111:ab ?3:1111:b   | false | another master has made an attempt
          2:1111:ab ?3:1111:a   | 4:1111:b              | false | or has gone on
        """)
    void diskMustHoldNothingUnknown(String known, String disk, boolean knows, String because) {
        assertThat(history(known).knowsAllOf(history(disk))).as(because).isEqualTo(knows);
    }
}
