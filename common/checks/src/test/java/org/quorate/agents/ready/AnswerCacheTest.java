package org.quorate.agents.ready;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.time.Moment;

class AnswerCacheTest {
    private static final Duration COST = Duration.ofMillis(20);
    private static final Answer LACK = new Answer(List.of("lacks x"), "");

    private final AnswerCache cache = new AnswerCache(Moment.START);

    private List<Question> answered(int count, Answer answer) {
        var questions = IntStream.range(0, count)
                .mapToObj(at -> new Question(Path.of("/a"), Question.Form.READY, Map.of("n", "" + at))).toList();
        assertThat(poll(questions, answer, Duration.ZERO)).isEqualTo(questions);
        return questions;
    }

    private List<Question> poll(List<Question> questions, Answer answer, Duration at) {
        var now = Moment.START.plus(at);
        var due = cache.due(questions, now);
        due.forEach(one -> cache.store(one, answer, now, now.plus(COST)));
        return due;
    }

    @ParameterizedTest(name = "{0} resources, ready: {1}")
    @CsvSource({"3, true, 150", "1000, true, 150", "1000, false, 1100"})
    void pollingCostsAFixedShareOfTheTimeAndTakesTurns(int count, boolean ready, int runs) {
        var answer = ready ? Answer.READY : LACK;
        var questions = answered(count, answer);
        var asked = new ArrayList<Question>();
        for (int second = 0; second <= 1000; second += 5) {
            asked.addAll(poll(questions, answer, Duration.ofSeconds(second + 1)));
        }
        assertThat(asked).hasSize(runs);
        assertThat(Set.copyOf(asked)).hasSize(Math.min(count, runs));
    }

    @Test
    void renewsOldAnswersWhateverItCosts() {
        assertThat(poll(answered(1000, Answer.READY), Answer.READY, AnswerCache.OLDEST.plusSeconds(1))).hasSize(1000);
    }

    @Test
    void aNewFindingHurriesTheAgentsOtherResources() {
        var questions = answered(1000, Answer.READY);
        var first = poll(questions, LACK, Duration.ofSeconds(1));
        assertThat(poll(questions, LACK, Duration.ofSeconds(1))).hasSize(100).doesNotContainAnyElementsOf(first);
    }
}
