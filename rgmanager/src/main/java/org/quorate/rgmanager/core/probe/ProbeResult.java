package org.quorate.rgmanager.core.probe;

import static org.quorate.api.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.probe.Reading.State;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.wire.internal.Sighting;
import org.quorate.wire.internal.Sighting.Kind;

/** The {@link Sighting} that follows from this node's readings of one service. */
record ProbeResult(ProbeScope scope, Credibility credibility, List<Reading> readings) {
    private static final int LONGEST_OUTPUT = 200;

    /** Empty if there is nothing of note. */
    Optional<Sighting> sighting() {
        return scope.isHeldHere() ? ofHolder() : role().or(this::copy).or(this::doubt);
    }

    /** The paths of the resources that need no start. */
    List<String> active() {
        return readings.stream().filter(credibility::proves).map(reading -> reading.use().path()).toList();
    }

    /** Whether it is known of every resource that it is stopped, or of one that somebody runs it. */
    boolean isCertain() {
        return copy().isPresent() || content().count() == scope.unshared().count()
                && content().allMatch(reading -> reading.is(State.INACTIVE) || reading.is(State.NOT_INSTALLED));
    }

    private Stream<Reading> content() {
        return readings.stream().filter(reading -> !reading.isOfRole());
    }

    private boolean hasRoles() {
        return !scope.by().replicated().promoted(scope.service()).isEmpty();
    }

    private Optional<Sighting> ofHolder() {
        if (!scope.includesOwn(scope.service())) {
            return scope.standing();
        }
        return misplaced().or(this::vacated);
    }

    /** The holder reports this too, because its own stop may not end it. */
    private Optional<Sighting> misplaced() {
        return first(State.MISPLACED).map(reading -> seen(Kind.MISPLACED, reading));
    }

    private Optional<Sighting> vacated() {
        var own = readings.stream().filter(reading -> reading.isOfRole() == hasRoles()).toList();
        return own.stream().filter(reading -> reading.isOfRole() || reading.is(State.INACTIVE)).findFirst()
                .filter(_ -> own.stream().noneMatch(reading -> credibility.proves(reading)
                        || reading.is(State.PROMOTED) || reading.is(State.TIMED_OUT)))
                .map(reading -> seen(Kind.VACATED, reading));
    }

    private Optional<Sighting> role() {
        return scope.includesRole() || !hasRoles() ? first(State.PROMOTED).map(reading -> seen(Kind.PROMOTED, reading))
                : scope.standing().filter(seen -> seen.is(Kind.PROMOTED));
    }

    private Optional<Sighting> copy() {
        var active = content().filter(credibility::proves).toList();
        return misplaced()
                .or(() -> active.stream().filter(reading -> reading.hasState() && hasRunTwice(reading)).findFirst()
                        .map(reading -> seen(Kind.DUPLICATE, reading)))
                .or(() -> active.stream().findFirst().map(first -> seen(isWhole() ? Kind.WHOLE : Kind.PART, first)));
    }

    private boolean isWhole() {
        return !hasRoles() && content().allMatch(reading -> credibility.proves(reading) || credibility.isOpen(reading));
    }

    private boolean hasRunTwice(Reading reading) {
        var context = scope.context();
        var record = context.record(scope.service());
        return was(Kind.DUPLICATE) || record.is(STARTED) && !record.frozen()
                && context.configuration().hasResource(reading.use().path())
                && !new SightingRules(context, scope.service()).hasVacated(record.owner());
    }

    /** A probe without an answer does not end what an earlier one has seen of the same resource. */
    private Optional<Sighting> doubt() {
        var open = readings.stream().filter(reading -> reading.is(State.TIMED_OUT) || reading.is(State.ERROR)).toList();
        return scope.standing().filter(seen -> seen.kind().isStray()
                        && Stream.concat(open.stream().map(Reading::use), unread())
                                .anyMatch(use -> use.path().equals(seen.resource())))
                .or(() -> open.stream().filter(reading -> reading.is(State.TIMED_OUT) && reading.isExclusive())
                        .findFirst().map(reading -> seen(afterTimeout(), reading)))
                .or(() -> open.stream().filter(reading -> reading.is(State.TIMED_OUT)
                        || reading.use().resource().rule().probes()).findFirst()
                        .map(reading -> seen(Kind.UNKNOWN, reading)));
    }

    /** The resources that the probe has left out, as it does while this node has their locks. */
    private Stream<TreeNode> unread() {
        return scope.unshared().filter(use -> !scope.includes(use));
    }

    private Kind afterTimeout() {
        if (was(Kind.WAIVED)) {
            return Kind.WAIVED;
        }
        return scope.purpose().takesCharge() || was(Kind.HUNG) ? Kind.HUNG : Kind.UNKNOWN;
    }

    private boolean was(Kind kind) {
        return scope.standing().filter(seen -> seen.is(kind)).isPresent();
    }

    private Optional<Reading> first(State state) {
        return readings.stream().filter(reading -> reading.is(state)).findFirst();
    }

    /** The same finding keeps its first time, so that a repeated probe writes nothing. */
    private Sighting seen(Kind kind, Reading reading) {
        String path = reading.use().path();
        return scope.standing().filter(seen -> seen.is(kind) && seen.resource().equals(path)).orElseGet(() ->
                new Sighting(scope.service(), scope.context().self(), kind, path, scope.context().wallSeconds(),
                        scope.by().version(), cut(reading.output())));
    }

    /** As much of an agent's output as all members keep. */
    static String cut(String output) {
        return output.substring(0, output.offsetByCodePoints(0,
                Math.min(output.codePointCount(0, output.length()), LONGEST_OUTPUT)));
    }
}
