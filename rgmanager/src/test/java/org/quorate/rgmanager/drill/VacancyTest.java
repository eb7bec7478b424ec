package org.quorate.rgmanager.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VacancyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # self | members         | visited | seconds
          a    | a b c           | c       | 2
          b    | a b c           | c       | 5
          b    | a b c           | a       | 2
          a    | a b c           | a       | 20
          a    | a               | a       | 2
          h    | a b c d e f g h | a       | 14
        """)
    void theVisitedNodeStartsADriverLast(String self, String members, String visited, int seconds) {
        assertThat(Vacancy.waitOf(self, List.of(members.split(" ")), visited)).hasSeconds(seconds);
    }
}
