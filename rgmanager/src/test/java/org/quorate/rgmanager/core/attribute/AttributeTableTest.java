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

/** The merge of tables at the start of an epoch, and when it may be trusted. */
class AttributeTableTest {
    private static final NodeAttribute STALE = NodeAttribute.of(2, "stale", true, Optional.of("yes"));

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | last view | back | missed | because
          2     | 12        | 1    | 2      | either of two may have gone on alone
          2     | 1         | 1    |        | it went on alone
          3     | 123       | 23   |        | most of the last view
          3     | 12        | 23   |        | a majority of all, of which one was there to the end
          3     | 1         | 23   | 1      | both had left in order
          5     | 123       | 1    | 23     | a minority of either
          2     | 13        | 1    |        | the other one was removed
          2     |           | 1    | 2      | nothing is stored, and the other may have something
          3     |           | 12   |        | a new cluster
        """)
    void coldStartIsCompleteWhenNoAbsentNodeCanKnowMore(int nodes, String view, String back, String missed,
            String because) {
        var stored = new StoredAttributes(new Stamp(7, 0), ids(view), List.of());
        var reports = new TreeMap<Integer, AttributeReport>();
        ids(back).forEach(node -> reports.put(node, started(stored).report()));
        var table = started(stored);

        table.agree(1, reports, IntStream.rangeClosed(1, nodes).boxed().toList(), _ -> 1);

        assertThat(table.missed()).as(because).isEqualTo(ids(missed));
        assertThat(table.isComplete()).isEqualTo(missed == null);
        assertThat(table.write(STALE, 1)).isEqualTo(missed == null);
    }

    @Test
    void staleNodeThatWaitsAloneDoesNotComeToLookNewer() {
        var stale = started(new StoredAttributes(new Stamp(7, 0), List.of(1, 2), List.of()));
        for (int epoch = 1; epoch < 10; epoch++) {
            stale.agree(epoch, new TreeMap<>(Map.of(2, stale.report())), List.of(1, 2), _ -> 1);
        }
        var newer = started(new StoredAttributes(new Stamp(8, 1), List.of(1), List.of(STALE)));

        stale.agree(10, new TreeMap<>(Map.of(1, newer.report(), 2, stale.report())), List.of(1, 2), _ -> 1);

        assertThat(stale.value(2, "stale")).contains("yes");
    }

    @Test
    void otherValuesGoWhenTheirNodeLeavesOrReboots() {
        var table = started(StoredAttributes.NONE);
        for (int node = 1; node <= 3; node++) {
            table.write(NodeAttribute.of(node, "score", false, Optional.of("5")), 1);
        }

        table.agree(2, new TreeMap<>(Map.of(1, table.report())), List.of(1, 2, 3), node -> node % 3);

        assertThat(table.all()).extracting(NodeAttribute::node).containsExactly(1);
    }

    @Test
    void nothingIsSentWhileAManagerOfTheFormerReleaseTakesPart() {
        var table = started(StoredAttributes.NONE);

        table.agree(1, new TreeMap<>(Map.of(1, table.report(), 2, AttributeReport.NONE)), List.of(1, 2), _ -> 1);

        assertThat(table.isUnderstood()).isFalse();
    }

    private static AttributeTable started(StoredAttributes stored) {
        var table = new AttributeTable();
        table.load(stored);
        return table;
    }

    private static List<Integer> ids(String digits) {
        return digits == null ? List.of() : digits.chars().mapToObj(digit -> digit - '0').toList();
    }
}
