package org.quorate.rgmanager.core.probe;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.Sighting.Credence;
import org.quorate.rgmanager.core.part.Identity.Match;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.probe.Reading.State;

/** The weight of each of this node's readings of one service. */
record Evidence(ProbeScope scope, Credibility credibility, Identities identities, List<Reading> readings) {
    /** The credences of all readings, which tell whether another node's report has changed anything. */
    List<Optional<Credence>> credences() {
        return readings.stream().map(this::credence).toList();
    }

    /** How far a reading counts; empty if it shows nothing of note. */
    Optional<Credence> credence(Reading reading) {
        if (reading.isUnanswered()) {
            return Optional.of(ofDoubt(reading));
        }
        return Optional.of(reading).filter(_ -> credibility.proves(reading)
                || reading.is(State.MISPLACED, State.PROMOTED)).map(this::ofCopy);
    }

    boolean has(Reading reading, Credence credence) {
        return credence(reading).equals(Optional.of(credence));
    }

    /** A status check that fails in an unusual way has often met a program that is under repair. */
    private Credence ofDoubt(Reading reading) {
        if (reading.is(State.TIMED_OUT) || !reading.isOfStatusCheck()) {
            return Credence.FULL;
        }
        return credibility.doubts(reading) ? Credence.DOUBTED
                : reading.isExclusive() ? Credence.FULL : Credence.NAME_ONLY;
    }

    private Credence ofCopy(Reading reading) {
        var use = reading.use();
        boolean hasNoNamesakes = PartNames.isIdentifiable(use) && PartNames.identified(use).isEmpty();
        if (hasNoNamesakes || identities.match(reading, scope) == Match.SAME) {
            return Credence.FULL;
        }
        // A program on the node's own disk, or a volume of its own group, is its own too.
        if (readings.stream().anyMatch(this::isNamesake)) {
            return Credence.NAMESAKE;
        }
        if (PartNames.identified(use).isPresent() || reading.is(State.MISPLACED) && scope.disk(use).isPresent()) {
            // If the other nodes have another object, a start there adds no owner to this one.
            boolean differs = identities.match(reading, scope) == Match.OTHER;
            return differs && credibility.doubts(reading) ? Credence.DOUBTED
                    : scope.mayRunHere() && !differs ? Credence.FULL : Credence.NAME_ONLY;
        }
        // The others may only echo the copy that runs here, together with the service's address or disk.
        boolean doubted = credibility.doubts(reading) && readings.stream().noneMatch(other ->
                PartNames.isIdentifiable(other.use()) && other.is(State.ACTIVE) && has(other, Credence.FULL));
        return doubted || scope.lacksAnAgent() ? Credence.DOUBTED : Credence.NAME_ONLY;
    }

    /** Until a service has had an owner, a permitted node that runs a resource as configured is as good as one. */
    private boolean isNamesake(Reading reading) {
        return reading.is(State.ACTIVE, State.MISPLACED) && identities.match(reading, scope) == Match.OTHER
                && !(reading.is(State.ACTIVE) && scope.mayRunHere() && identities.isMissing(reading.use()));
    }

    /** Whether a reading counts as a copy that is active as configured. */
    boolean isActive(Reading reading) {
        return reading.is(State.ACTIVE) && (has(reading, Credence.FULL) || has(reading, Credence.NAME_ONLY));
    }

    /** Whether the start of a resource is left out. A needless start harms a script less than a missing one. */
    boolean needsNoStart(Reading reading) {
        return replacesStart(reading) && (isSupported() || !credibility.isUnproven(reading)
                && (reading.use().resource().rule().probes() || !scope.isAnotherStarting()));
    }

    /** Whether a reading can stand for a start. Another service may explain a success that nothing else supports. */
    boolean replacesStart(Reading reading) {
        return isActive(reading) && (!credibility.mayBeExplained(reading) || isSupported());
    }

    private boolean isSupported() {
        return scope.wasVacated() || readings.stream().anyMatch(other -> other.is(State.ACTIVE)
                && has(other, Credence.FULL) && !isUncompared(other));
    }

    /** Before a first start, a node that is alone cannot tell its own disk from the shared one. */
    private boolean isUncompared(Reading reading) {
        return reading.identity().isKnown() && identities.match(reading, scope) == Match.UNKNOWN;
    }
}
