package org.quorate.rgmanager.health;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.config.resource.HealthTarget;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.agent.AgentRuns;
import org.quorate.rgmanager.agent.Freezes;
import org.quorate.rgmanager.core.state.HealthTally;
import org.quorate.rgmanager.core.state.ServicesEffect.WatchHealth;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.state.ServicesEvent.HealthAnswered;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The health checks of this node, each on a virtual thread. The core hears only of the answers that change. */
public final class HealthChecks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthChecks.class);
    /** A call after a start repeats its attempts for this long, and with this pause. */
    private static final Duration CALL = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Freezes freezes;
    private final Function<ServiceName, Map<String, Long>> mainProcesses;
    private final Consumer<ServicesEvent> events;
    /** The thread of each repeated check, by the path of its resource. */
    private final Map<String, Thread> watches = new ConcurrentHashMap<>();
    /** The thread of each service's call. Only a thread that is in here is interrupted. */
    private final Map<ServiceName, Thread> calls = new ConcurrentHashMap<>();

    /** {@code mainProcesses} gives the pids of a service's resources by their paths. Any thread tells the events. */
    public HealthChecks(Freezes freezes, Function<ServiceName, Map<String, Long>> mainProcesses,
            Consumer<ServicesEvent> events) {
        this.freezes = freezes;
        this.mainProcesses = mainProcesses;
        this.events = events;
    }

    /** Tries a check for a moment after a start. The call ends as that of an agent does. */
    public void call(ServiceName service, RunAgent call) {
        var thread = Thread.ofVirtual().name("health-" + call.name()).unstarted(() -> {
            AgentEnded ended;
            try {
                ended = tryForAMoment(service, call);
            } catch (InterruptedException cancelled) {
                ended = AgentEnded.killed(service, call.node(), AgentEnded.Cause.CANCELLED);
            }
            calls.remove(service);
            Thread.interrupted();
            events.accept(ended);
        });
        calls.put(service, thread);
        thread.start();
    }

    /** Ends a service's call, if it has one. */
    public void cancel(ServiceName service) {
        calls.computeIfPresent(service, (_, thread) -> {
            thread.interrupt();
            return thread;
        });
    }

    private AgentEnded tryForAMoment(ServiceName service, RunAgent call) throws InterruptedException {
        long began = System.nanoTime();
        var load = loadOf(service, call);
        var answer = probeOf(call).run();
        if (answer.filter(HealthProbe.Answer::passes).isEmpty()) {
            load.isBusy();
        }
        while (answer.filter(HealthProbe.Answer::passes).isEmpty() && System.nanoTime() - began < CALL.toNanos()) {
            Thread.sleep(PAUSE);
            answer = probeOf(call).run();
        }
        int code = answer.isEmpty() ? HealthCheck.BUSY : answer.get().passes() ? 0
                : answer.get().unusable() ? HealthCheck.UNUSABLE
                : load.isBusy() || freezes.anySince(began) ? HealthCheck.BUSY : 1;
        return new AgentEnded(service, call.node(), code, answer.map(HealthProbe.Answer::text)
                .orElse("no process can be started"), AgentEnded.Cause.EXITED);
    }

    /** Repeats a check, in place of any other of its resource. {@code times} hears how long each pass has taken. */
    public void watch(WatchHealth order, AgentRuns.Times times) {
        unwatch(order.call().node());
        watches.put(order.call().node(), Thread.ofVirtual().name("health-" + order.call().name()).start(() -> {
            try {
                repeat(order, times);
            } catch (InterruptedException ended) {
                LOG.debug("the health check of {} has ended", order.call().node());
            }
        }));
    }

    /** Ends the check of the resource at this path. It does not wait. */
    public void unwatch(String path) {
        Optional.ofNullable(watches.remove(path)).ifPresent(Thread::interrupt);
    }

    private void repeat(WatchHealth order, AgentRuns.Times times) throws InterruptedException {
        var call = order.call();
        var probe = probeOf(call);
        var load = loadOf(order.service(), call);
        var tally = new HealthTally(order.check());
        var told = Optional.<HealthAnswered>empty();
        while (!Thread.currentThread().isInterrupted()) {
            long beganNanos = System.nanoTime();
            var began = Clock.MONOTONIC.now();
            // An attempt may have hung on frozen files, which says nothing about the resource.
            var answer = probe.run().filter(one -> one.passes() || !freezes.anySince(beganNanos));
            var now = Clock.MONOTONIC.now();
            if (answer.isPresent()) {
                var verdict = answer.get().passes() ? tally.passed() : answer.get().unusable() ? tally.unusable()
                        : tally.failed(began, now, load.isBusy());
                var next = new HealthAnswered(order.service(), call.node(), order.number(), verdict,
                        answer.get().text(), tally.failingFor(now));
                if (answer.get().passes()) {
                    load.forget();
                    times.passed(order.service(), call, began.until(now));
                }
                tellIfChanged(told, next);
                told = Optional.of(next);
            }
            Thread.sleep(order.check().interval().minus(began.until(Clock.MONOTONIC.now())));
        }
    }

    private void tellIfChanged(Optional<HealthAnswered> before, HealthAnswered next) {
        boolean sameVerdict = before.filter(one -> one.verdict() == next.verdict()).isPresent();
        if (!sameVerdict && (before.isPresent() || next.verdict() != HealthTally.Verdict.PASSES)) {
            LOG.info("the health check of {} {}: {}", next.node(), switch (next.verdict()) {
                case PASSES -> "passes again";
                case OPEN -> "has not passed";
                case FAILS -> "fails";
                case UNUSABLE -> "cannot be run";
            }, next.answer());
        }
        if (!sameVerdict || !before.orElseThrow().answer().equals(next.answer())) {
            events.accept(next);
        }
    }

    private static HealthProbe probeOf(RunAgent call) {
        return new HealthProbe(HealthTarget.parse(call.agent()).orElseThrow(), call.timeout());
    }

    private ServiceLoad loadOf(ServiceName service, RunAgent call) {
        return new ServiceLoad(call.node(), () -> mainProcesses.apply(service));
    }

    /** Ends all checks. */
    @Override
    public void close() {
        watches.keySet().forEach(this::unwatch);
        calls.keySet().forEach(this::cancel);
    }
}
