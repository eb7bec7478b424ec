package org.quorate.cman.core.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cman.core.voting.Notation.holder;
import static org.quorate.cman.core.voting.Notation.id;
import static org.quorate.cman.core.voting.Notation.name;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.protocol.cman.Takeover;

/** Who may take over, and what the next votes are. {@link Exchange} explains the columns. */
class PolicyTest {

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # file                    | members | records     | kind    | because
          1110                    | a       | 1:1110:abc  | NONE    | a minority waits
          1110                    | a!      | 1:1110:abc  | ORDERED | unless an administrator overrides that
          1110                    | a b     | -           | STARTUP | a majority starts for the first time
          1110                    | a* b*   | 1:1110:abc  | STARTUP | a majority starts after a power cut
          1110 wait_for_all       | a* b*   | 1:1110:abc  | NONE    | unless it is to wait for all
          1110 expected_votes=1   | a*      | 1:1110:abc  | STARTUP | one node is told to expect only itself
          1110                    | a* b*   | 1:0010:c    | WAITING | a majority of cluster.conf has left with its votes
          1110                    | a* b*   | 1:1130:abc  | NONE    | the absent node was given most votes
          1110                    | a*      | 1:1000:a    | WAITING | a majority of the record, but not of cluster.conf
          110 two_node            | a       | 1:110:ab    | RACE    | one of two has lost its peer
          110 two_node            | a*      | 1:110:ab    | WAITING | one of two boots beside a silent peer
          110                     | a       | 1:110:ab    | NONE    | two nodes race only in two-node mode
          1110 last_node_standing | a       | 2:1100:ab   | RACE    | or as the last two
          1110 last_node_standing | a       | 1:1110:abc  | NONE    | two failures at once are too many
          1210 last_node_standing | a       | 2:1200:ab   | NONE    | the other goes on without a race
          1110 clean_start        | a* b*   | 1:0010:c    | NONE    | the record's majority could start without fencing
        """)
    void onlySomePartitionsTakeOver(String file, String members, String records, Takeover.Kind kind, String because) {
        assertThat(new Exchange(file, members, records).decide().takeover().kind()).as(because).isEqualTo(kind);
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # file              | members | records      | stay off | because
          1110              | a!      | 1:1110:abc   | true     | two of three would start, and fence the third
          1200              | a!      | 1:1200:ab    | true     | so would one with most votes
          11110             | a! b    | 1:11110:abcd | false    | half of the votes can only join
          110               | a!      | 1:110:ab     | false    | so can one of two
          111               | a!      | 1:111:ab     | true     | unless the quorum disk may return to it
          11110 clean_start | a! b    | 1:11110:abcd | true     | nodes that start clean fence nobody
        """)
    void anOverrideLeavesOffWhatCouldStartWithoutTheMembers(String file, String members, String records,
            boolean stayOff, String because) {
        var takeover = new Exchange(file, members, records).decide().progress();

        assertThat(takeover.kind()).isEqualTo(Takeover.Kind.ORDERED);
        assertThat(takeover.stayOff()).as(because).isEqualTo(stayOff);
    }

    @ParameterizedTest(name = "{6}")
    @CsvSource(delimiter = '|', textBlock = """
        # file                     | members | records       | news     | votes | quorum | because
          1110                     | a b     | 1:1110:abc    | -        | 111   | 2 | a failure changes nothing
          1110                     | a b     | 2:1110:ab:c   | off      | 111   | 2 | nor does fencing
          1110                     | a b c   | 1:1110:abc    | leave    | 111   | 2 | nor a clean leave
          1110                     | a b c   | 1:1110:abc    | remove   | 110   | 2 | leave remove takes the vote along
          1110                     | a b c*  | 2:1100:ab     | -        | 111   | 2 | it returns with its vote
          11110                    | a b c   | 1:1110:abc    | -        | 1110  | 2 | an added node has none yet
          1110                     | a b c   | 1:1110:abc    | votes    | 311   | 3 | cman_tool votes
          1110                     | a b     | 2:1110:ab     | expect 2 | 110   | 2 | absent nodes lose theirs first
          1110                     | a b c   | 1:1110:abc    | expect 5 | 111   | 3 | votes that nobody has raise quorum
          1110                     | a b c   | 1:1110:abc    | expect 9 | 111   | 2 | but never dissolve it
          1150                     | a b     | 2:1110:ab     | -        | 111   | 2 | nor does an update
          1110 last_node_standing  | a b     | 2:1110:ab:c   | -        | 111   | 2 | a victim keeps its vote
          1110 last_node_standing  | a b     | 2:1110:ab:c   | off      | 110   | 2 | until it is fenced
          11110 last_node_standing | a b c d | 1:11110:abcd  | -        | 2111  | 3 | the lowest id breaks a tie
        """)
    void nextVotesLeaveTheMembersAMajority(String file, String members, String records, String news, String votes,
            int quorum, String because) {
        var exchange = new Exchange(file, members, records);
        var words = news.split(" ");
        switch (words[0]) {
            case "off" -> exchange.off(holder('c', 1), "agent", 0);
            case "leave", "remove" -> exchange.left('c', news.equals("remove"));
            case "votes" -> exchange.ordered(VoteChange.votes(1, id('a'), id('a'), 3));
            case "expect" -> exchange.ordered(VoteChange.expected(1, id('a'), Integer.parseInt(words[1])));
            default -> { }
        }

        var next = exchange.decide().record().orElseThrow().votes();

        assertThat(IntStream.range(0, votes.length()).mapToObj(i -> String.valueOf(next.of(name('a' + i))))
                .collect(Collectors.joining())).as(because).isEqualTo(votes);
        assertThat(next.quorum()).as(because).isEqualTo(quorum);
    }
}
