package org.quorate.rgmanager.core.probe;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.Sighting.UNANSWERED;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.protocol.rgmanager.Sighting.Credence;
import org.quorate.protocol.rgmanager.Sighting.Kind;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.probe.Reading.State;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The {@link Sighting} that follows from this node's readings of one service. */
record ProbeResult(ProbeScope scope, Evidence evidence) {
    private static final int LONGEST_OUTPUT = 200;

    /** The finding that matters most; empty if there is nothing of note. */
    Optional<Sighting> sighting() {
        if (scope.isHeldHere() && !scope.includesOwn(scope.service())) {
            return scope.standing();
        }
        return overruled().or(() -> scope.isHeldHere() ? misplaced(Credence.FULL)
                .or(() -> misplaced(Credence.NAME_ONLY)).or(this::vacated) : ofStandby());
    }

    private Optional<Sighting> ofStandby() {
        return role().or(() -> copy(Credence.FULL)).or(() -> unconfirmed().filter(Sighting::isIdentifiedCopy))
                .or(this::hung).or(() -> copy(Credence.NAME_ONLY)).or(this::unconfirmed)
                .or(() -> doubt(Credence.NAME_ONLY)).or(() -> doubt(Credence.FULL)).or(() -> copy(Credence.NAMESAKE))
                .or(() -> copy(Credence.DOUBTED)).or(() -> doubt(Credence.DOUBTED));
    }

    /** The paths of the resources that need no start. */
    List<String> active() {
        return overruled().isPresent() ? List.of()
                : readings().filter(evidence::needsNoStart).map(reading -> reading.use().path()).toList();
    }

    /** Whether it is known of every resource that it is stopped, or of one that somebody runs it. */
    boolean isCertain() {
        return content().anyMatch(reading -> !reading.isUnanswered() && evidence.credence(reading)
                        .filter(credence -> credence != Credence.DOUBTED).isPresent())
                || content().count() == scope.unshared().count()
                        && content().allMatch(reading -> reading.is(State.INACTIVE, State.NOT_INSTALLED));
    }

    private Stream<Reading> readings() {
        return evidence.readings().stream();
    }

    private Stream<Reading> content() {
        return readings().filter(reading -> !reading.isOfRole());
    }

    private Stream<Reading> notable() {
        return readings().filter(reading -> evidence.credence(reading).isPresent());
    }

    private boolean hasRoles() {
        return !scope.by().replicated().promoted(scope.service()).isEmpty();
    }

    /** The finding that an administrator has overruled, as long as it lasts and nothing else has been found. */
    private Optional<Sighting> overruled() {
        return scope.standing().filter(seen -> seen.has(Credence.OVERRULED))
                .filter(seen -> notable().allMatch(reading -> covers(seen, reading)))
                .filter(seen -> Stream.concat(notable().map(Reading::use), unread())
                        .anyMatch(use -> seen.resources().contains(use.path())));
    }

    private boolean covers(Sighting seen, Reading reading) {
        String path = reading.use().path();
        if (reading.isUnanswered()) {
            return seen.resources().contains(path) || !reading.isExclusive() || !scope.purpose().takesCharge();
        }
        String before = seen.found().getOrDefault(path, seen.found().isEmpty() ? "" : UNANSWERED);
        return !before.equals(UNANSWERED) && reading.identity().compare(new Identity(before)) != Identity.Match.OTHER;
    }

    /** The holder reports this too, because its own stop may not end it. */
    private Optional<Sighting> misplaced(Credence credence) {
        return readings().filter(reading -> reading.is(State.MISPLACED) && evidence.has(reading, credence)).findFirst()
                .map(reading -> seen(Kind.MISPLACED, reading));
    }

    private Optional<Sighting> vacated() {
        var own = readings().filter(reading -> reading.isOfRole() == hasRoles()).toList();
        return own.stream().filter(reading -> reading.isOfRole() || reading.is(State.INACTIVE)).findFirst()
                .filter(_ -> own.stream().noneMatch(reading -> evidence.credibility().proves(reading)
                        || reading.is(State.PROMOTED, State.TIMED_OUT)))
                .map(reading -> seen(Kind.VACATED, reading));
    }

    private Optional<Sighting> role() {
        return scope.includesRole() || !hasRoles() ? readings().filter(reading -> reading.is(State.PROMOTED))
                .findFirst().map(reading -> seen(Kind.PROMOTED, reading))
                : scope.standing().filter(seen -> seen.is(Kind.PROMOTED));
    }

    private Optional<Sighting> copy(Credence credence) {
        var active = content().filter(reading -> reading.is(State.ACTIVE) && evidence.has(reading, credence)).toList();
        return misplaced(credence)
                .or(() -> active.stream().filter(reading -> credence == Credence.FULL && reading.hasState()
                        && hasRunTwice(reading)).findFirst().map(reading -> seen(Kind.DUPLICATE, reading)))
                .or(() -> active.stream().findFirst().map(first -> seen(isWhole() ? Kind.WHOLE : Kind.PART, first)));
    }

    private boolean isWhole() {
        return !hasRoles() && content().allMatch(reading -> evidence.replacesStart(reading)
                || evidence.credibility().isOpen(reading));
    }

    private boolean hasRunTwice(Reading reading) {
        var record = scope.context().record(scope.service());
        return was(Kind.DUPLICATE) || record.is(STARTED) && !record.frozen()
                && scope.context().configuration().hasResource(reading.use().path()) && !scope.wasVacated();
    }

    /** A probe without an answer does not end what an earlier one has seen of the same resource. */
    private Optional<Sighting> unconfirmed() {
        return scope.standing().filter(seen -> seen.kind().isStray() && !seen.has(Credence.OVERRULED)
                && Stream.concat(readings().filter(reading -> reading.is(State.TIMED_OUT, State.ERROR))
                        .map(Reading::use), unread()).anyMatch(use -> use.path().equals(seen.resource())));
    }

    private Optional<Sighting> hung() {
        var kind = was(Kind.WAIVED) ? Kind.WAIVED : Kind.HUNG;
        return readings().filter(reading -> reading.isUnanswered() && reading.isExclusive()
                        && evidence.has(reading, Credence.FULL) && (scope.purpose().takesCharge() || was(kind)))
                .findFirst().map(reading -> seen(kind, reading));
    }

    private Optional<Sighting> doubt(Credence credence) {
        return readings().filter(reading -> reading.isUnanswered() && evidence.has(reading, credence))
                .min(Comparator.comparing(reading -> !reading.isExclusive()))
                .map(reading -> seen(Kind.UNKNOWN, reading));
    }

    /** The resources that the probe has left out, as it does while this node has their locks. */
    private Stream<TreeNode> unread() {
        return scope.unshared().filter(use -> !scope.includes(use));
    }

    private boolean was(Kind kind) {
        return scope.standing().filter(seen -> seen.is(kind) && !seen.has(Credence.OVERRULED)).isPresent();
    }

    /** The same finding keeps its first time and words, so that a repeated probe writes nothing. */
    private Sighting seen(Kind kind, Reading reading) {
        String path = reading.use().path();
        var credence = kind == Kind.VACATED ? Credence.FULL : evidence.credence(reading).orElseThrow();
        var first = scope.standing().filter(seen -> seen.is(kind) && seen.resource().equals(path)).orElseGet(() ->
                new Sighting(scope.service(), scope.context().self(), kind, path, scope.context().wallSeconds(),
                        scope.by().version(), cut(reading.output())));
        return new Sighting(first.service(), first.node(), kind, path, first.since(), first.version(), first.output(),
                credence, kind == Kind.VACATED ? null : found());
    }

    private SortedMap<String, String> found() {
        var found = new TreeMap<String, String>();
        notable().forEach(reading ->
                found.put(reading.use().path(), reading.isUnanswered() ? UNANSWERED : reading.identity().text()));
        return found;
    }

    /** As much of an agent's output as all members keep. */
    static String cut(String output) {
        return output.substring(0, output.offsetByCodePoints(0,
                Math.min(output.codePointCount(0, output.length()), LONGEST_OUTPUT)));
    }
}
