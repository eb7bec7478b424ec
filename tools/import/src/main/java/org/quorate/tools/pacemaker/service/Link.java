package org.quorate.tools.pacemaker.service;

import org.quorate.tools.pacemaker.output.Origin;

/**
 * A constraint between two members, or the tie between two neighbours in a group.
 *
 * @param mandatory whether the constraint is
 */
record Link(Origin origin, Kind kind, End follower, End leader, boolean mandatory, Bond bond) {
    /** What a link asks of its follower. */
    enum Kind {
        /** Be in the same service, as the next member of a group. */
        GROUPED,
        /** Run on the leader's node. */
        WITH,
        /** Do not run there. */
        APART,
        /** Start after the leader, and stop before it. */
        AFTER,
        /** Only start after it. */
        STARTS_AFTER,
        /** Only stop before it. */
        STOPS_BEFORE,
        /** Start after it has stopped, or stop after it has started. */
        ALTERNATES
    }

    /** How closely the CIB binds the follower to the leader's node. */
    enum Bond {
        /** The leader may be moved for the follower's sake. */
        MUTUAL,
        /** It may not. */
        ONE_WAY,
        /** The CIB allows other nodes too, or says nothing of nodes. */
        LOOSE
    }

    /** A member, or its promoted role. */
    record End(Member member, boolean promoted) {
        /** Whether it stands for all instances, and so for no one node. */
        boolean isInstances() {
            return member.replicated && !promoted;
        }
    }

    boolean isOrder() {
        return kind == Kind.AFTER || kind == Kind.STARTS_AFTER || kind == Kind.STOPS_BEFORE;
    }

    /** Whether the follower cannot run unless the leader does. */
    boolean needsLeader() {
        return mandatory && (kind == Kind.GROUPED || kind == Kind.WITH || kind == Kind.AFTER
                || kind == Kind.STARTS_AFTER);
    }

    boolean influence() {
        return bond == Bond.MUTUAL;
    }

    /** Whether the CIB lets the follower run only on the leader's node. */
    boolean ties() {
        return mandatory && bond != Bond.LOOSE && (kind == Kind.GROUPED || kind == Kind.WITH);
    }

    int followerIndex() {
        return follower.member().index;
    }

    int leaderIndex() {
        return leader.member().index;
    }

    /** Records that it is converted. */
    void keep() {
        follower.member().constraints.add(origin.id());
    }

    void approximate(String how) {
        follower.member().notes.approximated(origin, how);
    }

    void drop(String why) {
        follower.member().drop(origin, mandatory, why);
    }
}
