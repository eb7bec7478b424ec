package org.quorate.cman;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Takeover.Kind;
import org.quorate.time.Moment;

class OtherKeyWaitTest {
    private static final List<String> PEER = List.of("192.0.2.1");

    private final OtherKeyWait wait = new OtherKeyWait();

    @ParameterizedTest
    @EnumSource(Kind.class)
    void holdsOnlyATakeoverThatWaitsAnyway(Kind kind) {
        assertThat(wait.holds(7, epoch(kind), PEER, at(0))).isEqualTo(kind == Kind.WAITING);
    }

    @Test
    void endsAMinuteAfterTheLastMismatch() {
        var epoch = epoch(Kind.WAITING);
        assertThat(wait.holds(7, epoch, List.of(), at(0))).isFalse();
        assertThat(wait.holds(7, epoch, PEER, at(10))).isTrue();
        assertThat(wait.holds(7, epoch, PEER, at(9000))).isTrue();
        assertThat(wait.holds(6, epoch, PEER, at(9000))).as("the core drops a claim of a past epoch").isFalse();
        assertThat(wait.holds(7, epoch, List.of(), at(9059))).isTrue();
        assertThat(wait.holds(7, epoch, List.of(), at(9060))).isFalse();
    }

    private static Moment at(int seconds) {
        return new Moment(0).plus(Duration.ofSeconds(seconds));
    }

    private static Epoch epoch(Kind kind) {
        return new Epoch(7, null, false, 1, 1, null, null, null, null, new Takeover(kind, false, null));
    }
}
