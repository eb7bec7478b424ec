package org.quorate.cman.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.voting.Notation;
import org.quorate.cman.core.voting.RecordNotes;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Keepers;

/** What the next record says of the keepers of stored values. */
class NextNotesTest {
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # members | records                | eras | asked | next | because
          a b     | 1:1110:abc             | 4    | 0     | 4    | a majority hands the keepers on
          a* b*   | 1:1110:abc             | 4    | 0     | 4    | also after a power cut
          a b     | 1:1110:abc             | 4    | 5     | 5    | rgmanager names new ones
          a b     | 1:1110:abc             | 4    | 3     | 4    | a late request is void
          a!      | 1:1110:abc             | 4    | 0     | 4?   | a minority may have missed a record
          a b     | 1:1110:abc ?2:1110:ab  | 4 5  | 0     | 5?   | a pending record may have formed
          a b     | 1:1110:abc ?2:1110:ab  | 4 4  | 0     | 4    | which does not matter if it names the same
          a b     | 1:1110:abc; 2:1110:ac  | 4 0  | 0     | 4?   | the newest record has lost its notes
          a b     | 1:1110:abc; 1:1110:abc | 0 4  | 0     | 4    | only one copy of it has
        """)
    void keepersAreKnownOnlyByAnUnbrokenChain(String members, String records, String eras, long asked, String next,
            String because) {
        var each = Stream.of(eras.split(" ")).map(era -> keepers(Long.parseLong(era))).iterator();
        var histories = Stream.of(records.split(";")).map(Notation::history)
                .map(history -> new VotingHistory(noted(history.formed(), each), noted(history.pending(), each)));
        var exchange = new Exchange("1110", members, histories.toList()).asking(keepers(asked));

        var named = NextNotes.of(new Partition(exchange.reports())).keepers();

        long era = Long.parseLong(next.replace("?", ""));
        assertThat(named).as(because).isEqualTo(next.endsWith("?") ? Keepers.unknown(era) : keepers(era));
    }

    private static Keepers keepers(long era) {
        return era == 0 ? Keepers.NONE : new Keepers(era, List.of(1, 2), 1);
    }

    private static List<VotingRecord> noted(List<VotingRecord> records, Iterator<Keepers> each) {
        return records.stream().map(record -> record.with(new RecordNotes(each.next(), List.of()))).toList();
    }
}
