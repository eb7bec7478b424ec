package org.quorate.ccsd.core;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.Refused;

/** An update that this node makes or tries: who has staged it, who refused, how far it is. */
final class UpdateProgress {
    private final String name;
    private final int attempt;
    private final long ticket;
    private final Candidate candidate;
    private final int from;
    /** The members when this attempt began; never changes. */
    private final List<NodeId> members;
    /** Members that have not answered the request to stage; only shrinks. */
    private final SortedSet<NodeId> awaited;
    /** Why members refused to stage; none of them is still awaited. */
    private final SortedMap<NodeId, Refused> refusals = new TreeMap<>();
    /** Becomes COMMITTING only when nobody is awaited and nobody refused. */
    private Stage stage = Stage.ASKED;

    /** How far an update is. */
    enum Stage {
        /** The membership changed before it was to take force; it begins anew once all have said what they have. */
        WAITING,
        /** Its turn is asked for. */
        ASKED,
        /** The members are staging it. */
        STAGING,
        /** All have staged it; they were told that it is in force. */
        COMMITTING,
        /** Another node makes the very same update; this one waits for it to be in force. */
        FOLLOWING
    }

    UpdateProgress(String name, long ticket, Candidate candidate, int from, List<NodeId> members, int attempt) {
        this.attempt = attempt;
        this.name = name;
        this.ticket = ticket;
        this.candidate = candidate;
        this.from = from;
        this.members = List.copyOf(members);
        this.awaited = new TreeSet<>(members);
    }

    String name() {
        return name;
    }

    long ticket() {
        return ticket;
    }

    /** Which one it is to make it, 1 first. */
    int attempt() {
        return attempt;
    }

    Candidate candidate() {
        return candidate;
    }

    int from() {
        return from;
    }

    List<NodeId> members() {
        return members;
    }

    /** Takes a member's answer; whether all have answered now. */
    boolean answered(NodeId member, Optional<Refused> refusal) {
        refusal.ifPresent(reason -> refusals.put(member, reason));
        return awaited.remove(member) && awaited.isEmpty();
    }

    /** Members that have not answered. */
    SortedSet<NodeId> awaited() {
        return awaited;
    }

    SortedMap<NodeId, Refused> refusals() {
        return refusals;
    }

    Stage stage() {
        return stage;
    }

    void goOn(Stage next) {
        assert next != Stage.COMMITTING || awaited.isEmpty() && refusals.isEmpty() : "commit before all have staged";
        stage = next;
    }
}
