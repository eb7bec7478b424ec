package org.quorate.rgmanager.core.attribute;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.rgmanager.ServiceName;

/** Which copy the managers go on with after forced starts, and when only an administrator can say. */
class RivalsTest {
    private static final ServiceName DB = new ServiceName("service:db");
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final long FORCED_ERA = ForcedStart.eraAfter(0);
    /** Two forced starts of which neither knows the other, and one that has chosen the first. */
    private static final ForcedStart A = start(FORCED_ERA, 100, 1);
    private static final ForcedStart B = start(FORCED_ERA, 200, 2);
    private static final ForcedStart C = new ForcedStart(2 * FORCED_ERA, 300, 1, true, List.of(2), List.of(),
            List.of(B.id()), new ForcedStart.Origin(FORCED_ERA, 0));

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # copies: forces/era/resumed, * if running | shown | sides | because
          A/F/0 -/90/50 -/7/0    | 1 |      | a force wins over any era that was reached before it
          -/90/50 A/F/0 -/7/0    | 2 |      | whichever node has it
          A/F/0 -/90/150 -/7/0   |   | 1 2  | but not over a copy that was used after it
          A/F/0 -/F+1/50 -/7/0   |   | 1 2  | or whose era shows that, whatever its clock said
          A/F/0 -/9/50* -/9/50*  |   | 1 23 | or that is in use now
          A/F/0* -/9/50 -/9/50   | 1 |      | a running cluster takes overruled nodes in
          A/F/0 B/F+5/0 -/7/0    |   | 1 2  | opposite forces are rivals, and the third copy is overruled by both
          AC/2F/0 B/F+5/250 -/7/0 | 1 |     | the choice of one side settles that
          AC/2F/0 B/F+5/350 -/7/0 |  | 1 2  | unless the other has gone on again
          AC/F/0 B/F+5/0 -/7/0   |   | 1 2  | or the choice has not reached its era
          A/7/0 -/9/50 -/7/0     |   | 1 2  | a force that has not reached its era does not win, and is not lost
          A/7/0* A/F/0 -/7/0     | 1 |      | and is no rival of itself
        """)
    void forcedStartWinsUnlessAnotherCopyHasGoneOn(String copies, Integer shown, String sides, String because) {
        var table = agreed(copies);

        assertThat(table.rivals().sides().stream().map(side -> side.nodes().stream().map(String::valueOf)
                .collect(Collectors.joining())).collect(Collectors.joining(" "))).as(because)
                .isEqualTo(sides == null ? "" : sides);
        assertThat(table.isComplete()).isEqualTo(sides == null);
        if (shown != null) {
            assertThat(table.value(0, "copy")).contains(shown.toString());
        }
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # copy of node 2 | its clock | rivals | because
          -/90/50 | 950  | false | its start at 50 was no later than the force at 100
          -/90/50 | 949  | true  | by a true clock, it has started after the force
          -/90/50 | 2000 | false | a fast clock makes no start seem earlier
          -/90/20 | 0    | false | the forced copy has had that start too
          -/6/10  | 0    | false | or is of a later era
        """)
    void slowClockDoesNotHideThatAnOverruledCopyHasGoneOn(String copy, long clock, boolean rivals, String because) {
        var table = agreed("A/F/0 " + copy, node -> node == 2 ? clock : 1000);

        assertThat(table.rivals().exist()).as(because).isEqualTo(rivals);
    }

    @Test
    void agentsOfARivalSeeTheValuesOfTheirOwnSide() {
        var table = agreed("A/F/0 B/F+5/0 -/7/0");

        assertThat(table.value(0, "copy")).contains("2");
        assertThat(table.forAgents()).extracting(NodeAttribute::value).containsExactly("1");
    }

    @Test
    void choiceTakesTheValuesOfItsSideAndOverrulesTheOther() {
        var table = agreed("A/F/0 B/F+5/0 -/7/0");

        var choice = table.force(1, 300, new TreeMap<>(Map.of(DB, NODES)), NODES).orElseThrow();

        assertThat(choice).isEqualTo(new ForcedStart(2 * FORCED_ERA, 300, 1, false, List.of(2), List.of(),
                List.of(B.id()), C.origin()));
        assertThat(ForcedStart.allIn(table.toOwnDisk().values())).containsExactly(A, choice);
        assertThat(table.value(0, "copy")).contains("1");
        assertThat(table.value(2, AttributeNames.overruled(DB), true)).isPresent();
        assertThat(table.succession().orElseThrow().era()).isEqualTo(choice.era());
    }

    @Test
    void formatOneOpens() {
        var stored = NodeAttribute.of(0, "#force-2000000000-300-1", true,
                Optional.of("1:true:2::1000000000-200-2:1000000000:0"));

        assertThat(ForcedStart.allIn(List.of(stored))).containsExactly(C);
        assertThat(C.attribute()).isEqualTo(stored);
    }

    private static ForcedStart start(long era, long wallSeconds, int node) {
        return new ForcedStart(era, wallSeconds, node, true, List.of(3 - node, 3), List.of(), List.of(),
                new ForcedStart.Origin(7, 20));
    }

    /** The table of node 1 after all three have reported. */
    private static AttributeTable agreed(String copies) {
        return agreed(copies, _ -> 1000);
    }

    private static AttributeTable agreed(String copies, IntToLongFunction clocks) {
        var reports = new TreeMap<Integer, AttributeReport>();
        for (String copy : copies.split(" ")) {
            reports.put(reports.size() + 1, report(reports.size() + 1, copy));
        }
        var table = new AttributeTable(1);
        table.agree(1, reports, NODES, _ -> 1, clocks);
        return table;
    }

    private static AttributeReport report(int node, String text) {
        var fields = text.split("[/*]");
        var values = new ArrayList<>(List.of(NodeAttribute.of(0, "copy", true, Optional.of(Integer.toString(node))),
                NodeAttribute.of(0, AttributeNames.RESUMED, true, Optional.of(fields[2]))));
        Map.of("A", A, "B", B, "C", C).forEach((name, start) -> {
            if (fields[0].contains(name)) {
                values.add(start.attribute());
            }
        });
        var terms = (fields[1].replace("2F", "" + 2 * FORCED_ERA).replace("F", "" + FORCED_ERA) + "+0").split("[+]");
        var copy = new StoredAttributes(new Stamp(Long.parseLong(terms[0]) + Long.parseLong(terms[1]), 0), NODES,
                values);
        boolean running = text.endsWith("*");
        return new AttributeReport(true, running, copy, Stamp.NONE, List.of(), List.of(Keepers.unknown(0)), running, 0,
                List.of());
    }
}
