package org.quorate.systemtest.gfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordsTest {
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # lines                                           | violation   | because
        node1.1 begins,node1.1 7,node2.1 begins,node2.1 1 |             | a record need not be acknowledged
        node2.1 begins,node1.1 begins,node1.1 7           |             | a holder may be killed
        node2.1 begins,node2.1 7                          | has lost    | the record is another writer's
        node1.1 begins,node2.1 begins,node1.1 7           | two holders | the second began before the first was done
        node1.1 begins,node1.1 7,nodnode2.1 begins        | damaged     | one write has overwritten another
        """)
    void judgesACommonFile(String lines, String violation, String because) {
        var found = new Records("fcntl", List.of(lines.split(",")))
                .violations(List.of(Acknowledgement.parse("1000 fcntl node1.1 7")));

        assertThat(found).as(because).hasSize(violation == null ? 0 : 1).allMatch(one -> one.contains(violation));
    }
}
