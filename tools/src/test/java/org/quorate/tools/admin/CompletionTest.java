package org.quorate.tools.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        service move                    | SERVICE
        service move web                | NODE
        service move --timeout 5 -n web | NODE
        service move web --timeout      | TIME
        service move web node1          | ''
        node drain                      | NODE
        stop node1                      | NODE
        check --if-down                 | NODE
        agents                          | AGENT
        service                         | ''
        """)
    void knowsWhichKindOfNameComesNext(String words, String label) {
        assertThat(Completion.NextNames.nextLabel(List.of(words.split(" ")))).isEqualTo(label);
    }
}
