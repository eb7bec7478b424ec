package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.ResourceFact.Health;
import org.quorate.protocol.rgmanager.ResourceFailure;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.state.HealthTally.Verdict;
import org.quorate.rgmanager.core.state.ServicesEvent.HealthAnswered;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/**
 * The health checks that the shell repeats on this node, and their last answers.
 *
 * <p>Only a check that has passed since the start of its resource can fail the service. Any other may be mistyped, or
 * fail for a cause elsewhere, and only raises an alarm.
 */
public final class HealthWatches {
    private final CoreContext context;
    private final HealthAlarms alarms;
    /** By service or instance, and then by the path of the resource; no inner map is empty. */
    private final SortedMap<ServiceName, SortedMap<String, Watch>> watches = new TreeMap<>();
    /** By path, the target that has passed since that resource was started. It outlasts a pause of the watch. */
    private final SortedMap<String, String> passed = new TreeMap<>();
    /** By path, the last answer of each check whose first pass a start is waiting for. */
    private final SortedMap<String, String> awaited = new TreeMap<>();
    /** By service, how many waiting orders members have told of; each only grows. */
    private final SortedMap<ServiceName, Long> orders = new TreeMap<>();
    /** The number of the latest watch; only grows, so that a late answer of an ended one is ignored. */
    private long numbers;

    /** The failure of a check that has passed before. */
    public record Failure(String line, Duration failingFor) {}

    private static final class Watch {
        private final long number;
        private final HealthCheck check;
        private final String resource;
        private final Moment began;
        /** The latest answer; empty before the first. */
        private Optional<HealthAnswered> last = Optional.empty();
        /** Whether it has failed, and no round of checks has begun for that. */
        private boolean due;

        Watch(long number, TreeNode use, Moment began) {
            this.number = number;
            this.began = began;
            check = use.health().orElseThrow();
            resource = use.resource().fullName();
        }

        Verdict verdict() {
            return last.map(HealthAnswered::verdict).orElse(Verdict.OPEN);
        }

        String failure() {
            return "the health check of " + resource + " fails: " + last.orElseThrow().answer();
        }
    }

    HealthWatches(CoreContext context) {
        this.context = context;
        alarms = new HealthAlarms(context);
    }

    public HealthAlarms alarms() {
        return alarms;
    }

    /** From now on, exactly these resources of a service or instance are watched. */
    public void follow(ServiceName unit, List<TreeNode> uses) {
        var ending = new TreeMap<>(of(unit));
        var next = new TreeMap<String, Watch>();
        for (var use : uses) {
            var old = ending.remove(use.path());
            next.put(use.path(), old != null && use.health().equals(Optional.of(old.check)) ? old : begin(unit, use));
        }
        ending.keySet().forEach(path -> context.put(new ServicesEffect.UnwatchHealth(path)));
        watches.compute(unit, (_, _) -> next.isEmpty() ? null : next);
    }

    private Watch begin(ServiceName unit, TreeNode use) {
        var watch = new Watch(++numbers, use, context.now());
        context.put(new ServicesEffect.WatchHealth(unit, watch.number, RunAgent.health(use, watch.check), watch.check));
        return watch;
    }

    /** Takes an answer that differs from the one before. */
    public void answered(HealthAnswered told) {
        var watch = of(told.service()).get(told.node());
        if (watch == null || watch.number != told.number()) {
            return;
        }
        boolean changed = watch.verdict() != told.verdict();
        watch.last = Optional.of(told);
        if (changed && told.verdict() == Verdict.PASSES) {
            watch.due = false;
            passed(told.node(), watch.check);
        } else if (changed && told.verdict() == Verdict.FAILS) {
            watch.due = hasPassed(told.node(), watch);
        }
        if (told.verdict() == Verdict.UNUSABLE) {
            watch.due = false;
        }
        if (told.verdict() == Verdict.FAILS || told.verdict() == Verdict.UNUSABLE) {
            context.troubles().failed(told.service(), watch.failure(), new ResourceFailure(context.self(),
                    watch.resource, ResourceFailure.HEALTH, ResourceFailure.Kind.FAILED, 0, told.answer()));
            if (changed && !watch.due) {
                alarm(told, watch);
            }
        }
    }

    private void alarm(HealthAnswered told, Watch watch) {
        context.findings().failed(told.service(), new LocalFindings.Failure(watch.began,
                context.configuration().version(), context.configuration().replicated().serviceOf(told.service())
                        + " runs on " + context.nameOf(context.self()) + ", but " + watch.failure()));
        if (!alarms.isRaised(told.node(), watch.check)) {
            alarms.raise(told.service(), told.node(), watch.check, watch.failure());
        }
    }

    /** The check of the resource at this path has passed. */
    public void passed(String path, HealthCheck check) {
        passed.put(path, check.target());
        alarms.end(path);
    }

    /** The resource at this path is started or stopped, so its earlier passes mean nothing. */
    public void forgetPass(String path) {
        passed.remove(path);
        awaited.remove(path);
    }

    /** A start waits for the check at this path, which has given this answer. Empty ends the wait. */
    public void awaits(String path, Optional<String> answer) {
        awaited.compute(path, (_, _) -> answer.orElse(null));
    }

    /** An order waits here, perhaps behind a start on another member. Release 0.6.0 could not read the message. */
    public void orderWaits(ServiceName service) {
        if (context.agreed() && context.members().installed().release() >= Epoch.THIS_RELEASE
                && !context.configuration().healthChecked(service).isEmpty()) {
            context.tell(new GroupMessage.OrderWaits(service));
        }
    }

    /** A member has told of such an order. */
    public void orderHeard(ServiceName service) {
        orders.merge(service, 1L, Long::sum);
    }

    /** The number of such orders so far. */
    public long orders(ServiceName service) {
        return orders.getOrDefault(service, 0L);
    }

    /** Whether the agent has started a resource, and the start waits for its check. */
    public boolean isAwaited(TreeNode use) {
        return awaited.containsKey(use.path());
    }

    private boolean hasPassed(String path, Watch watch) {
        return watch.check.target().equals(passed.get(path));
    }

    /** Whether a check of a service or instance has just failed; true once for each failure. */
    public boolean takeDue(ServiceName unit) {
        boolean due = of(unit).values().stream().anyMatch(watch -> watch.due);
        of(unit).values().forEach(watch -> watch.due = false);
        return due;
    }

    /** Whether {@link #takeDue} would be true. */
    public boolean isDue(ServiceName unit) {
        return of(unit).values().stream().anyMatch(watch -> watch.due);
    }

    /** The failure of a resource from which its service is to recover. */
    public Optional<Failure> failure(ServiceName unit, String path) {
        return Optional.ofNullable(of(unit).get(path))
                .filter(watch -> watch.verdict() == Verdict.FAILS && hasPassed(path, watch))
                .map(watch -> new Failure(watch.failure(), watch.last.orElseThrow().failingFor()));
    }

    /** The state of a resource's check. */
    public Health state(ServiceName unit, TreeNode use) {
        return last(unit, use).map(told -> switch (told.verdict()) {
            case PASSES -> Health.PASSES;
            case OPEN -> Health.WAVERS;
            case FAILS, UNUSABLE -> Health.FAILS;
        }).orElse(isAwaited(use) ? Health.WAVERS : Health.NONE);
    }

    /** The latest answer of a resource's check; empty if there is none. */
    public String answer(ServiceName unit, TreeNode use) {
        return last(unit, use).map(HealthAnswered::answer).orElse(awaited.getOrDefault(use.path(), ""));
    }

    private Optional<HealthAnswered> last(ServiceName unit, TreeNode use) {
        return Optional.ofNullable(of(unit).get(use.path()))
                .filter(watch -> use.health().equals(Optional.of(watch.check))).flatMap(watch -> watch.last);
    }

    private SortedMap<String, Watch> of(ServiceName unit) {
        return watches.getOrDefault(unit, Collections.emptySortedMap());
    }
}
