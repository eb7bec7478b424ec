package org.quorate.conga.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # mine           | theirs            | choice | result
        <e a="2" b="1"/> | <e a="1" b="3"/>  | ''     | <e a="2" b="3"/>
        <e a="2" b="1"/> | <e a="2" c="3"/>  | ''     | <e a="2" c="3"/>
        <e a="2" b="1"/> | <e a="3" b="3"/>  | mine   | <e a="2" b="3"/>
        <e a="2" b="2"/> | <e b="1"/>        | theirs | <e b="2"/>
        """)
    void mergesAttributesOfOneLine(String mine, String theirs, String choice, String result) {
        assertThat(merge(mine, theirs).conflicts()).hasSize(choice.isEmpty() ? 0 : 1);
        assertThat(merge(mine, theirs).result(Map.of("cluster/e/@a", choice))).isEqualTo(config(2, result));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <e a="2" b="1"/> | <e a="3" b="1"/> | choose a value
        <e a="2" b="1"/> | ''               | line 2 was changed by both: the update to version 2 has removed e
        ''               | <e a="3" b="1"/> | line 2
        """)
    void neverDropsAChangeUnasked(String mine, String theirs, String why) {
        assertThatThrownBy(() -> merge(mine, theirs).result(Map.of())).hasMessageContaining(why);
    }

    private static Merge merge(String mine, String theirs) {
        return new Merge(config(1, "<e a=\"1\" b=\"1\"/>"), config(1, mine), config(2, theirs));
    }

    private static ConfigText config(int version, String line) {
        return new ConfigText("<cluster config_version='" + version + "'>\n" + line + "\n</cluster>");
    }
}
