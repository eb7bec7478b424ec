package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The table itself, without a cluster. */
class TableTest {
    @Test
    void leavesOutTheCellsWithoutAFault() {
        assertThat(Cell.select("all")).hasSize(87);
    }

    @Test
    void selectsCellsRowsAndColumns() {
        assertThat(Cell.select("power:two, links")).map(Cell::toString)
                .containsExactly("links:two", "links:disk", "links:three", "links:arbiter", "links:watchdog",
                        "power:two");
        assertThat(Cell.select("disk")).hasSize(17).allMatch(cell -> cell.layout() == Layout.DISK);
        assertThatThrownBy(() -> Cell.select("links,link:two")).hasMessageContaining("'link:two'");
    }

    @Test
    void documentationStatesALimitForEachFault() throws IOException {
        var limits = TimeLimits.read();
        assertThat(Cell.select("all")).flatMap(cell -> cell.trouble().faults(cell.layout()))
                .allSatisfy(fault -> assertThat(limits.of(fault)).isLessThan(Cluster.PATIENCE));
    }
}
