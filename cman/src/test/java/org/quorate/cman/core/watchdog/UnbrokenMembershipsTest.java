package org.quorate.cman.core.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

class UnbrokenMembershipsTest {
    /** Each history is a list of records, given by number and members. Node a asks about record 5. */
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # stored, one after the other | counts later | confirmed | because
          5ab                         | true         | true      | nothing is later
          4b                          | true         | true      | an earlier record says nothing
          5ab, 5ab 6ab                | true         | true      | the later record has it as a member
          5ab, 5ab 6ab, 6ab 7ab       | true         | true      | all later records have it as a member
          4b, 5ab 6ab                 | true         | true      | both were learned at once
          5ab, 5ab 6ab                | false        | false     | the asker counts only its installed votes
          5ab, 5ab 6b                 | true         | false     | a later record leaves it out
          5ab, 5ab 6b, 5ab 7ab        | true         | false     | the record that was replaced may have formed
          5ab, 5ab 6b 7ab             | true         | false     | one of two pending records leaves it out
          5ab 7ab                     | true         | false     | before a restart, one may have been replaced
          -                           | true         | false     | a later record may have been lost
          5ab, -, 5ab 7ab             | true         | false     | an erased disk may have had another
        """)
    void confirmsWhileNoLaterRecordMayLeaveTheAskerOut(String stored, boolean countsLater, boolean confirmed,
            String because) {
        var memberships = new UnbrokenMemberships();
        for (var history : stored.split(", ")) {
            memberships.stores(new VotingHistory(List.of(), Stream.of(history.split(" "))
                    .filter(word -> !word.equals("-")).map(UnbrokenMembershipsTest::record).toList()));
        }
        assertThat(memberships.confirm(new CmanMessage.AskConfirmation(new NodeName("a"), 5, 0, false, countsLater)))
                .as(because).isEqualTo(confirmed);
    }

    private static VotingRecord record(String word) {
        var members = word.substring(1).chars()
                .mapToObj(name -> new Start(new NodeId(name - 'a' + 1), new NodeName(Character.toString(name)), 1));
        return new VotingRecord(word.charAt(0) - '0', new VoteTable(new TreeMap<>(), 0, 0, "", 0), members.toList(),
                List.of());
    }
}
