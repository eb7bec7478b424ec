package org.quorate.rgmanager.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputExcerptTest {
    private static List<String> logged(String said) throws IOException {
        var lines = new ArrayList<String>();
        try (var excerpt = new OutputExcerpt(lines::add)) {
            excerpt.write(said.getBytes(StandardCharsets.UTF_8));
        }
        return lines;
    }

    @Test
    void logsOutputLineByLine() throws IOException {
        assertThat(logged("")).isEmpty();
        assertThat(logged("one\r\n\ntwo")).containsExactly("one", "", "two");
        assertThat(logged("\0 is no\ttext\n\033[1mbold")).containsExactly("? is no\ttext", "bold");
    }

    @Test
    void truncatesAnEndlessLine() throws IOException {
        assertThat(logged("x".repeat(3 * OutputExcerpt.MOST)))
                .containsExactly("x".repeat(OutputExcerpt.MOST) + " ... (the rest is not logged)");
    }

    @Test
    void linesWithoutAnEndAreCut() throws IOException {
        var lines = logged("y\n".repeat(3 * OutputExcerpt.MOST));
        assertThat(lines).hasSize(OutputExcerpt.MOST / 2).endsWith("y ... (the rest is not logged)");
        assertThat(lines.subList(0, lines.size() - 1)).containsOnly("y");
    }
}
