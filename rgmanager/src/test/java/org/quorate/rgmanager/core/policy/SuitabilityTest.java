package org.quorate.rgmanager.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.wording.Wording;

class SuitabilityTest {
    @ParameterizedTest(name = "{0} nodes")
    @CsvSource(delimiter = '|', textBlock = """
          3   | n1 best (fits), n2 illegal (is away), n3 best (fits)
          128 | n1 and 126 more best (fits), n2 illegal (is away)
        """)
    void manyNodesWithOneVerdictAreCounted(int nodes, String words) {
        var all = IntStream.rangeClosed(1, nodes).mapToObj(node -> node == 2
                ? new Suitability(node, "n2", Presence.GONE, Score.ILLEGAL, true, "is away")
                : new Suitability(node, "n" + node, Presence.ONLINE, Score.BEST, true, "fits")).toList();

        assertThat(Wording.RHCS.text(Suitability.words(all))).isEqualTo(words);
        assertThat(Wording.QUORATE.text(Suitability.words(all))).contains("n2 ruled out (is away)");
    }
}
