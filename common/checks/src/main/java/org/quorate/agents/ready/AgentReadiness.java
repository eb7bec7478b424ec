package org.quorate.agents.ready;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.Inspection;
import org.quorate.config.xml.Element;
import org.quorate.protocol.ccs.DraftTest;
import org.quorate.protocol.ccs.NodeReadiness.Finding;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.system.Paths;
import org.quorate.time.Moment;

/**
 * Asks a node's resource agents whether it has what their starts need. It keeps the answers for one cluster.conf at a
 * time. Any thread may ask.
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

    /** The reports for the active file and for a draft. */
    public record Comparison(Report active, Report draft, List<DraftTest.Remark> remarks) {}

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

    /**
     * The answers for a draft, and those for the active file that it is compared with. Only the questions that are new,
     * or have a finding, are asked. This can hang with a file system, and only root may cause it.
     */
    public Comparison ofDraft(Element active, Element draft, Duration limit) throws InterruptedException {
        var deadline = QuestionQueue.now().plus(limit);
        var old = new QuestionPlanner(active, paths, traits).plan(node);
        var next = new QuestionPlanner(draft, paths, traits).plan(node);
        var oldUses = new HashSet<>(old.uses());
        var open = new QuestionPlan(next.uses().stream().filter(use -> !oldUses.contains(use)
                || !queue.answer(use.question()).lines().isEmpty()).toList(), next.mounts());
        var own = new QuestionQueue(new QuestionProcesses(AGENT_LIMIT));
        own.submit(open, QuestionQueue.Choice.ALL);
        own.awaitFresh(deadline);
        var comparison = new Comparison(report(old), report(open, own),
                open.uses().stream().flatMap(use -> remarks(use.service(), own.answer(use.question()))).toList());
        // Nobody waits for the questions that have not begun.
        own.submit(new QuestionPlan(List.of(), ""), QuestionQueue.Choice.ALL);
        return comparison;
    }

    /**
     * New answers for the services with these full names, which later reports have too. This can hang with a file
     * system.
     *
     * @param others whether the first few questions about the other services are asked too
     */
    public Report ofServices(Element cluster, Set<String> services, boolean others, Duration limit)
            throws InterruptedException {
        var deadline = QuestionQueue.now().plus(limit);
        var all = new QuestionPlanner(cluster, paths, traits).plan(node);
        var named = all.uses().stream().filter(QuestionPlan.Use::mayRunHere)
                .collect(Collectors.partitioningBy(use -> services.contains(use.service())));
        var plan = new QuestionPlan(Stream.concat(named.get(true).stream(),
                named.get(false).stream().limit(others ? QuestionQueue.MOST_AHEAD : 0)).toList(), all.mounts());
        var own = queue.overtaking();
        own.submit(plan, QuestionQueue.Choice.ALL);
        own.awaitFresh(deadline);
        var report = report(plan, own);
        // Nobody waits for the questions that have not begun.
        own.submit(new QuestionPlan(List.of(), ""), QuestionQueue.Choice.ALL);
        return report;
    }

    private static Stream<DraftTest.Remark> remarks(String service, Answer answer) {
        return Stream.concat(answer.findings("restart").map(setting -> new DraftTest.Remark(service, true, setting)),
                answer.findings("note").map(text -> new DraftTest.Remark(service, false, text)));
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
        return report(plan, queue);
    }

    private static Report report(QuestionPlan plan, QuestionQueue answers) {
        var lacks = new LinkedHashSet<Finding>();
        var atBoot = new LinkedHashSet<Finding>();
        var obstacles = new LinkedHashSet<Obstacle>();
        var essentials = new LinkedHashSet<Finding>();
        var untested = new ArrayList<String>();
        for (var use : plan.uses()) {
            var answer = answers.answer(use.question());
            answer.findings("boot").forEach(file -> atBoot.add(new Finding(use.service(), file)));
            if (use.mayRunHere()) {
                answer.findings("lacks").forEach(what -> lacks.add(new Finding(use.service(), what)));
                answer.findings("essential").forEach(what -> essentials.add(new Finding(use.service(), what)));
                answer.findings("network")
                        .forEach(why -> obstacles.add(new Obstacle(Obstacle.Kind.NETWORK, use.service(), why)));
            }
            if (!answer.untested().isEmpty()) {
                untested.add("the " + use.type() + " of " + use.service() + " is not tested: " + answer.untested());
            }
        }
        String others = untested.size() > 1 ? "; " + untested.size() + " resources are untested in all" : "";
        return new Report(new Inspection(List.copyOf(lacks), List.copyOf(atBoot), List.of(), List.copyOf(obstacles),
                List.copyOf(essentials)), untested.isEmpty() ? "" : untested.getFirst() + others);
    }
}
