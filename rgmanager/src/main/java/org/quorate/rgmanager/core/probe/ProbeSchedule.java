package org.quorate.rgmanager.core.probe;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.protocol.rgmanager.Sighting.Credence;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.time.Moment;

/** The probes that nobody has asked for. A budget keeps their cost the same however many services there are. */
final class ProbeSchedule {
    private static final Duration ROUTINE = Duration.ofMinutes(2);
    /** A move or restart has begun its start by then, and nobody has had the time for work by hand. */
    private static final Duration AFTER_STOP = Duration.ofSeconds(1);
    private static final int CALLS_PER_TICK = 3;
    private static final int MOST_SAVED = 30;

    private final CoreContext context;
    private final Workers workers;
    private final Prober prober;
    /** The services that this node has just stopped, and when each is to be calibrated; the earliest is first. */
    private final SequencedMap<ServiceName, Moment> justStopped = new LinkedHashMap<>();
    /** The services that run here, and whose identities had no budget, oldest first. */
    private final SequencedSet<ServiceName> unidentified = new LinkedHashSet<>();
    /** The services of unfenced nodes that the present pass over those has not reached. */
    private final Deque<ServiceName> stranded = new ArrayDeque<>();
    /** The services whose calibration had no budget, oldest first. */
    private final SequencedSet<ServiceName> uncalibrated = new LinkedHashSet<>();
    /** The services that the present routine pass has not reached. */
    private final Deque<ServiceName> pass = new ArrayDeque<>();
    /** The agent calls that may still be made; a probe that has begun may take it below 0. */
    private int budget = MOST_SAVED;
    /** The next routine pass does not begin before this. */
    private Moment nextPass;
    /** Whether a service with programs has started here since the last tick. */
    private boolean started;
    /** Whether a failed node was not fenced at the last tick. */
    private boolean hadVictims;

    ProbeSchedule(CoreContext context, Workers workers, Prober prober) {
        this.context = context;
        this.workers = workers;
        this.prober = prober;
        nextPass = context.now();
    }

    /** This manager has joined, after it had stopped these services on its node. */
    void joined(Predicate<ServiceName> cleaned) {
        context.declared().forEach(this::noteRun);
        context.declared().stream().filter(cleaned).forEach(this::noteStop);
        // A false stray copy holds up orders, so those come first.
        context.declared().stream().filter(cleaned).sorted(Comparator.comparing(service -> standing(service).isEmpty()))
                .forEach(this::calibrateUnlessStarting);
        context.declared().stream().filter(cleaned.negate()).forEach(uncalibrated::add);
        context.declared().stream().filter(service -> standing(service).isPresent())
                .forEach(service -> prober.probe(service, ProbePurpose.SURVEY));
    }

    private void noteRun(ServiceName service) {
        prober.scope(service, ProbePurpose.CALIBRATION).unshared().forEach(prober.credibility()::mayHaveRun);
    }

    private void noteStop(ServiceName service) {
        prober.scope(service, ProbePurpose.CALIBRATION).unshared().forEach(prober.credibility()::stopped);
    }

    /** A record was replaced. */
    void written(ServiceRecord before, ServiceRecord record) {
        var service = context.configuration().replicated().serviceOf(record.name());
        boolean leftHere = before.holder() == context.self() && record.holder() != context.self();
        if (before.holder() == context.self()) {
            noteRun(service);
        }
        // After a failed stop, a check that passes has most likely found the program, so it must not be calibrated.
        if (leftHere && (standing(service).isPresent() || hasFailedToStop(record.name()))) {
            prober.probe(service, ProbePurpose.SURVEY);
        } else if (service.equals(record.name())) {
            follow(before, record, leftHere);
        }
    }

    private boolean hasFailedToStop(ServiceName service) {
        return workers.find(service).filter(Worker::hasFailedToStop).isPresent();
    }

    private void follow(ServiceRecord before, ServiceRecord record, boolean leftHere) {
        var service = record.name();
        if (leftHere && before.is(STOPPING, RECOVERABLE)) {
            stoppedHere(service, record);
        } else if (before.is(STARTING) && record.is(STARTED) && record.owner() == context.self()) {
            startedHere(service);
        } else if (before.is(STARTING) && record.is(STARTED) && standing(service).isEmpty()) {
            justStopped.remove(service);
            calibrate(service);
        } else if (before.is(STOPPING) && record.owner() == 0 && budget > 0
                && standing(service).filter(seen -> seen.has(Credence.DOUBTED)).isPresent()) {
            // It may have been an echo of the service, and must not hide a copy that is started next.
            spend(service, ProbePurpose.SURVEY);
        }
    }

    /** Work by hand may follow at once, unless the same request goes on to start the service. */
    private void stoppedHere(ServiceName service, ServiceRecord record) {
        noteStop(service);
        var note = context.note(service);
        if (record.is(DISABLED) || note.intent() == Intent.STOP || note.failedStarts().containsKey(context.self())
                || !context.central() && workers.find(service).filter(Worker::hasRequests).isEmpty()) {
            prober.probe(service, ProbePurpose.CALIBRATION);
        } else {
            justStopped.putLast(service, context.now().plus(AFTER_STOP));
            context.wake(AFTER_STOP, new ServicesEvent.RecoveryDue());
        }
    }

    private void startedHere(ServiceName service) {
        var scope = prober.scope(service, ProbePurpose.IDENTITY);
        if (context.configuration().root(service).stream().flatMap(TreeNode::subtree).anyMatch(use ->
                !context.configuration().partsOf(use.path()).isEmpty() && !PartNames.isIdentifiable(use))) {
            prober.credibility().started();
            started = true;
        }
        if (budget > 0) {
            spend(service, ProbePurpose.IDENTITY);
        } else if (!prober.resources(scope).isEmpty()) {
            unidentified.add(service);
        }
    }

    /** A script does not expect a status check beside its start. */
    private void calibrateUnlessStarting(ServiceName service) {
        if (context.isStartDue(service) && !context.targets().isNotAutomatic(service) && standing(service).isEmpty()) {
            uncalibrated.add(service);
        } else {
            calibrate(service);
        }
    }

    private void calibrate(ServiceName service) {
        if (budget > 0 && !context.isHandsOff(context.self()) && !context.record(service).frozen()) {
            spend(service, ProbePurpose.CALIBRATION);
        } else {
            uncalibrated.add(service);
        }
    }

    /** Calibrates the services that were stopped a moment ago. */
    void look() {
        while (!justStopped.isEmpty() && !context.now().isBefore(justStopped.firstEntry().getValue())) {
            calibrate(justStopped.pollFirstEntry().getKey());
        }
    }

    /** A few seconds have passed. */
    void tick() {
        context.attributes().sightings().all().stream()
                .filter(seen -> seen.node() == context.self() && isUrgent(seen) && !prober.isProbing(seen.service()))
                .forEach(seen -> prober.probe(seen.service(), ProbePurpose.SURVEY));
        budget = Math.min(MOST_SAVED, budget + CALLS_PER_TICK);
        watchStranded();
        while (budget > 0 && !unidentified.isEmpty()) {
            spend(unidentified.removeFirst(), ProbePurpose.IDENTITY);
        }
        goOnWithPass();
        if (started) {
            // Its programs may make the checks of other services pass.
            uncalibrated.addAll(context.declared());
            started = false;
        }
        while (budget > 0 && !uncalibrated.isEmpty()) {
            var service = uncalibrated.removeFirst();
            if (standing(service).isEmpty()) {
                spend(service, ProbePurpose.LATE_CALIBRATION);
            }
        }
    }

    /** A failover waits for no probe. But while its fencing is overdue, somebody may start the service by hand. */
    private void watchStranded() {
        var victims = context.victims();
        if (victims.isEmpty()) {
            stranded.clear();
        } else if (hadVictims && stranded.isEmpty()) {
            context.declared().stream().filter(service -> victims.contains(context.record(service).owner()))
                    .forEach(stranded::add);
        }
        hadVictims = !victims.isEmpty();
        while (budget > 0 && !stranded.isEmpty()) {
            spend(stranded.remove(), ProbePurpose.SURVEY);
        }
    }

    private void goOnWithPass() {
        if (pass.isEmpty() && !context.now().isBefore(nextPass)) {
            nextPass = context.now().plus(ROUTINE);
            pass.addAll(context.declared());
        }
        while (budget > 0 && !pass.isEmpty()) {
            var service = pass.remove();
            spend(service, prober.owesIdentity(service) ? ProbePurpose.IDENTITY
                    : standing(service).isPresent() ? ProbePurpose.SURVEY : ProbePurpose.ROUTINE);
        }
    }

    /** Whether the end of a sighting has to be noticed soon, because it holds something up or is overruled. */
    private boolean isUrgent(Sighting seen) {
        return seen.is(Sighting.Kind.VACATED) || seen.has(Credence.OVERRULED) || !seen.is(Sighting.Kind.START_FAILED)
                && SightingRules.judge(context.configuration(), seen).map(SightingRules::objects).orElse(true);
    }

    private Optional<Sighting> standing(ServiceName service) {
        return new SightingRules(context, service).probedOn(context.self());
    }

    private void spend(ServiceName service, ProbePurpose purpose) {
        var scope = prober.scope(service, purpose);
        if (scope.isHeldHere() == (purpose == ProbePurpose.IDENTITY)) {
            budget -= prober.resources(scope).size();
            prober.probe(service, purpose);
        }
    }
}
