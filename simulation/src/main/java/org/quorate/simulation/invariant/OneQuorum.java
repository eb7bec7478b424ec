package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.Victim;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;

/** No two partitions are quorate at once, unless one of them must fence the other before it takes anything over. */
public final class OneQuorum implements Invariant {
    /** How long a cmand that resumes may still be reading what was sent to it while it was frozen. */
    private static final Duration CATCHING_UP = Duration.ofSeconds(1);

    /** The epoch of each running cmand. */
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    private Predicate<NodeId> frozen = _ -> false;

    /** Learns from the world which cmands are frozen. */
    public void watch(World world) {
        frozen = node -> world.machine(node).process("cmand")
                .filter(cmand -> cmand.wasPausedWithin(CATCHING_UP)).isPresent();
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.CmandEnded(var node)) {
            present.remove(node);
        }
        if (!(happening instanceof WorldEvent.EpochInstalled(var node, var epoch))) {
            return Optional.empty();
        }
        present.put(node, epoch);
        return present.entrySet().stream()
                .filter(other -> areRivals(epoch, other.getValue()))
                .filter(other -> !givesWay(other.getKey(), other.getValue(), epoch)
                        && !givesWay(node, epoch, other.getValue()))
                .findFirst().map(other -> "two quorate partitions: " + AgreedEpochs.describe(epoch) + " at node " + node
                        + ", " + AgreedEpochs.describe(other.getValue()) + " at node " + other.getKey());
    }

    /**
     * Epochs that share a node are one partition at two times: no message arrives everywhere at once. The older one
     * cannot fence, because its quorum no longer confirms it.
     */
    private static boolean areRivals(Epoch one, Epoch other) {
        return one.quorate() && other.quorate() && one.members().stream().noneMatch(member -> other.has(member.id()));
    }

    private boolean givesWay(NodeId node, Epoch its, Epoch successor) {
        // A takeover recovers none of its victims' locks before they are off.
        return successor.takeover().underWay()
                && successor.victims().stream().map(Victim::name).toList().containsAll(its.names())
                || sleptThroughItsLease(node, its, successor);
    }

    /**
     * A frozen cmand cannot notice that the quorum disk has moved on, and its peers install no epoch until the token
     * timeout has shown that a frozen or dead member is lost. That is safe for a victim of the successor, because
     * nothing that it holds is given away before it is off.
     */
    private boolean sleptThroughItsLease(NodeId node, Epoch its, Epoch successor) {
        boolean heldUp = its.members().stream().map(Member::id).anyMatch(frozen.or(id -> !present.containsKey(id)));
        return heldUp && its.votes() - diskVotes(its) < its.quorum() && successor.isVictim(node);
    }

    static int diskVotes(Epoch epoch) {
        return epoch.votes() - epoch.members().stream().mapToInt(Member::votes).sum();
    }
}
