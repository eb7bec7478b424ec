package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownOutputTest {
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # shown          | printed                      | same  | because
          a b/c          | a   b//c                     | true  | spacing is free
          in force.      | Version 2 is in force.       | false | a part of a line is no line
          .../b/...      | a b/b c                      | false | omitted lines do not shorten the next one
          a              | a/b                          | false | a last line is left out without a mark
          a/c            | a/b/c                        | false | a line between is left out without a mark
          .../b/.../d    | a/b/c/c/d                    | true  | the omissions are marked
          .../b/.../a    | a/b                          | false | the order counts
          ... b ...      | a b c d                      | true  | the omitted words are marked
          ... b          | ab                           | false | a part of a word is no word
          a ... c        | a/c                          | false | omitted words are within one line
          09:15:02 1.5 s | 23:00:59 2 min               | true  | times differ
          3 of 3 votes   | 2 of 3 votes                 | false | other numbers do not
          a.c            | abc                          | false | a page has no patterns
          done           | tool: still waiting: it/done | true  | a slow machine reports its waits
        """)
    void comparesWholeLines(String shown, String printed, boolean same, String because) {
        assertThat(new ShownOutput(List.of(shown.split("/"))).matches(printed.replace('/', '\n'))).as(because)
                .isEqualTo(same);
    }
}
