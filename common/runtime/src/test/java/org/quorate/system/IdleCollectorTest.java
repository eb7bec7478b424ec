package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleCollectorTest {
    private static final long MIB = 1 << 20;

    private long heap = 6 * MIB;

    /** The heap has 6 MiB at the start and 10 after each collection. A size with * is seen by that many checks. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            an idle daemon             | 6*50                 | ''
            growth within the start    | 9*50                 | ''
            work, then rest            | 7 9 14*4             | 14
            too short a rest           | 14*3 15*3 16*3       | ''
            one collection for a rest  | 14*4 10*50           | 14
            any growth after the first | 14*4 10*4 11*4       | 14 11
            the largest small heap     | 32*4                 | 32
            a large heap               | 33*50                | ''
            a large heap that shrinks  | 400*9 20*4           | 20
            """)
    void collectsASmallHeapThatHasGrownAndRests(String title, String sizes, String collections) {
        List<String> collectedAt = new ArrayList<>();
        var collector = new IdleCollector(() -> heap, () -> {
            collectedAt.add(Long.toString(heap / MIB));
            heap = 10 * MIB;
        });

        Stream.of(sizes.split(" ")).map(step -> (step + "*1").split("\\*")).forEach(step -> {
            for (int check = 0; check < Integer.parseInt(step[1]); check++) {
                heap = Long.parseLong(step[0]) * MIB;
                collector.check();
            }
        });

        assertThat(String.join(" ", collectedAt)).as(title).isEqualTo(collections);
    }
}
