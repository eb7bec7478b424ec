package org.quorate.systemtest.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A case of a comparison: one paragraph of a resource, with a line for each component.
 *
 * @param reported a part of the line that reports the break, or {@code -} if nothing breaks
 */
record Change(String name, String before, String after, String reported) {
    static List<Change> readAll(String resource) throws IOException {
        try (var in = Change.class.getResourceAsStream(resource)) {
            return Stream.of(new String(in.readAllBytes(), UTF_8).split("\n\n")).filter(one -> !one.startsWith("#"))
                    .map(one -> one.strip().split("\n +"))
                    .map(lines -> new Change(lines[0], lines[1], lines[2], lines[3])).toList();
        }
    }

    void assertReportedIn(List<String> breaks) {
        if (reported.equals("-")) {
            assertThat(breaks).isEmpty();
        } else {
            assertThat(breaks).anyMatch(line -> line.contains(reported), reported);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
