package org.quorate.rgmanager.core.probe;

import static org.quorate.api.rgmanager.ServiceState.DISABLED;
import static org.quorate.api.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.api.rgmanager.ServiceState.STARTED;
import static org.quorate.api.rgmanager.ServiceState.STARTING;
import static org.quorate.api.rgmanager.ServiceState.STOPPING;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.time.Moment;
import org.quorate.wire.internal.Sighting;

/** The probes that nobody has asked for. A budget keeps their cost the same however many services there are. */
final class ProbeSchedule {
    private static final Duration ROUTINE = Duration.ofMinutes(2);
    private static final int CALLS_PER_TICK = 3;
    private static final int MOST_SAVED = 30;

    private final CoreContext context;
    private final Prober prober;
    /** The services whose calibration had no budget, oldest first. */
    private final SequencedSet<ServiceName> uncalibrated = new LinkedHashSet<>();
    /** The services that the present routine pass has not reached. */
    private final Deque<ServiceName> pass = new ArrayDeque<>();
    /** The agent calls that may still be made; a probe that has begun may take it below 0. */
    private int budget = MOST_SAVED;
    /** The next routine pass does not begin before this. */
    private Moment nextPass;

    ProbeSchedule(CoreContext context, Prober prober) {
        this.context = context;
        this.prober = prober;
        nextPass = context.now();
    }

    /** This manager has joined, after it had stopped these services on its node. */
    void joined(Predicate<ServiceName> cleaned) {
        // A false stray copy holds up its service, so those come first.
        context.declared().stream().filter(cleaned).sorted(Comparator.comparing(service -> standing(service).isEmpty()))
                .forEach(this::calibrateUnlessStarting);
        context.declared().stream().filter(service -> standing(service).isPresent())
                .forEach(service -> prober.probe(service, ProbePurpose.SURVEY));
    }

    /** A record was replaced. */
    void written(ServiceRecord before, ServiceRecord record) {
        var service = context.configuration().replicated().serviceOf(record.name());
        boolean stoppedHere = before.holder() == context.self() && record.holder() != context.self();
        if (standing(service).filter(ProbeSchedule::isUrgent).isPresent() && stoppedHere) {
            prober.probe(service, ProbePurpose.SURVEY);
        } else if (stoppedHere && before.is(STOPPING, RECOVERABLE) && service.equals(record.name())) {
            prober.scope(service, ProbePurpose.CALIBRATION).unshared().forEach(prober.credibility()::stopped);
            if (record.is(DISABLED) || context.note(service).intent() == Intent.STOP) {
                // Work by hand may follow at once.
                prober.probe(service, ProbePurpose.CALIBRATION);
            }
        } else if (before.is(STARTING) && record.is(STARTED) && service.equals(record.name())
                && standing(service).isEmpty()) {
            calibrate(service);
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

    /** A few seconds have passed. */
    void tick() {
        context.attributes().sightings().all().stream()
                .filter(seen -> seen.node() == context.self() && isUrgent(seen) && !prober.isProbing(seen.service()))
                .forEach(seen -> prober.probe(seen.service(), ProbePurpose.SURVEY));
        budget = Math.min(MOST_SAVED, budget + CALLS_PER_TICK);
        if (pass.isEmpty() && !context.now().isBefore(nextPass)) {
            nextPass = context.now().plus(ROUTINE);
            pass.addAll(context.declared());
        }
        while (budget > 0 && !pass.isEmpty()) {
            spend(pass.remove(), ProbePurpose.ROUTINE);
        }
        while (budget > 0 && !uncalibrated.isEmpty()) {
            var service = uncalibrated.removeFirst();
            if (standing(service).isEmpty()) {
                spend(service, ProbePurpose.LATE_CALIBRATION);
            }
        }
    }

    /** Whether a sighting holds something up, so that its end has to be noticed soon. */
    private static boolean isUrgent(Sighting seen) {
        return seen.kind().isStray() || seen.is(Sighting.Kind.VACATED, Sighting.Kind.HUNG);
    }

    private Optional<Sighting> standing(ServiceName service) {
        return new SightingRules(context, service).probedOn(context.self());
    }

    private void spend(ServiceName service, ProbePurpose purpose) {
        var scope = prober.scope(service, purpose);
        if (!scope.isHeldHere()) {
            budget -= prober.resources(scope).size();
            prober.probe(service, purpose);
        }
    }
}
