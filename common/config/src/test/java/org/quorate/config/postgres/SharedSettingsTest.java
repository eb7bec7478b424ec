package org.quorate.config.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedSettingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a=1; B = 2;;  | b | 64MB     | a=1; b=64MB
        a=1; b 2      | A | ``       | b 2
        a='x;y'       | b | it's; so | a='x;y'; b='it''s; so'
        ``            | a | '*'      | a='*'
        """)
    void oneSettingChanges(String before, String name, String value, String after) {
        assertThat(SharedSettings.attribute(SharedSettings.parse(before, "").with(name, value).settings()))
                .isEqualTo(after);
    }

    @Test
    void anyValueStaysOneSetting() {
        var random = new Random(Long.getLong("quorate.first", 1));
        for (int round = 0; round < 2000; round++) {
            String value = random.ints(1 + random.nextInt(8), 0, 9).mapToObj(at -> "';\\\"\n #=a".substring(at, at + 1))
                    .collect(Collectors.joining());
            var shared = SharedSettings.NONE.with("a", value).with("b", "1");

            assertThat(SharedSettings.parse(SharedSettings.attribute(shared.settings()), "")).isEqualTo(shared);
            assertThat(shared.settings()).noneMatch(line -> line.contains("\n"));
        }
    }
}
