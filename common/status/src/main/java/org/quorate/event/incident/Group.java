package org.quorate.event.incident;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.NodeFenced;
import org.quorate.event.ClusterEvent.NodeLost;

/** An incident while {@link Grouping} collects its events. */
final class Group {
    private Incident.Kind kind;
    private String id;
    private List<String> subjects = List.of();
    /** The time of its latest event. */
    private long lastMillis;
    /** Its {@link NodeLost} events, from all sides of a split. */
    private final Set<Loss> losses = new LinkedHashSet<>();
    /** The lost nodes whose loss only their own records show. */
    private final Set<String> unseen = new HashSet<>();
    /** The time of its first loss. */
    private long firstLossMillis = Long.MAX_VALUE;
    private final Set<String> fenced = new HashSet<>();
    /** The lost nodes that are members again. */
    private final Set<String> returned = new HashSet<>();
    /** The incident that this one has turned out to be a part of; else itself. */
    private Group root = this;

    /** The word of some nodes that another is lost, however often they give it. */
    private record Loss(String node, List<String> seers, boolean quorate) {}

    Group(Incident.Kind kind, String id, List<String> subjects) {
        becomes(kind, id, subjects);
    }

    /** The cause is known better now. */
    void becomes(Incident.Kind newKind, String newId, List<String> newSubjects) {
        kind = newKind;
        id = newId;
        subjects = newSubjects;
    }

    /** All its events belong to a loss. That is never merged itself. */
    void mergeInto(Group loss) {
        root = loss;
    }

    Group root() {
        return root;
    }

    void isAbout(String subject) {
        subjects = List.of(subject);
    }

    void add(HistoryEvent one) {
        lastMillis = one.atMillis();
        if (kind != Incident.Kind.NODE_LOST) {
            return;
        }
        if (one.event() instanceof NodeLost lost && losses.add(new Loss(lost.node(), one.nodes(), lost.quorate()))) {
            firstLossMillis = Math.min(firstLossMillis, one.atMillis());
            findLostNodes();
        } else if (one.event() instanceof NodeFenced done && !done.how().equals(NodeFenced.REJOINED)
                && fenced.add(done.node())) {
            findLostNodes();
        }
    }

    /** A member has failed, and no other has recorded that. */
    void loseUnseen(String node, long atMillis) {
        unseen.add(node);
        firstLossMillis = Math.min(firstLossMillis, atMillis);
        findLostNodes();
    }

    boolean hasLostUnseen(String node) {
        return unseen.contains(node);
    }

    /**
     * After a split, each side says that it has lost the other. The word of a side does not count if its nodes were
     * fenced, or if it lacked the quorum with which the other side went on.
     */
    private void findLostNodes() {
        var outvoted = losses.stream().filter(Loss::quorate).map(Loss::node).collect(Collectors.toSet());
        var seen = losses.stream().filter(one -> fenced.contains(one.node()) || !one.seers().stream()
                        .allMatch(seer -> fenced.contains(seer) || !one.quorate() && outvoted.contains(seer)))
                .map(Loss::node);
        subjects = Stream.concat(seen, unseen.stream()).distinct().sorted().toList();
    }

    /** Whether this is the loss of a node that has not returned. */
    boolean misses(String node) {
        return kind == Incident.Kind.NODE_LOST && subjects.contains(node) && !returned.contains(node);
    }

    void returned(String node) {
        returned.add(node);
    }

    /** Whether a further loss at this time probably has the same cause. */
    boolean takesLoss(long atMillis, long withinMillis) {
        return returned.isEmpty() && Math.abs(atMillis - firstLossMillis) <= withinMillis;
    }

    boolean is(Incident.Kind one) {
        return kind == one;
    }

    boolean isFault() {
        return is(Incident.Kind.NODE_LOST) || is(Incident.Kind.SERVICE_FAILED);
    }

    List<String> subjects() {
        return subjects;
    }

    long lastMillis() {
        return lastMillis;
    }

    Incident toIncident(List<HistoryEvent> events, List<Outage> outages) {
        return new Incident(id, kind, subjects, events, outages);
    }
}
