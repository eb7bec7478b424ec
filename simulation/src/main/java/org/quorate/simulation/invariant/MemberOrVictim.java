package org.quorate.simulation.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.cman.Victim;
import org.quorate.simulation.world.WorldEvent;

/**
 * When a partition releases a victim's locks, every running node that has been quorate since its start is a member or a
 * victim. Any other such node may have been granted those locks. This fails at the wrong decision, long before a lock
 * happens to be granted twice.
 *
 * <p>A partition is a quorate epoch while all its members are in it; that is when locks can be granted. A release that
 * is decided between two such times is judged at the second. A node runs as long as its cmand does, or it holds a lock.
 */
public final class MemberOrVictim implements Invariant {
    private final LockLedger locks = new LockLedger();
    /** The state of each running cmand. */
    private final SortedMap<NodeId, Knowledge> running = new TreeMap<>();
    /** The nodes that have been in a quorate partition since their start, with their names. */
    private final SortedMap<NodeId, NodeName> onceQuorate = new TreeMap<>();

    /** A cmand's epoch and victims. */
    private static final class Knowledge {
        /** The epoch that it installed last. */
        private Epoch epoch = Epoch.NONE;
        /** The victims of that epoch that are not settled yet. */
        private final List<Victim> victims = new ArrayList<>();
        /** The victims that it has settled since it was last judged. */
        private final SortedSet<NodeName> released = new TreeSet<>();

        void install(Epoch next) {
            epoch = next;
            release(victim -> next.victims().stream().noneMatch(still -> still.name().equals(victim.name())));
            victims.clear();
            victims.addAll(next.victims());
        }

        void release(Predicate<Victim> settled) {
            victims.stream().filter(settled).map(Victim::name).forEach(released::add);
            victims.removeIf(settled);
        }

        boolean accountsFor(NodeName node) {
            return epoch.names().contains(node) || released.contains(node)
                    || victims.stream().anyMatch(victim -> victim.name().equals(node));
        }
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        locks.on(happening);
        if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
            running.computeIfAbsent(node, _ -> new Knowledge()).install(epoch);
            return judgePartition(epoch);
        }
        if (happening instanceof WorldEvent.ReportedFenced(var at, var node, var through, _, _)
                && running.containsKey(at)) {
            running.get(at).release(victim -> victim.id().equals(node) && victim.failedAt() <= through);
            return judgePartition(running.get(at).epoch);
        }
        if (happening instanceof WorldEvent.CmandEnded(var node)) {
            running.remove(node);
        } else if (happening instanceof WorldEvent.CmandStarted(var node, _) && !locks.holdsAny(node)) {
            onceQuorate.remove(node);
        }
        return Optional.empty();
    }

    private Optional<String> judgePartition(Epoch epoch) {
        if (!epoch.quorate() || !epoch.members().stream().allMatch(member -> running.containsKey(member.id())
                && Start.sameEpoch(running.get(member.id()).epoch, epoch))) {
            return Optional.empty();
        }
        epoch.members().forEach(member -> onceQuorate.put(member.id(), member.name()));
        var members = epoch.members().stream().map(member -> running.get(member.id())).toList();
        var broken = members.stream().flatMap(member -> overlooked(member).stream()).findFirst();
        members.forEach(member -> member.released.clear());
        return broken;
    }

    private Optional<String> overlooked(Knowledge member) {
        if (member.released.isEmpty()) {
            return Optional.empty();
        }
        return onceQuorate.entrySet().stream()
                .filter(node -> running.containsKey(node.getKey()) || locks.holdsAny(node.getKey()))
                .map(Map.Entry::getValue).filter(node -> !member.accountsFor(node)).findFirst()
                .map(node -> "overlooked node: " + member.epoch.names() + " release the locks of " + member.released
                        + " while " + node + ", which has been quorate, runs and is neither a member nor a victim");
    }
}
