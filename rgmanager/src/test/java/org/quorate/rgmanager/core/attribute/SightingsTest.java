package org.quorate.rgmanager.core.attribute;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Sighting;

class SightingsTest {
    @Test
    void readsFormatOne() {
        assertThat(Sightings.parse("#seen-start-2-service:a-b", "1 START_FAILED 17 4 service:a-b/fs:x%20y no link"))
                .contains(new Sighting(ServiceName.parse("a-b"), 2, Sighting.Kind.START_FAILED, "service:a-b/fs:x y",
                        17, 4, "no link"));
    }

    @Test
    void readsFormatTwo() {
        assertThat(Sightings.parse("#seen-probe-3-service:a",
                "2 NAMESAKE a/fs:x=uuid%3D1,a/ip:1= MISPLACED 17 4 a/fs:x m"))
                .contains(new Sighting(ServiceName.parse("a"), 3, Sighting.Kind.MISPLACED, "a/fs:x", 17, 4, "m",
                        Sighting.Credence.NAMESAKE, new TreeMap<>(Map.of("a/fs:x", "uuid=1", "a/ip:1", ""))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "2 PART 17 4 x y", "3 FULL  PART 17 4 x y", "1 NEWER 17 4 x y"})
    void ignoresOtherValues(String value) {
        assertThat(Sightings.parse("#seen-probe-2-service:a", value)).isEmpty();
    }

    @Test
    void keepsAnyText() {
        var random = new Random(1);
        String letters = "a205C3D,= -+%/:#\n\t数";
        Supplier<String> text = () -> random.ints(random.nextInt(9), 0, letters.length())
                .mapToObj(at -> letters.substring(at, at + 1)).collect(Collectors.joining());
        for (int round = 0; round < 500; round++) {
            var seen = new Sighting(new ServiceName("service:x" + text.get()), 1 + random.nextInt(999),
                    Sighting.Kind.values()[round % Sighting.Kind.values().length], text.get(),
                    random.nextLong(1L << 40), random.nextInt(Integer.MAX_VALUE), text.get(),
                    Sighting.Credence.values()[random.nextInt(Sighting.Credence.values().length)],
                    Stream.generate(text).limit(random.nextInt(3)).collect(
                            Collectors.toMap(path -> path, _ -> text.get(), (one, _) -> one, TreeMap::new)));
            var value = Sightings.attribute(seen);
            assertThat(Sightings.parse(value.name(), value.value())).contains(seen);
        }
    }
}
