package org.quorate.postgres.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.proof.Commits;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.proof.Confirmations;

/** Random WAL with checksums, written over an earlier one as a standby does. */
class WalReaderTest {
    private static final Promotions NO_NOTES = Promotions.parse("");
    private static final int SEEDS = 300;

    private static Random random(int seed) {
        return new Random(seed * 0x9E3779B97F4A7C15L);
    }

    @Test
    void aScanEndsBehindTheLastRecordAndTakesNoOldOneForMore() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var wal = new WrittenWal(random(seed)).append(1 + seed % 40);

            var scan = new WalReader(wal.stream()).scan(WrittenWal.START, true);

            assertThat(scan.end()).as("seed " + seed).isEqualTo(wal.end());
            assertThat(scan.stranded()).as("seed " + seed).isEqualTo(Commits.NONE);
        }
    }

    @Test
    void aScanEndsAtAChangedByteAndCountsTheCommitsBehindIt() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var wal = new WrittenWal(random(seed)).append(30);
            int victim = 1 + seed % 25;
            wal.changeChecksum(victim);

            var scan = new WalReader(wal.stream()).scan(WrittenWal.START, true);

            assertThat(scan.end()).as("seed " + seed).isEqualTo(wal.endOf(victim - 1));
            assertThat(scan.reach()).as("seed " + seed).isLessThan(wal.endOf(victim));
            assertThat(scan.stranded()).as("seed " + seed).isEqualTo(wal.commitsFrom(victim + 1));
        }
    }

    @Test
    void aSampleIsOfAWholeRecord() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var wal = new WrittenWal(random(seed)).append(10);

            var sample = new WalReader(wal.stream()).sample(wal.end() + WrittenWal.PAGE).orElseThrow();

            assertThat(wal.starts()).as("seed " + seed).contains(sample.position());
        }
    }

    @Test
    void theRepeatedPageOfAForkIsNoWalBehindTheEnd() throws IOException {
        for (int seed = 0; seed < 10 * SEEDS; seed++) {
            var wal = new WrittenWal(random(seed)).append(seed % 7).commit().commit().commit().repeatPage()
                    .append(seed % 11);
            var reader = new WalReader(wal.stream());

            assertThat(reader.search(wal.end(), Long.MAX_VALUE)).as("seed " + seed).isEmpty();
            assertThat(reader.scan(WrittenWal.START, true).stranded()).as("seed " + seed).isEqualTo(Commits.NONE);
        }
    }

    @Test
    void aForkIsFoundByTheBytesIfTheTimelinesHaveTheSameNumbers() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var own = new WrittenWal(random(seed)).append(15).commit();
            var theirs = new WrittenWal(random(seed)).append(15).commit();
            long fork = own.end();
            own.reseed(-seed - 1).append(seed % 15).commit();
            theirs.reseed(seed + SEEDS).append(seed % 11);

            var comparison = compare(own, theirs);

            assertThat(comparison.fork()).as("seed " + seed).isEqualTo(fork);
            assertThat(comparison.hidden()).isTrue();
            assertThat(comparison.ownCommits()).as("seed " + seed).isEqualTo(own.commitsFrom(16));
            assertThat(comparison.theirs()).as("seed " + seed).isEqualTo(theirs.commitsFrom(16));
        }
    }

    @Test
    void anOlderCopyHasNothingOfItsOwn() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var comparison = compare(new WrittenWal(random(seed)).append(1 + seed % 20),
                    new WrittenWal(random(seed)).append(20));

            assertThat(comparison.own()).as("seed " + seed).isEmpty();
            assertThat(comparison.hidden()).isFalse();
        }
    }

    @Test
    void walThatCannotBeReadBehindTheForkIsReported() throws IOException {
        var own = new WrittenWal(random(1)).append(20);
        var theirs = new WrittenWal(random(1)).append(10);
        own.changeChecksum(10);
        var history = new Timelines(2, new TreeMap<>(Map.of(1, theirs.end())));

        var comparison = new WalComparison(own.stream(), NO_NOTES, theirs.stream(history), NO_NOTES,
                theirs.end()).compare(own.end(), 0, Confirmations.NONE, Optional.empty());

        assertThat(comparison.own()).isEqualTo(
                List.of(new Comparison.Tail(1, own.commitsFrom(11), theirs.end() + 1, false)));
    }

    /** The primary has gone on to timeline 3, and has removed all WAL that the copy has. */
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # the primary's note | shared | because
          same    | true  | one promotion has begun timeline 2 in both
          another | false | two promotions have taken the same number and position
          none    | false | nothing shows which promotion the primary descends from
        """)
    void aTimelineWhoseWalIsRemovedIsKnownByItsPromotion(String note, boolean shared, String because)
            throws IOException {
        var own = new WrittenWal(random(1)).append(5);
        long start = own.end();
        var stream = own.promote().append(10).commit().stream(new Timelines(2, new TreeMap<>(Map.of(1, start))));
        String noted = NO_NOTES.completedFrom(stream).text().strip();
        var removed = new WalStream(new WalPages(Path.of(""), 0, stream.pageBytes, stream.segmentBytes),
                new Timelines(3, new TreeMap<>(Map.of(1, start, 2, 2 * own.end()))), List.of(), (_, _) -> new byte[0]);
        var theirs = Promotions.parse(Map.of("same", noted, "another", noted + "0", "none", "").get(note));

        var comparison = new WalComparison(stream, NO_NOTES, removed, theirs, 3 * own.end())
                .compare(own.end(), 0, Confirmations.NONE, Optional.empty());

        assertThat(noted).matches("1 2 " + start + " \\d+");
        assertThat(comparison.ownCommits()).as(because).isEqualTo(shared ? Commits.NONE : own.commitsFrom(5));
    }

    private static Comparison compare(WrittenWal own, WrittenWal theirs) throws IOException {
        return new WalComparison(own.stream(), NO_NOTES, theirs.stream(), NO_NOTES, theirs.end())
                .compare(own.end(), 0, Confirmations.NONE, Optional.empty());
    }
}
