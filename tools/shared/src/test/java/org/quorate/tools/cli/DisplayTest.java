package org.quorate.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.wording.Prose;

class DisplayTest {
    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # stty | variable | value | columns    | colour | because
               | LANG     | C     | 2147483647 | false  | a pipe is not wrapped
               | COLUMNS  | 60    | 60         | false  | unless COLUMNS asks for that
        30 132 | LANG     | C     | 132        | true   | a terminal has its width
        30 132 | COLUMNS  | 60    | 60         | true   | COLUMNS comes first
        30 132 | COLUMNS  | -1    | 132        | true   | but not if it is no width
        0 0    | LANG     | C     | 80         | true   | a serial console does not tell
        ''     | LANG     | C     | 80         | true   | stty may be missing
        30 3   | NO_COLOR | 1     | 20         | false  | some words must fit
        30 132 | TERM     | dumb  | 132        | false  | it would print the escape sequences
        """)
    void takesItsWidthAndColourFromTheEnvironment(String size, String variable, String value, int columns,
            boolean colour, String because) {
        assertThat(Display.of(Optional.ofNullable(size), Map.of(variable, value))).as(because)
                .isEqualTo(new Display(columns, colour));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Run `quorate service stop {0}`. Wait. | a    | Run/quorate service stop a./Wait.     | a command stays whole
        Run `ls {0}`.                         | a'`b | Run ls 'a'\\''`b'.                    | a name is quoted in it
        Run `ls {0}`.                         | -f   | Run ls service:-f.                    | a name is no option
        It says: {0}                          | see quorate service why a, now \
            | It says: see/quorate service why a,/now                                        | a daemon's command too
        {0}                                   | 一二三四五六七八九十，甲乙 | 一二三四五六七八九/十，甲乙 | no line begins with a comma
        """)
    void wrapsAtTwentyColumns(String pattern, String name, String lines, String because) {
        assertThat(new Display(20, false).wrapped(0, 0, Prose.of(pattern, name))).as(because)
                .containsExactly(lines.split("/"));
    }

    @ParameterizedTest
    @CsvSource({"web, 3", "订单, 4", "ｄｂ, 4", "데이터, 6", "e\u0301, 1", "🙂, 2"})
    void measuresColumnsNotCharacters(String text, int columns) {
        assertThat(DisplayWidth.of(text)).isEqualTo(columns);
    }

    @Test
    void aControlCharacterInATableTakesTheColumnOfItsBlank() {
        assertThat(Table.lines(List.of(List.of("a\t\033\nb", "c"), List.of("d", "e"))))
                .containsExactly("a   b  c", "d      e");
    }
}
