package org.quorate.config.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DependencyCyclesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # each word is a service, then what it depends on | the cycle
          ab bc                                           | ''
          abc bd cd d                                     | ''
          aa                                              | a
          ab bc cb                                        | bc
          a bac ca cd db                                  | bcd
        """)
    void findsTheFirstCycle(String words, String cycle) {
        var dependencies = new LinkedHashMap<String, List<String>>();
        for (String word : words.split(" ")) {
            dependencies.put(word.substring(0, 1), List.of(word.split("")).subList(1, word.length()));
        }

        assertThat(String.join("", DependencyCycles.first(dependencies).orElse(List.of()))).isEqualTo(cycle);
    }

    @Test
    void followsALongChain() {
        var dependencies = new LinkedHashMap<String, List<String>>();
        for (int link = 0; link < 50_000; link++) {
            dependencies.put("s" + link, List.of("s" + (link + 1) % 50_000));
        }

        assertThat(DependencyCycles.first(dependencies).orElseThrow()).hasSize(50_000);
    }
}
