package org.quorate.rgmanager.core.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.TypedDecision;

class DecisionHistoryTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final ServiceName A = ServiceName.parse("a");
    private static final ServiceName B = ServiceName.parse("b");

    private static TypedDecision decision(long number, int node) {
        return new TypedDecision(number, 1000 + number, node, "start on n" + node, "cause " + number, 0,
                DecisionKind.START);
    }

    private static List<TypedDecision> decisions(long many) {
        return LongStream.rangeClosed(1, many).mapToObj(n -> decision(n, 1)).toList();
    }

    @Test
    void theLastTenAreKeptTheNewestLast() {
        var history = new DecisionHistory();
        decisions(25).forEach(d -> history.add(A, List.of(d)));
        assertThat(history.of(A)).isEqualTo(decisions(25).subList(15, 25));
        assertThat(history.number(A)).isEqualTo(25);
        assertThat(history.of(B)).isEmpty();
    }

    @Test
    void mergeIgnoresOrderAndDuplicates() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 300; seed++) {
            var random = new Random(seed);
            var all = new ArrayList<TypedDecision>();
            for (int i = random.nextInt(40); i >= 0; i--) {
                all.add(decision(1 + random.nextInt(30), 1 + random.nextInt(3)));
            }
            var inOrder = new DecisionHistory();
            all.stream().sorted().forEach(d -> inOrder.add(A, List.of(d)));
            var heard = new DecisionHistory();
            Collections.shuffle(all, random);
            all.forEach(d -> {
                heard.add(A, List.of(d));
                assertThat(heard.of(A)).hasSizeLessThanOrEqualTo(DecisionHistory.KEPT).isSorted();
            });
            heard.add(A, all);
            assertThat(heard.of(A)).as("seed " + seed).isEqualTo(inOrder.of(A));
            assertThat(heard.number(A)).isEqualTo(inOrder.number(A));
        }
    }

    @Test
    void continuesTheNumberingOfOtherMembers() {
        var history = new DecisionHistory();
        history.reached(A, 7);
        assertThat(history.number(A)).isEqualTo(7);
        history.add(A, List.of(decision(8, 2)));
        assertThat(history.numbers()).containsExactly(new GroupMessage.Decided(A, 8, List.of()));
    }

    @Test
    void theSameAgainIsRecognised() {
        var history = new DecisionHistory();
        assertThat(history.isLast(A, "start on n1", "cause 1")).isFalse();
        history.add(A, decisions(1));
        assertThat(history.isLast(A, "start on n1", "cause 1")).isTrue();
        assertThat(history.isLast(A, "start on n1", "cause 2")).isFalse();
        history.add(A, List.of(decision(2, 2)));
        assertThat(history.isLast(A, "start on n1", "cause 1")).isFalse();
    }

    @Test
    void servicesThatAreGoneAreForgotten() {
        var history = new DecisionHistory();
        history.add(A, decisions(3));
        history.add(B, decisions(3));
        history.keep(List.of(B));
        assertThat(history.of(A)).isEmpty();
        assertThat(history.number(A)).isZero();
        assertThat(history.of(B)).hasSize(3);
    }
}
