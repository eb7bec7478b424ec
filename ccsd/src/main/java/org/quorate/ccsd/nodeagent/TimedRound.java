package org.quorate.ccsd.nodeagent;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.quorate.wire.RefusedException;

/** Questions that run side by side, and share one time limit. */
public final class TimedRound {
    private final long deadline;

    /**
     * A question to one node.
     *
     * @param <T> its answer
     */
    public interface Question<T> {
        /** Asks, and waits for the answer. */
        T of(String node) throws IOException, RefusedException;
    }

    /** Begins the time. */
    public TimedRound(Duration limit) {
        deadline = System.nanoTime() + limit.toNanos();
    }

    /** Asks all these nodes at once. The answers are in their order; one that has failed or is late is empty. */
    public <T> SequencedMap<String, Optional<T>> ofEach(List<String> nodes, Question<T> question) {
        return ofEach(nodes, _ -> this, question);
    }

    /** The same where the nodes have different time limits. */
    public static <T> SequencedMap<String, Optional<T>> ofEach(List<String> nodes, Function<String, TimedRound> roundOf,
            Question<T> question) {
        var asked = new LinkedHashMap<String, Future<T>>();
        nodes.forEach(node -> asked.put(node, roundOf.apply(node).start(() -> question.of(node))));
        var answers = new LinkedHashMap<String, Optional<T>>();
        asked.forEach((node, answer) -> answers.put(node, roundOf.apply(node).result(answer)));
        asked.values().forEach(answer -> answer.cancel(true));
        return answers;
    }

    /** Asks a question on a thread of its own. */
    public <T> Future<T> start(Callable<T> question) {
        var task = new FutureTask<>(question);
        Thread.ofVirtual().name("question").start(task);
        return task;
    }

    /** Empty if it has failed or is late. */
    public <T> Optional<T> result(Future<T> answer) {
        try {
            return Optional.of(answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException unanswered) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
