package org.quorate.rgmanager.core.probe;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.AgentPriority;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.traversal.TraversalStep;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.DiskCalls;
import org.quorate.rgmanager.core.worker.PlanVariables;
import org.quorate.rgmanager.core.worker.Workers;

/** Runs this node's probes, one at a time for each service. They run beside the workers, and hold up none. */
final class Prober {
    private final CoreContext context;
    private final Workers workers;
    private final SightingWrites writes;
    private final Credibility credibility;
    private final Identities identities;
    /** The probes of each service, by the name under which they call agents. The first runs; no entry is empty. */
    private final SortedMap<ServiceName, Deque<Run>> runs = new TreeMap<>();
    /** The first probes of their services that wait for {@code status_child_max}, oldest first. */
    private final Deque<Run> queued = new ArrayDeque<>();
    /** The services with a finding whose identity only a round can compare, until {@link #takeUncompared}. */
    private final SortedSet<ServiceName> uncompared = new TreeSet<>();
    /** The number of agent calls that have not ended. */
    private int calls;
    /** The newest configuration that this node has read; it may not be in use yet. */
    private ServiceConfiguration newest;

    /** One probe of one service. */
    private static final class Run {
        private final ProbeScope scope;
        /** Those who wait for the readings. */
        private final List<Consumer<Evidence>> waiting = new ArrayList<>();
        /** The resources without a reading; the first is being probed. */
        private final Deque<TreeNode> left = new ArrayDeque<>();
        /** The results since the probe last began. */
        private final List<Reading> readings = new ArrayList<>();
        /** The version of the service's record when the probe last began. */
        private long version;
        /** The value of {@link Credibility#starts()} when the probe last began. */
        private long starts;
        /** The monitor's reading of an inactive OCF disk, while the running call searches for another use of it. */
        private Optional<Reading> monitored = Optional.empty();
        /** Whether its call has been cancelled, so that it has no result. */
        private boolean abandoned;

        Run(ProbeScope scope) {
            this.scope = scope;
        }
    }

    Prober(CoreContext context, Workers workers, SightingWrites writes, Credibility credibility,
            Identities identities) {
        this.credibility = credibility;
        this.identities = identities;
        this.context = context;
        this.workers = workers;
        this.writes = writes;
        newest = context.configuration();
    }

    Credibility credibility() {
        return credibility;
    }

    Identities identities() {
        return identities;
    }

    List<ServiceName> takeUncompared() {
        var taken = List.copyOf(uncompared);
        uncompared.clear();
        return taken;
    }

    /** Whether this node runs a service, and has yet to tell the identity of one of its resources. */
    boolean owesIdentity(ServiceName service) {
        var scope = scope(service, ProbePurpose.IDENTITY);
        return scope.isHeldHere() && resources(scope).stream().anyMatch(identities::isMissing);
    }

    ServiceConfiguration newest() {
        return newest;
    }

    void offered(ServiceConfiguration next) {
        newest = next.version() < newest.version() ? newest : next;
    }

    ProbeScope scope(ServiceName service, ProbePurpose purpose) {
        return new ProbeScope(context, newest, service, purpose);
    }

    /** The resources that a probe would look at. */
    List<TreeNode> resources(ProbeScope scope) {
        return scope.candidates().filter(use -> switch (scope.purpose()) {
            case ORDER, RESUME, RESUME_PREVIEW, UPDATE, SURVEY, IDENTITY -> true;
            case ROUTINE -> use.resource().rule().probes() || isOcfDisk(scope, use);
            case CALIBRATION, LATE_CALIBRATION -> credibility.needsCalibration(use);
        }).filter(use -> isToProbe(scope, use)).toList();
    }

    private static boolean isOcfDisk(ProbeScope scope, TreeNode use) {
        return scope.disk(use).filter(disk -> !disk.comparesItself()).isPresent();
    }

    private boolean isToProbe(ProbeScope scope, TreeNode use) {
        return scope.includes(use) && use.resource().action("status", 0).isPresent()
                && workers.find(scope.service()).filter(worker -> worker.arrival().isHeld()).isEmpty();
    }

    boolean isProbing(ServiceName service) {
        return runs.containsKey(Probes.caller(service));
    }

    void probe(ServiceName service, ProbePurpose purpose) {
        probe(service, purpose, _ -> { });
    }

    /** Probes a service and publishes the result. A probe that has begun is too old to count as this one. */
    void probe(ServiceName service, ProbePurpose purpose, Consumer<Evidence> then) {
        if (!mayProbe()) {
            return;
        }
        var queue = runs.computeIfAbsent(Probes.caller(service), _ -> new ArrayDeque<>());
        var scope = scope(service, purpose);
        var run = queue.stream().skip(1).filter(other -> other.scope.equals(scope)).findFirst().orElseGet(() -> {
            queue.add(new Run(scope));
            return queue.getLast();
        });
        run.waiting.add(then);
        if (queue.size() == 1) {
            begin(run);
        }
    }

    /** Whether a result could be published. */
    boolean mayProbe() {
        return context.quorate() && context.members().takesPart() && !context.ending();
    }

    /** Ends all probes, so that none outlives this manager or holds up the stop of an instance. */
    void abandon() {
        queued.forEach(run -> runs.remove(Probes.caller(run.scope.service())));
        queued.clear();
        runs.forEach((caller, queue) -> {
            var first = queue.element();
            queue.removeIf(run -> run != first);
            if (!first.abandoned && !context.calls().withdraw(caller)) {
                context.put(new ServicesEffect.EndTheAgent(caller));
            }
            first.abandoned = true;
        });
    }

    private void begin(Run run) {
        run.version = context.records().version(run.scope.service());
        run.starts = credibility.starts();
        run.readings.clear();
        run.left.addAll(resources(run.scope));
        next(run);
    }

    private void next(Run run) {
        if (run.left.isEmpty()) {
            end(run);
        } else {
            queued.add(run);
            callQueued();
        }
    }

    /** Probes count apart from the status checks, so that neither can starve the other. */
    private void callQueued() {
        while (!queued.isEmpty() && calls < newest.slots().limit()) {
            calls++;
            call(queued.remove());
        }
    }

    private void call(Run run) {
        var scope = run.scope;
        var use = run.left.element();
        // Some agents tell the role of a running instance only in an ordinary check.
        var plain = (use.role() == Role.REPLICA && scope.includesOwn(scope.instance())
                ? TraversalStep.RunAgent.of(use, "status", 0) : TraversalStep.RunAgent.search(use)).orElseThrow()
                        .asProbe();
        var asked = scope.purpose() == ProbePurpose.ROUTINE ? plain : plain.identifying();
        var looking = identities.ofOwner(use).filter(_ -> !scope.isHeldHere())
                .map(owners -> asked.lookingFor(owners.text())).orElse(asked);
        var call = scope.disk(use).map(disk -> new DiskCalls(scope.service(), disk, context.attributes().disks()))
                .map(disk -> scope.purpose() == ProbePurpose.IDENTITY ? disk.identify()
                        : searches(run) ? disk.search(scope.purpose() != ProbePurpose.ROUTINE)
                        : disk.withIdentity(looking))
                .orElse(looking);
        var caller = Probes.caller(scope.service());
        if (use.role() == Role.REPLICA) {
            context.calls().beginFor(scope.instance(), caller, new PlanVariables(scope.by(), scope.service(),
                    context.self()).withSiblings(call), AgentPriority.RECOVERY, context.calls().ticket());
        } else {
            context.calls().begin(caller, call, AgentPriority.CLEANUP, context.calls().ticket());
        }
    }

    /** Takes the end of an agent call if it was a probe, and returns whether it was. */
    boolean agentEnded(AgentEnded ended) {
        var queue = runs.get(ended.service());
        if (queue == null) {
            return false;
        }
        calls--;
        callQueued();
        var run = queue.element();
        if (run.abandoned) {
            makeWay(ended.service());
        } else {
            read(run, ended);
            next(run);
        }
        return true;
    }

    /** Whether the call for the first resource is the built-in probe in place of an OCF monitor, or after it. */
    private static boolean searches(Run run) {
        return run.monitored.isPresent()
                || run.scope.purpose() == ProbePurpose.ROUTINE && isOcfDisk(run.scope, run.left.element());
    }

    private void read(Run run, AgentEnded ended) {
        var use = run.left.element();
        var purpose = run.scope.purpose();
        var reading = credibility.interpret(Reading.of(use, ended));
        if (searches(run)) {
            reading = ended.exitCode() == AgentExit.MISPLACED ? reading.in(Reading.State.MISPLACED)
                    : reading.isUnanswered() ? reading : run.monitored.orElse(reading);
        } else if (isOcfDisk(run.scope, use) && purpose != ProbePurpose.IDENTITY && !purpose.calibrates()
                && reading.is(Reading.State.INACTIVE, Reading.State.NOT_INSTALLED)) {
            run.monitored = Optional.of(reading);
            return;
        }
        run.monitored = Optional.empty();
        run.left.remove();
        run.readings.add(reading);
    }

    private void end(Run run) {
        var scope = run.scope;
        var record = context.record(scope.service());
        // The cluster itself may have started or stopped something here meanwhile.
        if (run.version != context.records().version(scope.service())
                && (record.holder() == context.self() || record.lastOwner() == context.self())) {
            begin(run);
            return;
        }
        run.readings.removeIf(reading -> !isToProbe(scope, reading.use()));
        var evidence = new Evidence(scope, credibility, identities, run.readings);
        if (scope.purpose() == ProbePurpose.IDENTITY) {
            run.readings.forEach(reading -> identities.publish(reading, scope));
        } else {
            run.readings.forEach(reading -> credibility.learn(reading, scope, run.starts));
            conclude(new ProbeResult(scope, evidence));
        }
        makeWay(Probes.caller(scope.service()));
        run.waiting.forEach(then -> then.accept(evidence));
    }

    private void makeWay(ServiceName caller) {
        var queue = runs.get(caller);
        queue.remove();
        if (queue.isEmpty()) {
            runs.remove(caller);
        } else {
            begin(queue.element());
        }
    }

    private void conclude(ProbeResult result) {
        var scope = result.scope();
        if (scope.purpose() == ProbePurpose.ROUTINE) {
            // It has not looked at all resources.
            result.sighting().or(scope::standing).ifPresent(_ -> probe(scope.service(), ProbePurpose.SURVEY));
        } else if (!scope.purpose().calibrates()) {
            // A start that has begun here still needs what was found before it.
            if (!scope.isStartingHere()) {
                context.findings().active(scope.service(), scope.includesOwn(scope.service()) ? List.of()
                        : result.active());
            }
            if (scope.purpose() == ProbePurpose.UPDATE && result.isCertain()) {
                context.findings().certain(scope.service());
            }
            writes.probed(scope.standing(), result.sighting());
            if (!scope.isHeldHere() && result.evidence().readings().stream().anyMatch(reading ->
                    reading.is(Reading.State.ACTIVE, Reading.State.MISPLACED)
                            && identities.takeUncompared(reading, scope))) {
                uncompared.add(scope.service());
            }
        }
    }
}
