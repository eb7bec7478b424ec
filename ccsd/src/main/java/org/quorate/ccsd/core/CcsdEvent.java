package org.quorate.ccsd.core;

import java.util.Optional;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Refused;

/** An event for ccsd's core. A ticket names a document that the shell has in hand. */
public sealed interface CcsdEvent {
    /**
     * cman has a new epoch.
     *
     * @param nodes  how many nodes the active configuration has
     * @param record the number of the epoch's voting record; 0 if cmand has not told it
     */
    record EpochInstalled(Epoch epoch, int nodes, long record) implements CcsdEvent {}

    /**
     * A node that failed is cut off, or is known to be off.
     *
     * @param through failures up to and with this epoch are settled
     */
    record NodeFenced(NodeId node, long through) implements CcsdEvent {}

    /** cman is gone: no update is possible until it is back. */
    record CmanLost() implements CcsdEvent {}

    /** A group message of the present epoch. */
    record Told(NodeId from, GroupMessage message) implements CcsdEvent {}

    /** Somebody on this node wants a newer configuration. */
    record UpdateAsked(long ticket, Candidate candidate) implements CcsdEvent {}

    /** Somebody on this node wants to know what would become of a newer configuration; nothing is to change. */
    record DryRunAsked(long ticket, Candidate candidate) implements CcsdEvent {}

    /**
     * A member, perhaps this one, wants a configuration staged here.
     *
     * @param dryRun whether it only wants to know if it could be
     * @param since the epoch of the agreement that this is to be; see {@link Basis#epoch}
     */
    record StageAsked(long ticket, long epoch, String update, NodeId initiator, Candidate candidate, boolean dryRun,
            long since) implements CcsdEvent {}

    /** The staging file is written, or could not be. */
    record Stored(long ticket, String update, Optional<String> failure) implements CcsdEvent {}

    /** It was tried whether the staging file can be written. */
    record Tried(long ticket, Optional<String> failure) implements CcsdEvent {}

    /** A member has staged an update of ours, or refused to. */
    record PeerStaged(String update, NodeId member, Optional<Refused> refusal) implements CcsdEvent {}

    /** What took force is the live file now, or could not be made so. */
    record Activated(Candidate candidate, Optional<String> failure) implements CcsdEvent {}

    /** It is time to try again what could not be written. */
    record SaveDue() implements CcsdEvent {}

    /** A member's configuration is here. */
    record Fetched(long ticket, NodeId from, Candidate candidate) implements CcsdEvent {}

    /** An update of this node has had all the time that there is for one. */
    record UpdateOverdue(long ticket) implements CcsdEvent {}

    /** Another node's update has had all the time that there is for one. */
    record ClaimOverdue(String update) implements CcsdEvent {}

    /** Fetching from a member failed. */
    record FetchFailed(NodeId from, String why) implements CcsdEvent {}

    /** It is time to look again for what could not be fetched. */
    record FetchDue() implements CcsdEvent {}

    /**
     * The ccsd of another node, just started, has a newer configuration than this node had; or, where it was asked
     * since this node is about to join, has the one that must be followed.
     */
    record Offered(long ticket, NodeName from, Candidate candidate, Basis basis, boolean asked)
            implements CcsdEvent {}
}
