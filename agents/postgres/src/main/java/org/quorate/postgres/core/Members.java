package org.quorate.postgres.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/**
 * Keeps the record true while replicas come and go. After each step, every standby that can confirm a commit is a
 * member, or else there are no members.
 */
final class Members {
    /** How long commits go on waiting for a replica whose instance runs, but which is not connected. */
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final long UNKNOWN = -1;

    /** Since when each standby has not been connected. */
    private final SortedMap<String, Moment> missingSince = new TreeMap<>();
    /** The replicas that were seen ahead of the server. Each stays here until its instance gives up its copy. */
    private final SortedMap<String, Long> ahead = new TreeMap<>();
    /** Whether commits are known to wait. They begin to only when the checkpointer has read the setting. */
    private boolean commitsWait;
    /** Whether checkpoints were asked for to find that out, since the standbys were last empty. */
    private boolean confirming;
    /** Whether all senders were seen to go by the present standbys, after commits were known to wait. */
    private boolean sendersAgree;
    /** The end of the WAL at a moment after that, or {@link #UNKNOWN}. Later commits wait for the standbys. */
    private long barrier = UNKNOWN;
    /** The call in which the standbys were last changed. */
    private Optional<Call> changedIn = Optional.empty();
    /** Whether the record that this node sees may be from a write that has failed, and has reached no other. */
    private boolean recordInDoubt = true;

    /** The server has had standbys since its start, so its commits wait. */
    void promoted() {
        missingSince.clear();
        ahead.clear();
        forgetCoverage();
        commitsWait = true;
        recordInDoubt = false;
    }

    /** The nodes that stream, and could be members. */
    static List<String> connected(Round round) {
        var standbys = standbys(round).nodes();
        // If all connections are in use, only the number of senders is known.
        var nodes = round.server().session().map(session -> session.senders().stream()
                        .filter(sender -> sender.caughtUp() || standbys.contains(sender.node()))
                        .map(Session.Sender::node))
                .orElseGet(() -> standbys.stream().filter(_ -> round.server().helpers().senders() > 0));
        return nodes.filter(node -> round.view().state(node).equals(NodeState.REPLICA)).distinct().sorted().toList();
    }

    static Standbys standbys(Round round) {
        return round.server().session().map(Session::standbys).orElse(round.server().wiring().standbys());
    }

    /**
     * Adds the next steps, if any are due.
     *
     * @return whether the members are about to change, so that a short wait pays
     */
    boolean tend(Round round) {
        var record = round.record();
        var current = standbys(round);
        noteAhead(round);
        var wanted = wanted(round, current);
        var target = round.options.standbysFor(wanted);
        var wiring = Wiring.sending(target, round.call.isCheck() ? Slots.awaited(round, wanted)
                : round.server().wiring().awaitedSlots().stream().filter(Slots.namesOf(wanted)::contains).toList());
        if (round.options.synchronous() == Options.Synchronous.OFF) {
            store(round.configure(wiring), wanted);
            return false;
        }
        if (!current.isWithin(current.nodes())) {
            commitsWait = false;
            confirming = false;
        }
        if (!current.equals(target) || !round.server().wiring().standbys().equals(target)) {
            // A server with a mistake in its configuration ignores the change, so it is made only once in a call.
            if (!round.server().wiring().standbys().equals(target) || !changedIn.equals(Optional.of(round.call))) {
                change(round, current, wanted, wiring);
            }
            return false;
        }
        round.configure(wiring);
        commitsWait |= !record.members().isEmpty() && current.isWithin(record.members());
        if (wanted.isEmpty() || wanted.equals(record.members())) {
            store(round, wanted);
            return false;
        }
        return admit(round, wanted);
    }

    /** Such a replica looks like any other once the server has written more, but it still has another history. */
    private void noteAhead(Round round) {
        ahead.keySet().removeIf(node -> !round.view().state(node).hasCopy());
        round.server().session().ifPresent(session -> session.senders().stream().filter(Session.Sender::ahead)
                .forEach(sender -> ahead.putIfAbsent(sender.node(), sender.flushed())));
    }

    /** Those of the {@link #connected} nodes that have not been ahead of the server. */
    List<String> following(Round round) {
        return connected(round).stream().filter(node -> !ahead.containsKey(node)).toList();
    }

    Stream<Trouble> troubles() {
        return ahead.entrySet().stream().map(replica -> Trouble.impossible(replica.getKey() + " has WAL up to "
                + Flaw.lsn(replica.getValue()) + " that this primary never wrote, so this node's data was rolled back;"
                + " save what you need from that replica, and then 'quorate postgres clone' replaces it"));
    }

    private List<String> wanted(Round round, Standbys current) {
        var connected = following(round).stream().filter(node -> !round.options.neverSynchronous().contains(node))
                .toList();
        var known = (current.nodes().isEmpty() ? round.record().members() : current.nodes()).stream()
                .filter(node -> !ahead.containsKey(node)).toList();
        var missing = known.stream().filter(node -> !connected.contains(node)).toList();
        missingSince.keySet().retainAll(missing);
        missing.forEach(node -> missingSince.putIfAbsent(node, round.now));
        if (connected.isEmpty() && round.options.synchronous() == Options.Synchronous.STRICT) {
            // The last ones stay members, unless one of them waits to be replaced by a clone.
            return round.record().members().stream().anyMatch(node -> round.view().state(node).disclaimsCopy())
                    ? List.of() : known;
        }
        return Stream.concat(connected.stream(), missing.stream().filter(node -> round.view().state(node).hasCopy()
                && !round.hasLasted(missingSince.get(node), GRACE))).sorted().toList();
    }

    /** The record is stored even if it looks unchanged, since an earlier write may have reached only this node. */
    private void change(Round round, Standbys current, List<String> wanted, Wiring wiring) {
        var members = round.record().members();
        // The commits that such a replica has confirmed may be on no member.
        boolean widens = !wanted.isEmpty() && !members.isEmpty() && current.isWithin(members)
                && members.stream().noneMatch(ahead::containsKey)
                && round.server().wiring().standbys().isWithin(members);
        changedIn = Optional.of(round.call);
        forgetCoverage();
        if (wiring.standbys().equals(Standbys.NONE)) {
            commitsWait = false;
            confirming = false;
        }
        round.then(new Step.Store(round.record().withMembers(
                        widens ? Stream.concat(members.stream(), wanted.stream()).toList() : List.of())))
                .then(new Step.Configure(wiring)).say("commits now wait for " + switch (wiring.standbys().kind()) {
                    case NODES -> "one of " + String.join(" ", wanted);
                    case BLOCKED, FOREIGN -> "a replica to return";
                    case NONE -> "no replica, since none is left";
                });
    }

    private void forgetCoverage() {
        sendersAgree = false;
        barrier = UNKNOWN;
    }

    private void store(Round round, List<String> members) {
        if (recordInDoubt || !members.equals(round.record().members())) {
            recordInDoubt = false;
            round.then(new Step.Store(round.record().withMembers(members)));
        }
    }

    /** Makes the standbys the members once only they confirm commits, and one has all WAL from before that. */
    private boolean admit(Round round, List<String> wanted) {
        if (round.server().session().isEmpty()) {
            return false;
        }
        if (!commitsWait) {
            confirm(round);
            return true;
        }
        var session = round.server().session().get();
        if (barrier == UNKNOWN && sendersAgree) {
            barrier = session.flushed();
        }
        // Each sender decides by the setting that it has read.
        sendersAgree |= session.senders().stream().allMatch(one -> one.confirms() == wanted.contains(one.node()));
        if (barrier != UNKNOWN && session.senders().stream()
                .anyMatch(one -> wanted.contains(one.node()) && one.flushed() >= barrier)) {
            store(round, wanted);
        }
        return true;
    }

    /** The checkpointer reads the setting between two checkpoints. */
    private void confirm(Round round) {
        var checkpoints = round.server().checkpoints();
        if (confirming && checkpoints == Server.Checkpoints.DONE) {
            commitsWait = true;
        } else if (checkpoints != Server.Checkpoints.RUNNING) {
            confirming = true;
            round.then(new Step.Checkpoint(2));
        }
    }

    /** The steps of the last round may not have been carried out. */
    void interrupted() {
        recordInDoubt = true;
        confirming = false;
        forgetCoverage();
    }
}
