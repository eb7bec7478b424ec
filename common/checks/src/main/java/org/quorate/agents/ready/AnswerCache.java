package org.quorate.agents.ready;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.time.Moment;

/**
 * The latest answers, and the choice of those to renew. However often it is asked, renewals take a fixed share of the
 * time: a few resources are tested at nearly every query, and many in turn. It does no I/O, and is not thread-safe.
 */
final class AnswerCache {
    /** An older answer is renewed whatever that costs. */
    static final Duration OLDEST = Duration.ofHours(6);

    /** The most that a budget saves up. */
    private static final Duration BURST = Duration.ofSeconds(2);
    /** An agent that takes longer waits for something, which costs nothing. */
    private static final Duration DEAREST = Duration.ofMillis(500);

    private final Map<Question, Entry> entries = new HashMap<>();
    private final Budget routine;
    /** For doubtful answers, so that a repair is seen soon. */
    private final Budget urgent;

    /** A doubtful answer is a finding, no result, or one that the same agent has withdrawn for another resource. */
    private record Entry(Answer answer, Moment at, long costNanos, boolean doubtful) {}

    /** One part in so many of the time that passes. */
    private static final class Budget {
        private final int parts;
        private long leftNanos = BURST.toNanos();
        private Moment filled;

        Budget(int parts, Moment now) {
            this.parts = parts;
            filled = now;
        }

        boolean spend(long nanos, Moment now) {
            leftNanos = Math.min(BURST.toNanos(), leftNanos + filled.until(now).toNanos() / parts);
            filled = now;
            if (leftNanos <= 0) {
                return false;
            }
            leftNanos -= nanos;
            return true;
        }
    }

    AnswerCache(Moment now) {
        routine = new Budget(1000, now);
        urgent = new Budget(50, now);
    }

    Optional<Answer> answer(Question question) {
        return Optional.ofNullable(entries.get(question)).map(Entry::answer);
    }

    void forget(Predicate<Question> which) {
        entries.keySet().removeIf(which);
    }

    /** Those to ask now, which are charged for: all without an answer, then the oldest that the budgets allow. */
    List<Question> due(List<Question> questions, Moment now) {
        var due = new ArrayList<>(questions.stream().filter(one -> !entries.containsKey(one)).toList());
        var answered = questions.stream().filter(entries::containsKey).map(one -> Map.entry(one, entries.get(one)))
                .sorted(Comparator.comparing(one -> one.getValue().at())).toList();
        for (var one : answered) {
            var entry = one.getValue();
            if (entry.at().plus(OLDEST).isBefore(now)
                    || (entry.doubtful() ? urgent : routine).spend(entry.costNanos(), now)) {
                due.add(one.getKey());
            }
        }
        return due;
    }

    void store(Question question, Answer answer, Moment began, Moment now) {
        boolean ready = answer.equals(Answer.READY);
        var before = entries.put(question,
                new Entry(answer, now, Math.min(began.until(now).toNanos(), DEAREST.toNanos()), !ready));
        if (!ready && before != null && !before.doubtful()) {
            // A link that is down, or a program that is gone, concerns the agent's other resources too.
            entries.replaceAll((other, entry) -> other.agent().equals(question.agent())
                    ? new Entry(entry.answer(), entry.at(), entry.costNanos(), true) : entry);
        }
    }
}
