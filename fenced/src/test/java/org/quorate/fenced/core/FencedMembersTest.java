package org.quorate.fenced.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.fenced.core.state.FenceEffect;

/** The manual fencing of a member covers its failure only if nothing casts doubt on it. */
class FencedMembersTest {
    private static final String FAILURE = "epoch 2 quorate members=1,2 fence=1,2 failed=3 victims=3@2";
    private static final String BEGINNING = """
            given methods=1:1,2:1,3:1,4:1 token=1000 post_join_delay=0
            0ms  epoch 1 quorate members=1,2,3 fence=1,2,3 joined=1,2,3
            0ms  2 says present
            0ms  3 says present
            100ms  begin 1 node3
            """;
    private static final String ENDS_FIRST = BEGINNING + """
            200ms  over 1 ok
            300ms  time
            2199ms  %s
            2300ms  all present
            """.formatted(FAILURE);
    private static final String FAILS_FIRST = BEGINNING + """
            1200ms  %s
            1300ms  time
            1400ms  all present
            9000ms  over 1 ok
            """.formatted(FAILURE);

    static Stream<Arguments> doubts() {
        var inEitherOrder = Stream.of(ENDS_FIRST, FAILS_FIRST).flatMap(events -> Stream.of(
                Arguments.of("the agents failed", events, "over 1 ok", "over 1 failed"),
                Arguments.of("it is outside the fence domain, and cannot answer", events, "fence=1,2,3 joined=1,2,3",
                        "fence=1,2 joined=1,2,3"),
                Arguments.of("an epoch was missed", events, FAILURE, FAILURE.replace("epoch 2", "epoch 3")
                        .replace("@2", "@3")),
                Arguments.of("a joiner may know of a later start", events, "members=1,2 fence=1,2 failed",
                        "members=1,2,4 fence=1,2 joined=4 failed"),
                Arguments.of("the victim's record has a later failure", events, "victims=3@2", "victims=3@5")));
        return Stream.concat(inEitherOrder, Stream.of(
                Arguments.of("the member answered afterwards", ENDS_FIRST, "300ms  time", "300ms  3 says present"),
                Arguments.of("it failed two token timeouts later", ENDS_FIRST, "2199ms", "2200ms"),
                Arguments.of("it was a member of a later epoch", ENDS_FIRST, "time\n2199ms  " + FAILURE,
                        "epoch 2 quorate members=1,2,3 fence=1,2,3\n"
                                + "2199ms  epoch 3 quorate members=1,2 fence=1,2 failed=3 victims=3@3"),
                Arguments.of("it came back and failed again", FAILS_FIRST, "1300ms  time",
                        "1300ms  epoch 3 quorate members=1,2,3 fence=1,2,3 joined=3\n"
                                + "1350ms  epoch 4 quorate members=1,2 fence=1,2 failed=3 victims=3@4")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("doubts")
    void coversNoFailureInDoubt(String doubt, String events, String usual, String instead) {
        assertThat(coversLastFailure(events)).isTrue();
        assertThat(coversLastFailure(events.replace(usual, instead))).as(doubt).isFalse();
    }

    private static boolean coversLastFailure(String events) {
        long failedAt = events.charAt(events.lastIndexOf('@') + 1) - '0';
        var effects = new ArrayList<FenceEffect>();
        new Scenario(events.lines().toList(), effects::add).playUnchecked();
        return effects.stream().anyMatch(effect ->
                effect instanceof FenceEffect.ReportFenced report && report.through() >= failedAt);
    }
}
