package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonBreaksTest {
    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(delimiter = '|', textBlock = """
        {"a":1}           | {"b":0,"a":2}     | ''
        {"a":null}        | {"a":{}}          | ''
        [{"a":1}]         | []                | ''
        [{"a":1},{"b":1}] | [{"b":1},{"a":1}] | ''
        {"a":null}        | {}                | $.a was NULL and is MISSING
        {"a":1}           | {"a":"1"}         | $.a was NUMBER and is STRING
        {"a":[{"b":1}]}   | {"a":[{"c":1}]}   | $.a[].b was NUMBER and is MISSING
        {}                | ''                | $ was OBJECT and is MISSING
        """)
    void outputMayOnlyGrow(String before, String after, String breaks) throws Exception {
        assertThat(String.join("; ", JsonBreaks.between(before, after))).isEqualTo(breaks);
    }
}
