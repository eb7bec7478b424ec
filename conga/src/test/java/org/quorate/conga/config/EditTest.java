package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.http.ApiException;

class EditTest {
    private static final ConfigText TEXT = new ConfigText("<c><a  x='1'/><!-- k --><b><i/></b></c>");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        set    | 0 | '<& | <c><a  x='&apos;&lt;&amp;'/><!-- k --><b><i/></b></c>
        set    | 0 | ``  | <c><a/><!-- k --><b><i/></b></c>
        remove | 1 | ``  | <c><a  x='1'/><!-- k --></c>
        up     | 1 | ``  | <c><b><i/></b><!-- k --><a  x='1'/></c>
        """)
    void changesOnlyItsElement(String op, int index, String value, String expected) {
        assertThat(new Edit(op, List.of(index), "", Map.of("x", value)).applyTo(TEXT).text()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"up, 0, a", "set, 2, a", "set, 0, a b", "add, 0, a>", "copy, 0, a"})
    void refusesWhatItCannotDo(String op, int index, String name) {
        assertThatThrownBy(() -> new Edit(op, List.of(index), name, Map.of(name, "1")).applyTo(TEXT))
                .isInstanceOf(ApiException.class);
    }
}
