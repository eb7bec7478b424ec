package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/** A node installs only epochs that it is a member of, in rising order, and their members believe the same of them. */
public final class AgreedEpochs implements Invariant {
    private static final int KEPT = 50;

    /** The epoch of each running cmand. */
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    /** The latest epoch numbers, with what each node installed under them. */
    private final SortedMap<Long, SortedMap<NodeId, Epoch>> installed = new TreeMap<>();

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.CmandEnded(var node)) {
            present.remove(node);
        }
        return happening instanceof WorldEvent.EpochInstalled(var node, var epoch) ? install(node, epoch)
                : Optional.empty();
    }

    private Optional<String> install(NodeId node, Epoch epoch) {
        var before = present.put(node, epoch);
        if (before != null && before.number() >= epoch.number()) {
            return Optional.of("node " + node + " goes from epoch " + before.number() + " to " + epoch.number());
        }
        if (!epoch.has(node)) {
            return Optional.of("node " + node + " installs an epoch that it is no member of: " + describe(epoch));
        }
        var sameNumber = installed.computeIfAbsent(epoch.number(), _ -> new TreeMap<>());
        sameNumber.put(node, epoch);
        if (installed.size() > KEPT) {
            installed.remove(installed.firstKey());
        }
        for (var other : sameNumber.entrySet()) {
            // A number may be used again by other starts, as after lost writes. That is right, because a daemon takes
            // messages only from the starts of its own epoch, so nobody can mix up the two.
            boolean both = sameStart(node, epoch, other.getValue())
                    && sameStart(other.getKey(), epoch, other.getValue());
            if (both && !isSame(epoch, other.getValue())) {
                return Optional.of("nodes " + node + " and " + other.getKey() + " differ in what epoch "
                        + epoch.number() + " is: " + describe(epoch) + ", " + describe(other.getValue()));
            }
        }
        return Optional.empty();
    }

    private static boolean sameStart(NodeId node, Epoch one, Epoch other) {
        return Start.of(one).stream().filter(start -> start.id().equals(node)).anyMatch(Start.of(other)::contains);
    }

    private static boolean isSame(Epoch one, Epoch other) {
        return Start.sameEpoch(one, other) && one.votes() == other.votes() && one.quorum() == other.quorum()
                && one.quorate() == other.quorate();
    }

    static String describe(Epoch epoch) {
        return "epoch " + epoch.number() + " of " + epoch.names() + " with " + epoch.votes() + " of " + epoch.quorum()
                + " votes" + (epoch.quorate() ? ", quorate" : "");
    }
}
