package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * No node begins to cut off another one that is together with more votes than itself, but by an administrator's word. A
 * node whose members have gone on without it cannot know so at once, least of all where it still hears them.
 */
public final class CutOffByMore implements Invariant {
    /** As long as a node may go unheard, and until it has met the others again. */
    private static final Duration UNTIL_KNOWN = Duration.ofSeconds(25);
    private static final Duration LAUNCH = Duration.ofMillis(1);

    /** The epoch that each node is in. */
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    /** The epochs that nodes have left, for as long as others may not know it. */
    private final List<Left> left = new ArrayList<>();
    private final Overruled overruled = new Overruled();
    private final boolean twoNode;
    private World world;
    private Optional<String> broken = Optional.empty();

    /** In two-node mode one is as good as the other, whatever votes they have. */
    public CutOffByMore(boolean twoNode) {
        this.twoNode = twoNode;
    }

    /** Learns of all fencing that begins there. */
    public void watch(World where) {
        world = where;
        world.whenFencing((by, victim) -> {
            var decidedIn = epochAtLaunch(by);
            int its = votesWith(present.getOrDefault(victim, Epoch.NONE), false);
            int ours = votesWith(decidedIn, true) + OneQuorum.diskVotes(decidedIn);
            if (ours < its && !isJoining(victim, by) && !isOverruled(by) && !isOverruled(victim)) {
                broken = Optional.of("node " + by + ", together with " + ours + " votes, cuts off node " + victim
                        + ", which is together with " + its);
            }
        });
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        overruled.on(happening);
        if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            leave(node);
            present.put(node, epoch);
        } else if (happening instanceof WorldEvent.CmandEnded(var node)) {
            leave(node);
        }
        return broken;
    }

    private boolean isOverruled(NodeId node) {
        return overruled.has(present.getOrDefault(node, Epoch.NONE));
    }

    /** Whether the victim is in a later epoch with the other node, which has yet to hear the end of that exchange. */
    private boolean isJoining(NodeId victim, NodeId other) {
        var its = present.getOrDefault(victim, Epoch.NONE);
        return its.has(other) && its.number() > present.getOrDefault(other, Epoch.NONE).number();
    }

    private void leave(NodeId node) {
        var before = present.remove(node);
        if (before != null && world != null) {
            left.removeIf(one -> !one.isRecent(world));
            left.add(new Left(node, before, world.time().now()));
        }
    }

    /** Fencing is reported a moment after the agent was launched; cmand may have ended in between. */
    private Epoch epochAtLaunch(NodeId node) {
        return present.containsKey(node) ? present.get(node) : left.reversed().stream()
                .filter(one -> one.node().equals(node) && world.time().now().isBefore(one.when().plus(LAUNCH)))
                .map(Left::epoch).findFirst().orElse(Epoch.NONE);
    }

    /** The votes of all that are in this epoch, or also were until lately. */
    private int votesWith(Epoch epoch, boolean lately) {
        return epoch.members().stream()
                .filter(member -> isSame(present.getOrDefault(member.id(), Epoch.NONE), epoch)
                        || lately && hasJustLeft(member.id(), epoch))
                .mapToInt(member -> twoNode ? 1 : member.votes()).sum();
    }

    private boolean hasJustLeft(NodeId member, Epoch epoch) {
        return left.stream().anyMatch(one -> one.node().equals(member) && isSame(one.epoch(), epoch)
                && one.isRecent(world));
    }

    private static boolean isSame(Epoch one, Epoch other) {
        return one.number() == other.number() && one.names().equals(other.names());
    }

    private record Left(NodeId node, Epoch epoch, Moment when) {
        boolean isRecent(World world) {
            return world.time().now().compareTo(when.plus(UNTIL_KNOWN)) < 0;
        }
    }
}
