package org.quorate.agents.ready;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.time.Moment;

/** Asks questions in the background, a few at a time, and keeps the answers. Any thread may use it. */
final class QuestionQueue {
    private static final int MOST_WORKERS = 3;
    /** A query waits this long for the renewal of answers, and then takes the earlier ones. */
    private static final Duration RENEWAL = Duration.ofMillis(250);
    /** More new questions than this wait for a query, so that they do not slow the start of a large cluster. */
    static final int MOST_AHEAD = 50;

    private final QuestionProcesses processes;
    private final Optional<QuestionQueue> parent;
    private final AnswerCache cache = new AnswerCache(now());
    private final LinkedHashSet<Question> waiting = new LinkedHashSet<>();
    /** One for each worker. */
    private final List<Question> running = new ArrayList<>();
    /** Those of the latest plan. */
    private String mounts = "";

    /** Which questions of a plan are asked. */
    enum Choice { FIRST_NEW, DUE, ALL }

    QuestionQueue(QuestionProcesses processes) {
        this(processes, Optional.empty());
    }

    private QuestionQueue(QuestionProcesses processes, Optional<QuestionQueue> parent) {
        this.processes = processes;
        this.parent = parent;
    }

    /** A queue for questions that must not wait behind these. This one keeps their answers too. */
    QuestionQueue overtaking() {
        return new QuestionQueue(processes, Optional.of(this));
    }

    static Moment now() {
        return new Moment(System.nanoTime());
    }

    /** Begins to ask, and forgets what is not in this plan. */
    synchronized void submit(QuestionPlan plan, Choice choice) {
        var questions = new LinkedHashSet<>(plan.uses().stream().map(QuestionPlan.Use::question).toList());
        mounts = plan.mounts();
        waiting.retainAll(questions);
        cache.forget(one -> !questions.contains(one));
        var idle = questions.stream().filter(one -> !isPending(one));
        var chosen = switch (choice) {
            case FIRST_NEW -> idle.filter(this::isNew).limit(MOST_AHEAD).toList();
            case DUE -> cache.due(idle.toList(), now());
            case ALL -> List.copyOf(questions);
        };
        waiting.addAll(chosen);
        chosen.reversed().stream().filter(this::isNew).forEach(waiting::addFirst);
        startWorkers();
    }

    private boolean isPending(Question question) {
        return waiting.contains(question) || running.contains(question);
    }

    private boolean isNew(Question question) {
        return cache.answer(question).isEmpty();
    }

    private void startWorkers() {
        while (running.size() < MOST_WORKERS && !waiting.isEmpty()) {
            var question = waiting.removeFirst();
            String points = mounts;
            Thread.ofPlatform().daemon().name("ask-agent").start(() -> ask(question, points));
            running.add(question);
        }
    }

    private void ask(Question question, String points) {
        var began = now();
        var answer = Answer.none("its agent cannot be run");
        try {
            answer = processes.ask(question, points);
        } finally {
            finish(question, answer, began);
        }
    }

    private synchronized void keep(Question question, Answer answer, Moment began) {
        cache.store(question, answer, began, now());
        parent.ifPresent(other -> other.keep(question, answer, began));
    }

    private synchronized void finish(Question question, Answer answer, Moment began) {
        keep(question, answer, began);
        running.remove(question);
        notifyAll();
        startWorkers();
    }

    /** Waits a moment for renewals, and until the deadline for first answers. */
    synchronized void awaitAnswers(Moment deadline) throws InterruptedException {
        var soon = now().plus(RENEWAL);
        await(running::isEmpty, soon.isBefore(deadline) ? soon : deadline);
        await(() -> Stream.concat(running.stream(), waiting.stream()).noneMatch(this::isNew), deadline);
    }

    /** Waits for all renewals, and voids the earlier answers of those that are late. */
    synchronized void awaitFresh(Moment deadline) throws InterruptedException {
        await(running::isEmpty, deadline);
        cache.forget(this::isPending);
    }

    private void await(BooleanSupplier done, Moment deadline) throws InterruptedException {
        while (!done.getAsBoolean() && now().isBefore(deadline)) {
            TimeUnit.NANOSECONDS.timedWait(this, now().until(deadline).toNanos());
        }
    }

    synchronized Answer answer(Question question) {
        return cache.answer(question).orElse(Answer.none("its agent has not answered yet"));
    }
}
