package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DependListTest {
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        ''                               | []
        service:db                       | [service:db]
        service:db   vm:queue            | [service:db, vm:queue]
        service:my db service:your db    | [service:my db, service:your db]
        service:db vm:a service:db       | [service:db, vm:a]
        service:myvm:1                   | [service:myvm:1]
        """)
    void splitsBeforeEachType(String value, String names) {
        assertThat(DependList.of(value)).hasToString(names);
    }
}
