package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * No node begins to fence one whose partition has more votes than its own, unless an administrator orders it. Both are
 * counted by the votes that the fencing side has stored, as the other may believe in older ones or have asked for more.
 *
 * <p>Its precondition is that fence devices tell the truth to members that wait for a takeover; see {@link #isMisled}.
 */
public final class CutOffByMore implements Invariant {
    private static final Duration LAUNCH = Duration.ofMillis(1);

    /** The epoch that each node is in. */
    private final SortedMap<NodeId, Epoch> present = new TreeMap<>();
    /** The epochs that nodes have left, for as long as others may not know it. */
    private final List<Left> left = new ArrayList<>();
    /** The answers "off" that each node has had since it last was in an epoch without a waiting takeover. */
    private final List<WorldEvent.CalledOff> answers = new ArrayList<>();
    /** The voting records that each node has begun to store since it last installed an epoch. */
    private final List<Vote> cast = new ArrayList<>();
    /** The latest view that each node has entered since it last installed an epoch. */
    private final SortedMap<NodeId, Vote> views = new TreeMap<>();
    private final boolean twoNode;
    private final Duration untilKnown;
    private World world;
    /** A violation that the next event reports. */
    private Optional<String> broken = Optional.empty();

    /**
     * In two-node mode one node is as good as the other, whatever votes they have.
     *
     * @param token the token timeout. A member that has gone still counts for twice that time. That is right, because
     *              silence is all that shows the loss: it takes one timeout to notice, and at most another to agree on
     */
    public CutOffByMore(boolean twoNode, Duration token) {
        this.twoNode = twoNode;
        untilKnown = token.multipliedBy(2);
    }

    /**
     * Learns of all fencing that begins there.
     *
     * @param stored the votes of any node, as the members of an epoch have stored them
     */
    public void watch(World where, Function<Epoch, ToIntFunction<Member>> stored) {
        world = where;
        world.whenFencing((by, victim) -> {
            var decidedIn = epochAtLaunch(by);
            ToIntFunction<Member> votes = twoNode ? _ -> 1 : stored.apply(decidedIn);
            var theirs = present.getOrDefault(victim, Epoch.NONE);
            int its = sum(theirs, votes, node -> isIn(node, theirs) && !isAboutToInstall(node, decidedIn));
            int ours = OneQuorum.diskVotes(decidedIn) + sum(decidedIn, votes, node -> isIn(node, decidedIn)
                    || hasJustLeft(node, decidedIn) || isAboutToInstall(node, decidedIn));
            if (ours < its && !isJoining(victim, by) && !isOrdered(decidedIn) && !isMisled(decidedIn)) {
                broken = Optional.of("node " + by + ", together with " + ours + " votes, cuts off node " + victim
                        + ", which is together with " + its);
            }
        });
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            leave(node);
            present.put(node, epoch);
            answers.removeIf(answer -> answer.toldTo().equals(node) && !isWaiting(epoch));
        } else if (happening instanceof WorldEvent.CmandEnded(var node)) {
            leave(node);
        } else if (happening instanceof WorldEvent.CalledOff answer && !answers.contains(answer)) {
            answers.add(answer);
        } else if (happening instanceof WorldEvent.ViewEntered(var node, var members) && world != null) {
            views.put(node, new Vote(node, members, world.time().now()));
        } else if (happening instanceof WorldEvent.RecordProposed(var node, var record) && world != null) {
            cast.add(new Vote(node, record.members().stream().map(start -> start.id()).toList(), world.time().now()));
        }
        var found = broken;
        broken = Optional.empty();
        return found;
    }

    /** An override exists to let a minority fence the rest; the administrator has taken that decision. */
    private static boolean isOrdered(Epoch epoch) {
        return epoch.takeover().kind() == Takeover.Kind.ORDERED;
    }

    /**
     * Whether the devices have called every absent node off, and at least one wrongly. Members that lack the stored
     * votes take over once all other nodes are off, which lets a cluster start without its last node. They cannot tell
     * these answers from true ones, so no rule could keep that start and spare the running nodes. The harm is a
     * needless fencing: an answer never counts as proof of one, so the invariants about two owners have no such
     * exception.
     */
    private boolean isMisled(Epoch epoch) {
        var told = answers.stream().filter(answer -> epoch.has(answer.toldTo()) && !epoch.has(answer.node())).toList();
        return isWaiting(epoch) && told.stream().anyMatch(WorldEvent.CalledOff::wrongly) && epoch.victims().stream()
                .allMatch(victim -> epoch.takeover().off().contains(victim.id())
                        || told.stream().anyMatch(answer -> answer.node().equals(victim.id())));
    }

    private static boolean isWaiting(Epoch epoch) {
        return epoch.takeover().kind() == Takeover.Kind.WAITING;
    }

    /**
     * Whether the victim is in a later epoch with the other node, which has yet to hear the end of that exchange. No
     * protocol tells both at once, and the votes that the victim seems to have are those of the fencing partition.
     */
    private boolean isJoining(NodeId victim, NodeId other) {
        var its = present.getOrDefault(victim, Epoch.NONE);
        return its.has(other) && its.number() > present.getOrDefault(other, Epoch.NONE).number();
    }

    private void leave(NodeId node) {
        cast.removeIf(vote -> vote.node().equals(node));
        views.remove(node);
        var before = present.remove(node);
        if (before != null && world != null) {
            left.removeIf(one -> !isRecent(one));
            left.add(new Left(node, before, world.time().now()));
        }
    }

    /** Fencing is reported a moment after the agent was launched, so a cmand that ended in between did decide it. */
    private Epoch epochAtLaunch(NodeId node) {
        return present.containsKey(node) ? present.get(node) : left.reversed().stream()
                .filter(one -> one.node().equals(node) && world.time().now().isBefore(one.when().plus(LAUNCH)))
                .map(Left::epoch).findFirst().orElse(Epoch.NONE);
    }

    private static int sum(Epoch epoch, ToIntFunction<Member> votes, Predicate<NodeId> counted) {
        return epoch.members().stream().filter(member -> counted.test(member.id())).mapToInt(votes).sum();
    }

    private boolean isIn(NodeId node, Epoch epoch) {
        return isSame(present.getOrDefault(node, Epoch.NONE), epoch);
    }

    /**
     * Whether a member has just voted for this epoch's record, and has yet to hear the end of the exchange. No protocol
     * tells all members at once, and with its vote it has left the epoch that it still shows. A takeover stores no
     * record, so there the member's place in the same view stands for that vote.
     */
    private boolean isAboutToInstall(NodeId node, Epoch epoch) {
        var members = epoch.members().stream().map(Member::id).toList();
        var votes = epoch.takeover().underWay() ? views.values() : cast;
        return present.getOrDefault(node, Epoch.NONE).number() < epoch.number() && votes.stream().anyMatch(vote ->
                vote.node().equals(node) && vote.members().equals(members)
                        && world.time().now().isBefore(vote.when().plus(untilKnown)));
    }

    private boolean hasJustLeft(NodeId member, Epoch epoch) {
        return left.stream().anyMatch(one -> one.node().equals(member) && isSame(one.epoch(), epoch)
                && isRecent(one));
    }

    private static boolean isSame(Epoch one, Epoch other) {
        return one.number() == other.number() && one.names().equals(other.names());
    }

    private boolean isRecent(Left one) {
        return world.time().now().isBefore(one.when().plus(untilKnown));
    }

    private record Vote(NodeId node, List<NodeId> members, Moment when) {}

    private record Left(NodeId node, Epoch epoch, Moment when) {}
}
