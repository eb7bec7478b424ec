package org.quorate.agents.ready;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.agents.Inspection;
import org.quorate.api.ccs.NodeReadiness.Finding;
import org.quorate.config.xml.Element;
import org.quorate.system.Paths;
import org.quorate.time.Moment;
import org.quorate.wire.internal.Obstacle;

/**
 * Asks a node's resource agents whether it has what their starts need. It keeps the answers for one cluster.conf at a
 * time, so a draft needs an instance of its own. Any thread may ask.
 */
public final class AgentReadiness {
    /** For one call of an agent. */
    static final Duration AGENT_LIMIT = Duration.ofSeconds(10);

    private final Paths paths;
    private final String node;
    private final AgentTraits.Cache traits = new AgentTraits.Cache();
    private final QuestionQueue queue = new QuestionQueue(new QuestionProcesses(AGENT_LIMIT));
    /** Held by the thread that makes a plan, so a hung file system costs one thread. */
    private final Semaphore planning = new Semaphore(1, true);

    /**
     * What the agents have said.
     *
     * @param untested why some have given no result; else empty. It quotes no agent.
     */
    public record Report(Inspection found, String untested) {
        /** Not even the questions are known. */
        public static final Report LATE = new Report(Inspection.NONE, "its agents were not asked in time");
    }

    /** For the agents below these paths, and the services that this node may run. */
    public AgentReadiness(Paths paths, String node) {
        this.paths = paths;
        this.node = node;
    }

    /** Begins with the first new questions in the background, so that the next query need not wait for them. */
    public void prepare(Element cluster) {
        if (planning.tryAcquire()) {
            startPlan(cluster, QuestionQueue.Choice.FIRST_NEW);
        }
    }

    /** The latest answers, renewed as far as the budget allows. Questions that are late go on in the background. */
    public Report latest(Element cluster, Duration limit) throws InterruptedException {
        var deadline = QuestionQueue.now().plus(limit);
        var plan = plan(cluster, QuestionQueue.Choice.DUE, deadline);
        queue.awaitAnswers(deadline);
        return plan.map(this::report).orElse(Report.LATE);
    }

    /** Asks every question again, whatever that costs. Only root may cause this. */
    public Report afresh(Element cluster, Duration limit) throws InterruptedException {
        var deadline = QuestionQueue.now().plus(limit);
        traits.forgetFailures();
        var plan = plan(cluster, QuestionQueue.Choice.ALL, deadline);
        queue.awaitFresh(deadline);
        return plan.map(this::report).orElse(Report.LATE);
    }

    private Optional<QuestionPlan> plan(Element cluster, QuestionQueue.Choice choice, Moment deadline)
            throws InterruptedException {
        if (!planning.tryAcquire(QuestionQueue.now().until(deadline).toNanos(), TimeUnit.NANOSECONDS)) {
            return Optional.empty();
        }
        try {
            return Optional.of(startPlan(cluster, choice)
                    .get(QuestionQueue.now().until(deadline).toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException unplanned) {
            return Optional.empty();
        }
    }

    private Future<QuestionPlan> startPlan(Element cluster, QuestionQueue.Choice choice) {
        var task = new FutureTask<>(() -> {
            try {
                var plan = new QuestionPlanner(cluster, paths, traits).plan(node);
                queue.submit(plan, choice);
                return plan;
            } finally {
                planning.release();
            }
        });
        // A virtual thread would hang together with its carrier.
        Thread.ofPlatform().daemon().name("plan-questions").start(task);
        return task;
    }

    private Report report(QuestionPlan plan) {
        var lacks = new LinkedHashSet<Finding>();
        var atBoot = new LinkedHashSet<Finding>();
        var obstacles = new LinkedHashSet<Obstacle>();
        var untested = new ArrayList<String>();
        for (var use : plan.uses()) {
            var answer = queue.answer(use.question());
            answer.findings("boot").forEach(file -> atBoot.add(new Finding(use.service(), file)));
            if (use.mayRunHere()) {
                answer.findings("lacks").forEach(what -> lacks.add(new Finding(use.service(), what)));
                answer.findings("network")
                        .forEach(why -> obstacles.add(new Obstacle(Obstacle.Kind.NETWORK, use.service(), why)));
            }
            if (!answer.untested().isEmpty()) {
                untested.add("the " + use.type() + " of " + use.service() + " is not tested: " + answer.untested());
            }
        }
        String others = untested.size() > 1 ? "; " + untested.size() + " resources are untested in all" : "";
        return new Report(new Inspection(List.copyOf(lacks), List.copyOf(atBoot), List.of(), List.copyOf(obstacles)),
                untested.isEmpty() ? "" : untested.getFirst() + others);
    }
}
