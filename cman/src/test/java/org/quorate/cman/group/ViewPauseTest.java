package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ViewPauseTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"32, 10000, 0", "33, 10000, 5", "128, 10000, 480", "128, 1000, 50"})
    void growsWithTheViewAndStaysFarBelowTheToken(int members, long tokenMillis, long expectedMillis) {
        var millis = new AtomicLong();
        new ViewPause(Duration.ofMillis(tokenMillis), (delay, _) -> millis.set(delay.toMillis()))
                .viewInstalled(members);
        assertThat(millis).hasValue(expectedMillis);
    }

    @Test
    void keepsTheOrderAndIsNotExtendedByAnotherView() {
        var pause = new ViewPause(Duration.ofSeconds(10), (_, then) -> timers.add(then));
        pause.viewInstalled(128);
        pause.send(() -> sent.add("first"));
        pause.viewInstalled(127);
        pause.send(() -> sent.add("second"));
        assertThat(sent).isEmpty();
        assertThat(timers).hasSize(1);

        timers.getFirst().run();
        pause.send(() -> sent.add("third"));
        assertThat(sent).containsExactly("first", "second", "third");
    }
}
