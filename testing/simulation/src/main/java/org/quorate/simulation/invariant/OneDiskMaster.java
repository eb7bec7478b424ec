package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/** No two nodes hold the quorum disk's votes at one time, in one epoch or in two, and no evicted node holds them. */
public final class OneDiskMaster implements Invariant {
    /** The end of each running cmand's latest lease. */
    private final SortedMap<NodeId, Moment> leases = new TreeMap<>();
    private final SortedSet<Long> evicted = new TreeSet<>();

    @Override
    public Optional<String> judge(WorldEvent event) {
        if (event instanceof WorldEvent.CmandEnded(var node)) {
            // Votes count only in a cmand's epochs, so nobody holds a lease that outlives its cmand.
            leases.remove(node);
        } else if (event instanceof WorldEvent.Evicted(var by, var incarnation, var now)) {
            // A write that hung until another node had become master does not depose that one. The new master has
            // the only lease, and giving it up would cost the cluster its quorum for nothing.
            if (leases.entrySet().stream().allMatch(one -> one.getKey().equals(by) || !now.isBefore(one.getValue()))) {
                evicted.add(incarnation);
            }
        } else if (event instanceof WorldEvent.DiskVotesLeased(var node, var incarnation, var now, var until)) {
            leases.put(node, until);
            leases.values().removeIf(end -> !now.isBefore(end));
            if (leases.containsKey(node) && evicted.contains(incarnation)) {
                return Optional.of("node " + node + " holds the disk's votes after its eviction");
            }
            if (leases.size() > 1) {
                return Optional.of("nodes " + leases.keySet() + " hold the disk's votes at the same time");
            }
        }
        return Optional.empty();
    }
}
