package org.quorate.cman.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.core.message.CmanMessage.Info;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.ViewId;
import org.quorate.time.Moment;

/**
 * The members' reports in the current view and round. It is complete when all have been heard but those without
 * whom all others want to go on.
 */
final class Exchange {
    private static final ViewId NONE = new ViewId("", -1);
    /** How late a repeated question may come and still count as a retry. */
    private static final Duration LATENESS = Duration.ofMillis(800);

    /** The newest of each peer. */
    private final TreeMap<Peer, Info> heard = new TreeMap<>();
    /** Peers of the view without whom this one goes on, until they are out of the view, and why. */
    private final TreeMap<Peer, Complaint> without = new TreeMap<>();
    /** Since when something is awaited of a peer that says nothing at all. */
    private final TreeMap<Peer, Moment> silentSince = new TreeMap<>();
    /** Peers that ask for what they have been told in this round, since when without a pause, and when last. */
    private final TreeMap<Peer, Asking> asking = new TreeMap<>();
    /** The peers of {@link #members} whose entry in {@link #heard} is not of this round. */
    private final TreeSet<Peer> unheard = new TreeSet<>();
    /** The greatest round of this view that a peer has begun; reset with each view. */
    private int latestRound;
    /** Whether a report of this view had complaints; reset with each view. */
    private boolean disputed;
    /** The transport's current view; NONE before the first. */
    private ViewId view = NONE;
    /** The peers of {@link #view}, sorted; changes only with it. */
    private List<Peer> members = List.of();
    /** The round within {@link #view}; reset to 0 with each view. */
    private int round;
    /** This node's report for this round; null between entering a view and beginning a round. */
    private Info mine;
    /** Whether this round is complete, which happens at most once; false while {@link #mine} is null. */
    private boolean completed;

    private record Asking(Moment since, Moment last) {}

    /** Enters a view; what was said about it before stays known. */
    void enter(ViewId newView, List<Peer> peers) {
        view = newView;
        members = peers.stream().sorted().toList();
        round = 0;
        mine = null;
        completed = false;
        var present = new TreeSet<>(members);
        heard.entrySet().removeIf(e -> !present.contains(e.getKey()) && e.getValue().view().number() <= view.number());
        without.keySet().retainAll(present);
        silentSince.keySet().retainAll(present);
        unheard.clear();
        latestRound = 0;
        disputed = false;
        members.forEach(this::summarize);
    }

    /** Updates the summaries for one peer, so that a report costs no pass over all members. */
    private void summarize(Peer member) {
        var info = heard.get(member);
        if (isOfThisRound(info)) {
            unheard.remove(member);
        } else {
            unheard.add(member);
        }
        if (info != null && info.view().equals(view)) {
            latestRound = Math.max(latestRound, info.round());
            disputed |= !info.complaints().isEmpty();
        }
    }

    /** Begins a round with what this peer says of itself. */
    Info begin(int newRound, Peer self, NodeReport node, Moment now) {
        round = newRound;
        completed = false;
        asking.clear();
        mine = new Info(view, round, node, List.copyOf(without.values()));
        heard.put(self, mine);
        members.forEach(this::summarize);
        missing().forEach(peer -> silentSince.putIfAbsent(peer, now));
        return mine;
    }

    /** Takes up what a peer says, unless something newer was heard of it. */
    void hear(Peer from, Info info) {
        silentSince.remove(from);
        var known = heard.get(from);
        if (known == null || !info.isOlderThan(known)) {
            heard.put(from, info);
            if (Collections.binarySearch(members, from) >= 0) {
                summarize(from);
            }
        }
    }

    /** Whether all peers that count have been heard in this round and want to go on without the same, told once. */
    boolean completesNow() {
        if (completed || mine == null || !without.keySet().containsAll(unheard)
                || !Complaints.agree(new TreeSet<>(without.keySet()), said())) {
            return false;
        }
        completed = true;
        silentSince.clear();
        return true;
    }

    /**
     * Whether this peer wants to go on without others now than it has said, because of what it heard in this round:
     * from all that count, or from all but those of whom all others complain.
     */
    boolean changesItsMind() {
        if (completed || mine == null || !disputed) {
            return false;
        }
        var said = said();
        var missing = missing();
        said.keySet().removeAll(missing);
        if (!missing.isEmpty() && (said.size() < 2 || !Complaints.allComplain(mine.node().peer(), missing, said))) {
            return false;
        }
        boolean changed = false;
        for (var complaint : Complaints.resolve(said)) {
            // The first to miss several peers looks deaf until the others miss them too; only they can tell.
            if (complaint.of().equals(mine.node().peer()) && !Complaints.anyOf(complaint.of(), said)) {
                continue;
            }
            changed |= without.putIfAbsent(complaint.of(), complaint) == null;
        }
        return changed;
    }

    /** Goes on without a peer from the next round on; false where that is settled. */
    boolean complain(Peer of, String why) {
        return members.contains(of) && without.putIfAbsent(of, new Complaint(of, why)) == null;
    }

    void countSilenceFrom(Moment now) {
        silentSince.replaceAll((_, _) -> now);
    }

    /** Whether nobody is missing but peers that have said nothing at all for so long. */
    boolean waitsForSilent(Moment now, Duration limit) {
        var missing = missing();
        missing.forEach(peer -> silentSince.putIfAbsent(peer, now));
        return !missing.isEmpty() && missing.stream().noneMatch(p -> now.isBefore(silentSince.get(p).plus(limit)));
    }

    /** Whether a peer has asked for this round, which is complete, for so long: what it is told does not reach it. */
    boolean isDeaf(Peer from, Moment now, Duration retry, Duration limit) {
        if (!completed) {
            return false;
        }
        var known = asking.get(from);
        boolean goesOn = known != null && now.isBefore(known.last().plus(retry).plus(LATENESS));
        asking.put(from, new Asking(goesOn ? known.since() : now, now));
        return goesOn && !now.isBefore(known.since().plus(limit));
    }

    /** What has been said in this round by all that count but those of whom somebody complains. */
    List<NodeReport> heardBut(List<Complaint> complaints) {
        return counting().stream()
                .filter(p -> isOfThisRound(heard.get(p)) && complaints.stream().noneMatch(c -> c.of().equals(p)))
                .map(p -> heard.get(p).node())
                .toList();
    }

    /** Without whom this peer goes on. */
    List<Complaint> without() {
        return List.copyOf(without.values());
    }

    /** Why the others go on without this peer; null if they do not. */
    Complaint against(Peer self) {
        return without.get(self);
    }

    /** Why more peers want to go on without this one than it would go on with; null if they do not. */
    Complaint outvoted(Peer self) {
        Complaint first = null;
        int many = 0;
        for (var peer : members) {
            var info = heard.get(peer);
            if (info != null && info.view().equals(view)) {
                for (var complaint : info.complaints()) {
                    if (complaint.of().equals(self)) {
                        many++;
                        first = first == null ? complaint : first;
                    }
                }
            }
        }
        return many > members.size() - many ? first : null;
    }

    private SortedMap<Peer, List<Complaint>> said() {
        var said = new TreeMap<Peer, List<Complaint>>();
        for (var peer : counting()) {
            var info = heard.get(peer);
            said.put(peer, info == null || info.complaints().isEmpty() ? List.of() : info.complaints().stream()
                    .filter(c -> members.contains(c.of()))
                    .toList());
        }
        return said;
    }

    /** The peers of the view, less those without whom this one goes on. */
    List<Peer> counting() {
        return without.isEmpty() ? members : members.stream().filter(p -> !without.containsKey(p)).toList();
    }

    /** Peers not heard in this round. */
    List<Peer> missing() {
        return unheard.stream().filter(peer -> !without.containsKey(peer)).toList();
    }

    private boolean isOfThisRound(Info info) {
        return info != null && info.view().equals(view) && info.round() == round;
    }

    /** What all peers that count said; only once they are complete. */
    List<NodeReport> nodes() {
        return counting().stream().map(p -> heard.get(p).node()).toList();
    }

    boolean completed() {
        return completed;
    }

    /** The greatest round that any peer of this view has begun. */
    int latestRound() {
        return latestRound;
    }

    boolean isIn(ViewId asked, int askedRound) {
        return view.equals(asked) && round == askedRound;
    }

    ViewId view() {
        return view;
    }

    int round() {
        return round;
    }

    Info mine() {
        return mine;
    }
}
