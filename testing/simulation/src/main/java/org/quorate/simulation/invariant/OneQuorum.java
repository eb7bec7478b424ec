package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Victim;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/** No two partitions are quorate at once, unless one of them must fence the other before it takes anything over. */
public final class OneQuorum implements Invariant {
    /** How long a cmand that resumes may still be reading what was sent to it while it was frozen. */
    private static final Duration CATCHING_UP = Duration.ofSeconds(1);

    /** The epoch of each running cmand. */
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    /** The nodes that have slept through their lease and still have a rival, with the moment when that began. */
    private final SortedMap<NodeId, Moment> excused = new TreeMap<>();
    private BiPredicate<NodeId, Duration> frozenWithin = (_, _) -> false;
    private Supplier<Moment> now = () -> Moment.START;
    private Duration longestExcuse = Duration.ZERO;

    /**
     * Learns from the world the time, and which cmands are frozen.
     *
     * @param token the token timeout. A cmand that has run for twice that time has had a view without its silent
     *              members, and its excuse ends. A frozen one decides nothing, so its time counts from when it resumes.
     */
    public void watch(World world, Duration token) {
        frozenWithin = (node, lately) -> world.machine(node).process("cmand")
                .filter(cmand -> cmand.wasPausedWithin(lately)).isPresent();
        now = world.time()::now;
        longestExcuse = token.multipliedBy(2);
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        return expiredExcuse().or(() -> follow(happening));
    }

    private Optional<String> expiredExcuse() {
        excused.keySet().removeIf(node -> present.values().stream()
                .noneMatch(other -> areRivals(present.get(node), other)));
        for (var excuse : excused.entrySet()) {
            NodeId node = excuse.getKey();
            if (excuse.getValue().plus(longestExcuse).isBefore(now.get()) && !frozenWithin.test(node, longestExcuse)) {
                return Optional.of("two quorate partitions for more than " + longestExcuse.toMillis() + " ms: node "
                        + node + " still has " + AgreedEpochs.describe(present.get(node)));
            }
        }
        return Optional.empty();
    }

    private Optional<String> follow(WorldEvent happening) {
        if (happening instanceof WorldEvent.CmandEnded(var node)) {
            present.remove(node);
            excused.remove(node);
        }
        if (!(happening instanceof WorldEvent.EpochInstalled(var node, var epoch))) {
            return Optional.empty();
        }
        present.put(node, epoch);
        for (var other : present.entrySet()) {
            Epoch rival = other.getValue();
            if (!areRivals(epoch, rival) || takesOver(epoch, rival) || takesOver(rival, epoch)) {
                continue;
            }
            if (sleptThroughItsLease(other.getKey(), rival, epoch)) {
                excused.putIfAbsent(other.getKey(), now.get());
            } else if (sleptThroughItsLease(node, epoch, rival)) {
                excused.putIfAbsent(node, now.get());
            } else {
                return Optional.of("two quorate partitions: " + AgreedEpochs.describe(epoch) + " at node " + node
                        + ", " + AgreedEpochs.describe(rival) + " at node " + other.getKey());
            }
        }
        return Optional.empty();
    }

    /**
     * Epochs that share a node are one partition at two times: no message arrives everywhere at once. The older one
     * cannot fence, because its quorum no longer confirms it.
     */
    private static boolean areRivals(Epoch one, Epoch other) {
        return one.quorate() && other.quorate() && one.members().stream().noneMatch(member -> other.has(member.id()));
    }

    /** A takeover recovers none of its victims' locks before they are off. */
    private static boolean takesOver(Epoch successor, Epoch former) {
        return successor.takeover().underWay()
                && successor.victims().stream().map(Victim::name).toList().containsAll(former.names());
    }

    /**
     * A frozen cmand cannot notice that the quorum disk has moved on, and its peers install no epoch until the token
     * timeout has shown that a frozen or dead member is lost. That is safe for a victim of the successor, because
     * nothing that it holds is given away before it is off.
     */
    private boolean sleptThroughItsLease(NodeId node, Epoch its, Epoch successor) {
        boolean heldUp = its.members().stream().map(Member::id)
                .anyMatch(id -> frozenWithin.test(id, CATCHING_UP) || !present.containsKey(id));
        return heldUp && its.votes() - diskVotes(its) < its.quorum() && successor.isVictim(node);
    }

    static int diskVotes(Epoch epoch) {
        return epoch.votes() - epoch.members().stream().mapToInt(Member::votes).sum();
    }
}
