package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a member may be silent, with a token timeout of 1000 ms that is looked at each 50 ms. */
class SilenceTest {
    private final long began = System.nanoTime();
    private final Heartbeats.Silence silence = new Heartbeats.Silence(began);

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        1000 |   90 | false | the other member is heard
        1000 |  930 | true  | the other member fell silent one beat later
        1070 | 1000 | false | both have been silent for the token timeout
        1500 |  600 | false | the wait ends after half a token timeout
        """)
    void membersThatFallSilentTogetherFailTogether(long one, long other, boolean waits, String because) {
        var silences = Stream.of(one, other).map(lasted -> {
            var each = new Heartbeats.Silence(0);
            each.look(lasted, lasted);
            return each;
        }).toList();
        assertThat(Heartbeats.waitsForMore(silences, 1000)).as(because).isEqualTo(waits);
    }

    @Test
    void lastsAsLongAsTheToken() {
        for (int millis = 50; millis < 1000; millis += 50) {
            assertThat(lasts(millis)).as("%s ms", millis).isFalse();
        }
        assertThat(lasts(1000)).isTrue();
    }

    @Test
    void doesNotCountTheTimeInWhichThisNodeItselfDidNotRun() {
        assertThat(lasts(50)).isFalse();
        assertThat(lasts(60_000)).as("after a pause of a minute").isFalse();
        assertThat(lasts(60_050)).isFalse();
    }

    @Test
    void smallMessagesDoNotReplaceLargeHeartbeats() {
        assertThat(silence.counts(false, true)).as("no large beat has come yet").isTrue();
        assertThat(silence.counts(true, true)).isTrue();
        assertThat(silence.counts(false, false)).isFalse();
        assertThat(silence.counts(true, false)).isTrue();
    }

    @Test
    void reportsSilenceOnce() {
        look(50);
        assertThat(begins()).isFalse();
        look(100);
        assertThat(begins()).isTrue();
        look(150);
        assertThat(begins()).isFalse();
        silence.broken(began + TimeUnit.MILLISECONDS.toNanos(160));
        look(200);
        assertThat(begins()).isFalse();
        look(300);
        assertThat(begins()).as("another silence").isTrue();
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # members | beat, ms | probes | because
        3         | 1000     | true   | three members with the default token timeout
        16        | 1000     | true   | the largest cluster that beats ten times
        17        | 2000     | false  | a large cluster
        2         | 1000     | true   | a pair
        3         | 200      | false  | the member would be quiet before the probe ends
        """)
    void probesLateMembers(int members, long beatMillis, boolean probes, String because) {
        assertThat(Heartbeats.probesLateMembers(members, TimeUnit.MILLISECONDS.toNanos(beatMillis))).as(because)
                .isEqualTo(probes);
    }

    @Test
    void aLateMemberIsQuietOnlyWhileUnreachable() {
        look(100);
        assertThat(becomesLate()).isEmpty();
        look(150);
        var markUnreachable = becomesLate().orElseThrow();
        assertThat(becomesLate()).as("one probe in a silence").isEmpty();
        assertThat(silence.isQuiet()).isFalse();

        assertThat(markUnreachable.getAsBoolean()).isTrue();
        assertThat(silence.isQuiet()).isTrue();
        assertThat(begins()).as("the usual report still follows").isTrue();
        silence.broken(began + TimeUnit.MILLISECONDS.toNanos(160));
        assertThat(silence.isQuiet()).isFalse();
    }

    @Test
    void aProbeSaysNothingOfALaterSilence() {
        look(100);
        look(150);
        var markUnreachable = becomesLate().orElseThrow();
        silence.broken(began + TimeUnit.MILLISECONDS.toNanos(160));
        look(250);
        look(300);
        assertThat(becomesLate()).isPresent();

        assertThat(markUnreachable.getAsBoolean()).isFalse();
        assertThat(silence.isQuiet()).isFalse();
    }

    private Optional<BooleanSupplier> becomesLate() {
        return silence.becomesLate(TimeUnit.MILLISECONDS.toNanos(110));
    }

    private boolean begins() {
        return silence.begins(TimeUnit.MILLISECONDS.toNanos(100));
    }

    private void look(long millis) {
        silence.look(began + TimeUnit.MILLISECONDS.toNanos(millis), TimeUnit.MILLISECONDS.toNanos(100));
    }

    private boolean lasts(long millis) {
        look(millis);
        return silence.lasts(TimeUnit.MILLISECONDS.toNanos(1000));
    }
}
