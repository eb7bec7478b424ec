package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyMismatchesTest {
    private Duration now = Duration.ZERO;
    private final KeyMismatches mismatches = new KeyMismatches(() -> now.toNanos());

    @Test
    void forgetsAnAddressThatStopsSending() {
        mismatches.heard("192.0.2.1");
        mismatches.heard("192.0.2.2");
        now = Duration.ofSeconds(8);
        mismatches.heard("192.0.2.2");
        now = Duration.ofSeconds(11);
        assertThat(mismatches.recent()).containsExactly("192.0.2.2");
    }

    @Test
    void keepsABoundedNumber() {
        IntStream.range(0, 200).forEach(host -> mismatches.heard("192.0.2." + host));
        assertThat(mismatches.recent()).hasSize(16);
    }
}
