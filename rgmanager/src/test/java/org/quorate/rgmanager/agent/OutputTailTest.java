package org.quorate.rgmanager.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputTailTest {
    private final OutputTail tail = new OutputTail();

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        a;b;c;d                      | b / c / d  | the last three lines are kept
        <err> [fs:data] wrong type   | wrong type | the log prefix is dropped
        busy; ;<info> done;<debug> x | busy       | progress lines are not causes
        """)
    void keepsTheCause(String lines, String text, String because) {
        List.of(lines.split(";")).forEach(tail::add);
        assertThat(tail.text()).as(because).isEqualTo(text);
    }

    @Test
    void cutsALongLine() {
        tail.add("x".repeat(5000));
        assertThat(tail.text()).isEqualTo("x".repeat(200) + "...");
    }
}
