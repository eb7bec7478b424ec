package org.quorate.event.loss;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.FenceTried;
import org.quorate.event.ClusterEvent.HostProbed;
import org.quorate.event.ClusterEvent.NodeLost;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.NodeSuspected.Sign;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.PowerAsked;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.Trace;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Incident;

/** The events of an incident that concern one lost node, and the moments by which {@link CauseRule} orders them. */
final class Facts {
    /** Allows for the time between two heartbeats, and for the nodes' clocks. */
    private static final long LEAST_SLACK = 1500;
    /** A member that has not been heard for so long was silent, whatever has removed it. */
    private static final long SILENCE = 3000;
    /** An older sign belongs to trouble that has passed. Removing a node that does not react can take this long. */
    private static final long SIGNS_LEAD = 30_000;
    /** Of more events about one loss, those around its epoch are read. That bounds the time for any record. */
    private static final int MOST_EVENTS = 1000;

    private final String node;
    private final boolean endedWithAll;
    private final boolean back;
    private final List<HistoryEvent> events;
    /** The nodes that have gone on without it. */
    private final List<String> survivors;
    private final long lostAt;
    /** What the other nodes have suspected, the oldest first. */
    private final List<At<NodeSuspected>> signs;
    private final long heardAt;

    /** An event of one type with its time. */
    record At<T>(long millis, T event) {}

    Facts(Incident incident, String node) {
        this.node = node;
        endedWithAll = incident.endedTogether().contains(node);
        back = incident.events().stream().dropWhile(one -> !isEndOf(one, node))
                .anyMatch(one -> one.members().contains(node));
        var about = incident.events().stream().filter(one -> isAbout(one, node)).toList();
        long before = about.stream().takeWhile(one -> !isEndOf(one, node)).count();
        events = about.stream().skip(Math.max(0, before - MOST_EVENTS / 2)).limit(MOST_EVENTS).toList();
        var losses = events.stream().filter(one -> one.event() instanceof NodeLost lost && lost.node().equals(node))
                .toList();
        survivors = losses.stream().flatMap(one -> one.nodes().stream()).distinct().toList();
        lostAt = !losses.isEmpty() ? losses.getFirst().atMillis()
                : noticed(Trace.RECORD_ENDED).mapToLong(At::millis).max().orElse(incident.beganMillis());
        var all = all(NodeSuspected.class).filter(one -> one.event().node().equals(node))
                .filter(one -> one.millis() >= lostAt - SIGNS_LEAD && one.millis() <= lostAt + LEAST_SLACK).toList();
        long firstAt = all.isEmpty() ? lostAt : all.getFirst().millis();
        // A silence is probed after a third of the token timeout, and ends the membership after all of it.
        var probed = all(HostProbed.class).filter(one -> one.millis() + 3 * one.event().silentMillis() >= firstAt)
                .map(one -> new At<>(one.millis(), one.event().silentMillis()));
        heardAt = Stream.concat(probed, all.stream().map(one -> new At<>(one.millis(), one.event().silentMillis())))
                .filter(one -> one.event() > 0).mapToLong(one -> one.millis() - one.event())
                .filter(heard -> heard <= lostAt).max().orElse(firstAt);
        // The node has outlived a silence after which it was heard again.
        signs = all.stream().filter(one -> !isSilence(one.event()) || one.millis() >= heardAt).toList();
    }

    /** Whether an event says something about the loss or the return of a node. */
    static boolean isAbout(HistoryEvent one, String node) {
        boolean own = one.nodes().equals(List.of(node));
        return switch (one.event()) {
            case ClusterEvent.GaveUp _, Noticed _ -> own;
            case NodeSuspected sign -> own || sign.node().equals(node);
            case NodeLost lost -> own || lost.node().equals(node);
            case HostProbed probed -> probed.node().equals(node);
            case PowerAsked asked -> asked.node().equals(node);
            case FenceTried tried -> tried.node().equals(node);
            case ClusterEvent.NodeFenced fenced -> fenced.node().equals(node);
            case ClusterEvent.NodeJoined joined -> joined.node().equals(node);
            case ClusterEvent.NodeLeft left -> left.node().equals(node);
            case Ordered order -> order.subject().equals(node);
            case ServiceChanged change ->
                    change.step() == ServiceChanged.Step.STOP_FAILED && change.node().equals(node);
            case ClusterEvent.DaemonStarted _, ClusterEvent.QuorumChanged _, ClusterEvent.ConfigChanged _,
                    ClusterEvent.CommandGiven _, ClusterEvent.WalkChanged _, ClusterEvent.CheckTimedOut _ -> false;
        };
    }

    static boolean isEndOf(HistoryEvent one, String node) {
        return one.event() instanceof NodeLost lost && lost.node().equals(node)
                || one.event() instanceof Noticed noticed && noticed.trace() == Trace.RECORD_ENDED
                        && one.nodes().contains(node);
    }

    private static boolean isSilence(NodeSuspected sign) {
        return sign.sign() == Sign.SILENT || sign.sign() == Sign.POWER_OFF;
    }

    /** The events, less what the others have seen and done in earlier trouble that the node has outlived. */
    List<HistoryEvent> events() {
        return events.stream().filter(one -> !isOutlived(one)).toList();
    }

    private boolean isOutlived(HistoryEvent one) {
        return switch (one.event()) {
            case NodeSuspected sign -> sign.node().equals(node) && one.atMillis() < suspectedAt();
            case HostProbed _, PowerAsked _ -> one.atMillis() < Math.min(heardAt, suspectedAt() - LEAST_SLACK);
            case FenceTried tried -> !tried.ordered() && one.atMillis() < heardAt - LEAST_SLACK;
            default -> false;
        };
    }

    boolean isBack() {
        return back;
    }

    boolean hasEndedWithAll() {
        return endedWithAll;
    }

    boolean isSurvivor(String other) {
        return survivors.contains(other);
    }

    /** When the node was last heard. Without any silence, that is the time of the first sign. */
    long heardAt() {
        return heardAt;
    }

    long lostAt() {
        return lostAt;
    }

    /** When another node first wanted to go on without it. */
    long suspectedAt() {
        return signs.isEmpty() ? lostAt : signs.getFirst().millis();
    }

    /** For how long it had been silent by then. */
    long silence() {
        return Math.max(0, suspectedAt() - heardAt);
    }

    /** How far apart two times may be that mean the same moment. A node looks at itself four times per token. */
    long slack() {
        return Math.max(LEAST_SLACK, silence() / 3);
    }

    /** Whether its heartbeats had stopped before anything else was held against it. */
    boolean fellSilent() {
        return !signs.isEmpty() && isSilence(signs.getFirst().event()) || silence() >= SILENCE;
    }

    Optional<Sign> firstSign() {
        return signs.stream().findFirst().map(one -> one.event().sign());
    }

    boolean has(Sign sign) {
        return signs.stream().anyMatch(one -> one.event().sign() == sign);
    }

    boolean has(Trace trace) {
        return noticed(trace).findAny().isPresent();
    }

    /** Whether a probe during this silence got this answer. */
    boolean has(HostProbed.Answer answer) {
        return all(HostProbed.class).anyMatch(one -> one.event().answer() == answer && one.millis() >= heardAt);
    }

    Stream<At<Noticed>> noticed(Trace trace) {
        return all(Noticed.class).filter(one -> one.event().trace() == trace);
    }

    /** The events of a type, the oldest first. */
    <T extends ClusterEvent> Stream<At<T>> all(Class<T> type) {
        return where(type, _ -> true);
    }

    /** Those that the node has recorded itself. */
    <T extends ClusterEvent> Stream<At<T>> own(Class<T> type) {
        return where(type, one -> one.nodes().equals(List.of(node)));
    }

    private <T extends ClusterEvent> Stream<At<T>> where(Class<T> type, Predicate<HistoryEvent> wanted) {
        return events.stream().filter(one -> type.isInstance(one.event()) && wanted.test(one))
                .map(one -> new At<>(one.atMillis(), type.cast(one.event())));
    }
}
