package org.quorate.votes;

import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;

/** The members of a supposed cluster, and their votes. Immutable. */
public interface Voters {
    /** Their names, those with the most votes first. */
    List<String> members();

    /** Their count. */
    PredictionVotes votes();

    /** Whether they must switch the other nodes off, and cannot rely on watchdogs. */
    boolean takingOver();

    /** The members that have not promised to fence themselves by a watchdog. */
    List<String> withoutWatchdog();

    /** The cluster after an update. Nodes and a disk that it adds have joined; those that it removes have left. */
    Voters updated(ClusterConfig next);

    /** The count of the present members by the votes that an update asks for; empty without quorum. */
    Optional<PredictionVotes> proposed(ClusterConfig next);

    /** The cluster after these nodes, and perhaps the disk, have failed; before any fencing. */
    Voters without(List<String> nodes, boolean disk);

    /** The cluster after a node has left in order. */
    Voters left(String node);

    /** The cluster once its victims are fenced. */
    Voters fenced();
}
