package org.quorate.rgmanager.core.attribute;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.Keepers;

/** The merge of tables at the start of an epoch, and when it may be trusted. */
class AttributeTableTest {
    private static final NodeAttribute STALE = NodeAttribute.of(2, "stale", true, Optional.of("yes"));

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | keepers | copies      | missed | newest | because
          3     | 7:123/2 | 2=7 3=7     |        | 2      | two of three keepers meet every write
          3     | 7:123/2 | 3=7         | 12     | 3      | one does not
          3     | 7:12/1  | 2=7 3=6     |        | 2      | both of two keepers have every write
          3     | 7:1/1   | 2=6 3=5     | 1      | 2      | one manager went on while the others were stopped
          3     | 8:12/1  | 2=7.1 3=7.9 |        | 2      | only the copies of keepers count
          3     | 7:12/1  | 2=- 3=6     | 12     | 3      | a keeper that has lost its file knows nothing
          3     | 7:123/2 | 2=8:12 3=7  | 1      | 2      | a copy is newer than the record
          3     | 8:123/3 | 2=7:23 3=7:23 | 1    | 2      | a fenced node may have gone on alone
          3     | 8:123/3 | 1=- 2=7:23 3=7:23 |  | 2      | but not one that is back without a copy
          3     | 8:123/3 | 1=- 2=7 3=7 | 1      | 2      | unless it has had one
          3     | 9:123/3 | 1=- 2=7:23 3=7:23 | 1 | 2     | or may have had one in an era that the others lack
          2     | 7?      | 1=7:12      | 2      | 1      | without the record, either of two may have gone on alone
          2     | 7?      | 1=7:1       |        | 1      | it went on alone
          3     | 7?      | 2=7 3=7     | 1      | 2      | and so may one of three
          4     | 7?      | 1=7:12 2=7:124 | 4   | 1      | a keeper may have handed over to a newcomer
          3     | 8?      | 2=7:23 3=7:23  | 1   | 2      | a later era may be that of a node outside the view
          3     | 8?      | 1=8:1 2=7:23   |     | 1      | until a copy of that era is here
          3     | 8?      | 1=- 2=7:23 3=7:23 |  | 2      | or every node is
          3     | 0?      | 1=7:12 2=7:12  |     | 1      | files of release 0.3.0, whose whole view is back
          3     | 0?      | 1=- 2=-     |        | 1      | a new cluster
          3     | 0?      | 2=0:12 3=-  | 1      | 2      | its first keepers may have gone on
          2     | 0?      | 1=-         | 2      | 1      | needs a majority
          3     | 7?      | 1=- 2=-     | 3      | 1      | only the absent node has its file
        """)
    void coldStartIsCompleteWhenNoAbsentNodeCanKnowMore(int nodes, String keepers, String copies, String missed,
            int newest, String because) {
        var reports = new TreeMap<Integer, AttributeReport>();
        for (String copy : copies.split(" ")) {
            int node = copy.charAt(0) - '0';
            reports.put(node, started(copy(node, copy.substring(2))).report(keepers(keepers)));
        }
        var table = started(StoredAttributes.NONE);

        table.agree(1, reports, IntStream.rangeClosed(1, nodes).boxed().toList(),
                node -> reports.containsKey(node) ? 1 : 0, _ -> 0);

        assertThat(table.missed()).as(because).isEqualTo(ids(missed));
        assertThat(table.isComplete()).isEqualTo(missed == null);
        assertThat(table.toStore().values()).isEqualTo(reports.get(newest).stored().values());
        assertThat(table.write(STALE, 1)).as("a write before the record names the keepers").isFalse();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # managers | sources | stored | keepers | because
          123      | 123     | 123    | 8:123/2 | a majority of all nodes confirms
          12       | 12      | 12     | 8:12/1  | or else every manager
          123      | 123     | 13     | 8:13/1  | a slow disk is left out
          12       | 12      | 1      |         | but not by a minority
          123      | 2       | 13     |         | nor that of the only old keeper
        """)
    void keepersAreTheManagersThatHaveStoredTheValues(String managers, String sources, String stored, String keepers,
            String because) {
        assertThat(new Succession(8, ids(managers), ids(sources), 3).keepersAmong(ids(stored))).as(because)
                .isEqualTo(Optional.ofNullable(keepers).map(AttributeTableTest::keepers));
    }

    @Test
    void writesBeginWhenTheRecordNamesTheKeepersThatWereAskedFor() {
        var table = started(copy(1, "7:1"));
        agreeAlone(table, keepers("7:1/1"));
        assertThat(table.write(STALE, 1)).as("an era is not resumed after a restart").isFalse();

        agreeAlone(table, table.succession().orElseThrow().keepersAmong(List.of(1)).orElseThrow());

        assertThat(table.write(STALE, 1)).isTrue();
        assertThat(table.stamp().era()).isEqualTo(8);
    }

    @Test
    void handoverIsFoundBesideACopyOfTheRecordedEra() {
        var behind = started(copy(2, "6:12"));
        var recorded = keepers("7:12/1");
        behind.agree(1, new TreeMap<>(Map.of(2, behind.report(recorded), 3, started(copy(3, "-")).report(recorded))),
                List.of(1, 2, 3), _ -> 1, _ -> 0);
        var unknown = keepers("7?");
        var table = started(copy(1, "7:12"));

        table.agree(2, new TreeMap<>(Map.of(1, table.report(unknown), 2, started(behind.toOwnDisk()).report(unknown))),
                List.of(1, 2, 3), _ -> 1, _ -> 0);

        assertThat(table.missed()).containsExactly(3);
    }

    @Test
    void tableOfATakeoverWaitsAgainForAVictimThatMayHaveRun() {
        var table = started(copy(1, "7:1"));
        agreeAlone(table, keepers("7?"));
        assertThat(table.isComplete()).isTrue();

        agreeAlone(table, keepers("8:12/2"));

        assertThat(table.missed()).containsExactly(2);
    }

    @Test
    void waitingNodeReportsItsOwnCopyAndNotTheOneThatItShows() {
        var keepers = keepers("7:12/1");
        var blank = started(StoredAttributes.NONE);

        blank.agree(1, new TreeMap<>(Map.of(1, blank.report(keepers), 3, started(copy(3, "6")).report(keepers))),
                List.of(1, 2, 3), _ -> 1, _ -> 0);

        assertThat(blank.report(keepers).stored()).isEqualTo(StoredAttributes.NONE);
    }

    @Test
    void otherValuesGoWhenTheirNodeLeavesOrReboots() {
        var table = started(StoredAttributes.NONE);
        for (int node = 1; node <= 3; node++) {
            table.write(NodeAttribute.of(node, "score", false, Optional.of("5")), 1);
        }

        table.agree(2, new TreeMap<>(Map.of(1, table.report(Keepers.NONE))), List.of(1, 2, 3),
                node -> node % 3, _ -> 0);

        assertThat(table.all()).extracting(NodeAttribute::node).containsExactly(1);
    }

    private static void agreeAlone(AttributeTable table, Keepers recorded) {
        table.agree(1, new TreeMap<>(Map.of(1, table.report(recorded))), List.of(1, 2), node -> node % 2, _ -> 0);
    }

    /** ERA:NODES/NEEDED, or ERA? if they are unknown. */
    private static Keepers keepers(String text) {
        var parts = text.split("[:/?]");
        long era = Long.parseLong(parts[0]);
        return parts.length == 1 ? Keepers.unknown(era) : new Keepers(era, ids(parts[1]), Integer.parseInt(parts[2]));
    }

    /** ERA[.WRITES][:VIEW], by default with the view 123; a dash for no copy. Its one value names its node. */
    private static StoredAttributes copy(int node, String text) {
        if (text.equals("-")) {
            return StoredAttributes.NONE;
        }
        var parts = (text + ":123").split(":");
        var stamp = (parts[0] + ".0").split("[.]");
        return new StoredAttributes(new Stamp(Long.parseLong(stamp[0]), Long.parseLong(stamp[1])), ids(parts[1]),
                List.of(NodeAttribute.of(node, "copy", true, Optional.of("yes"))));
    }

    private static AttributeTable started(StoredAttributes stored) {
        var table = new AttributeTable(1);
        table.load(stored);
        return table;
    }

    private static List<Integer> ids(String digits) {
        return digits == null ? List.of() : digits.chars().mapToObj(digit -> digit - '0').toList();
    }
}
