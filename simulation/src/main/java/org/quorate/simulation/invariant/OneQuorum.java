package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;

/**
 * All members of an epoch believe the same of it, and two partitions are quorate at once only where the configuration
 * wants that, or an administrator who gave members without quorum other votes.
 */
public final class OneQuorum implements Invariant {
    private static final int KEPT = 50;
    /** How long a cmand that resumes may still be reading what was sent to it while it was frozen. */
    private static final Duration CATCHING_UP = Duration.ofSeconds(1);
    private final boolean twoNode;
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    private final SortedMap<Long, SortedMap<NodeId, Epoch>> installed = new TreeMap<>();
    private final Overruled overruled = new Overruled();
    private Predicate<NodeId> frozen = _ -> false;

    /** In two-node mode both halves may be quorate. */
    public OneQuorum(boolean twoNode) {
        this.twoNode = twoNode;
    }

    /** Learns from the world which cmands are frozen. */
    public void watch(World world) {
        frozen = node -> world.machine(node).process("cmand")
                .filter(cmand -> cmand.wasPausedWithin(CATCHING_UP)).isPresent();
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        overruled.on(happening);
        return switch (happening) {
            case WorldEvent.EpochInstalled(var node, var epoch) -> install(node, epoch);
            case WorldEvent.CmandEnded(var node) -> {
                present.remove(node);
                yield Optional.empty();
            }
            case WorldEvent.PoweredOff(var node) -> {
                present.remove(node);
                yield Optional.empty();
            }
            case WorldEvent.PoweredOn _, WorldEvent.ResourceStarted _, WorldEvent.ResourceStopped _,
                    WorldEvent.LockHeld _, WorldEvent.LockReleased _, WorldEvent.ProcessEnded _,
                    WorldEvent.ReportedFenced _, WorldEvent.ServiceMoved _, WorldEvent.Explaining _ -> Optional.empty();
        };
    }

    private Optional<String> install(NodeId node, Epoch epoch) {
        var before = present.put(node, epoch);
        if (before != null && before.number() >= epoch.number()) {
            return Optional.of("node " + node + " goes from epoch " + before.number() + " to " + epoch.number());
        }
        if (!epoch.has(node)) {
            return Optional.of("node " + node + " installs an epoch that it is no member of: " + tell(epoch));
        }
        var equals = installed.computeIfAbsent(epoch.number(), _ -> new TreeMap<>());
        equals.put(node, epoch);
        if (installed.size() > KEPT) {
            installed.remove(installed.firstKey());
        }
        for (var other : equals.entrySet()) {
            // Who did not complete an exchange may count to its number again, but not with the starts that did.
            boolean both = sameStart(node, epoch, other.getValue())
                    && sameStart(other.getKey(), epoch, other.getValue());
            if (both && !isSame(epoch, other.getValue())) {
                return Optional.of("nodes " + node + " and " + other.getKey() + " differ in what epoch "
                        + epoch.number() + " is: " + tell(epoch) + ", " + tell(other.getValue()));
            }
        }
        for (var other : present.entrySet()) {
            // A node that stands still may believe in an epoch whose other members have all started anew since.
            boolean apart = epoch.members().stream().noneMatch(one -> other.getValue().has(one.id()));
            if (!twoNode && apart && epoch.quorate() && other.getValue().quorate()
                    && !overruled.has(epoch) && !overruled.has(other.getValue())
                    && !sleptThroughItsLease(other.getKey(), other.getValue(), epoch)
                    && !sleptThroughItsLease(node, epoch, other.getValue())) {
                return Optional.of("two quorate partitions: " + tell(epoch) + " at node " + node + ", "
                        + tell(other.getValue()) + " at node " + other.getKey());
            }
        }
        return Optional.empty();
    }

    /**
     * A frozen cmand cannot notice that the quorum disk has moved on. Its successor must then fence it, unless it could
     * take nothing over, because it had yet to fence the successor.
     */
    private boolean sleptThroughItsLease(NodeId node, Epoch its, Epoch successor) {
        return frozen.test(node) && its.votes() - diskVotes(its) < its.quorum()
                && (successor.isVictim(node) || successor.members().stream().anyMatch(one -> its.isVictim(one.id())));
    }

    static int diskVotes(Epoch epoch) {
        return epoch.votes() - epoch.members().stream().mapToInt(Member::votes).sum();
    }

    private static boolean sameStart(NodeId node, Epoch one, Epoch other) {
        return starts(one).stream().filter(start -> start.id().equals(node)).anyMatch(starts(other)::contains);
    }

    private static boolean isSame(Epoch one, Epoch other) {
        return starts(one).equals(starts(other)) && one.votes() == other.votes() && one.quorum() == other.quorum()
                && one.quorate() == other.quorate();
    }

    private record Start(NodeId id, long incarnation) {}

    private static List<Start> starts(Epoch epoch) {
        return epoch.members().stream().map((Member one) -> new Start(one.id(), one.incarnation())).toList();
    }

    private static String tell(Epoch epoch) {
        return "epoch " + epoch.number() + " of " + epoch.names() + " with " + epoch.votes() + " of " + epoch.quorum()
                + " votes" + (epoch.quorate() ? ", quorate" : "");
    }
}
