package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortListTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1   | n1
        5   | n1, n2, n3, n4, n5
        6   | n1, n2, n3, n4 and 2 more (see cman_tool nodes)
        127 | n1, n2, n3, n4 and 123 more (see cman_tool nodes)
        """)
    void namesAtMostFiveNodes(int count, String text) {
        assertThat(ShortList.ofNodes(IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList())).isEqualTo(text);
    }
}
