package org.quorate.rgmanager.core.attribute;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.wire.internal.Sighting;

class SightingsTest {
    @Test
    void readsFormatOne() {
        assertThat(Sightings.parse("#seen-start-2-service:a-b", "1 START_FAILED 17 4 service:a-b/fs:x%20y no link"))
                .contains(new Sighting(ServiceName.parse("a-b"), 2, Sighting.Kind.START_FAILED, "service:a-b/fs:x y",
                        17, 4, "no link"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "2 PART 17 4 x y", "1 NEWER 17 4 x y"})
    void ignoresOtherValues(String value) {
        assertThat(Sightings.parse("#seen-probe-2-service:a", value)).isEmpty();
    }

    @Test
    void keepsAnyText() {
        var random = new Random(1);
        String letters = "a205 -+%/:#\n\t数";
        Supplier<String> text = () -> random.ints(random.nextInt(9), 0, letters.length())
                .mapToObj(at -> letters.substring(at, at + 1)).collect(Collectors.joining());
        for (int round = 0; round < 500; round++) {
            var seen = new Sighting(new ServiceName("service:x" + text.get()), 1 + random.nextInt(999),
                    Sighting.Kind.values()[round % Sighting.Kind.values().length], text.get(),
                    random.nextLong(1L << 40), random.nextInt(Integer.MAX_VALUE), text.get());
            var value = Sightings.attribute(seen);
            assertThat(Sightings.parse(value.name(), value.value())).contains(seen);
        }
    }
}
