package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.simulation.world.WorldEvent;

/**
 * The claim of the voting rules: when a record forms, every running node that has installed one since its start is a
 * member or a victim. Any other such node may hold locks that are about to be granted anew. This fails at the wrong
 * decision, long before a lock happens to be granted twice.
 *
 * <p>A record forms between the moment at which a member begins to store it and the moment at which that member
 * installs it, so the nodes that count are those that ran throughout. A node runs as long as it holds a lock, or has a
 * cmand that has not said goodbye.
 */
public final class MemberOrVictim implements Invariant {
    private final LockLedger locks = new LockLedger();
    /** The nodes whose cmand runs and has not said goodbye. */
    private final SortedSet<NodeId> running = new TreeSet<>();
    /** The nodes that have installed a record since their start. */
    private final SortedMap<NodeId, NodeName> active = new TreeMap<>();
    /** For each node that has proposed a record, the nodes that have been active ever since. */
    private final SortedMap<NodeId, SortedSet<NodeId>> toAccountFor = new TreeMap<>();

    @Override
    public Optional<String> judge(WorldEvent happening) {
        locks.on(happening);
        if (happening instanceof WorldEvent.CmandStarted(var node, _)) {
            forgetIfEnded(node);
            running.add(node);
        } else if (happening instanceof WorldEvent.CmandEnded(var node)) {
            running.remove(node);
            toAccountFor.remove(node);
        } else if (happening instanceof WorldEvent.SaidGoodbye(var node)) {
            running.remove(node);
        } else if (happening instanceof WorldEvent.RecordProposed(var node)) {
            toAccountFor.put(node, new TreeSet<>(active.keySet()));
        } else if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)
                && epoch.quorate() && !epoch.takeover().underWay()) {
            active.put(node, epoch.member(node).orElseThrow().name());
            return Optional.ofNullable(toAccountFor.remove(node)).flatMap(nodes -> overlooked(nodes, epoch));
        }
        return Optional.empty();
    }

    private void forgetIfEnded(NodeId node) {
        if (!locks.holdsAny(node)) {
            active.remove(node);
            toAccountFor.values().forEach(nodes -> nodes.remove(node));
        }
    }

    private Optional<String> overlooked(SortedSet<NodeId> nodes, Epoch epoch) {
        return nodes.stream().filter(node -> running.contains(node) || locks.holdsAny(node)).map(active::get)
                .filter(name -> !epoch.names().contains(name)
                        && epoch.victims().stream().noneMatch(victim -> victim.name().equals(name)))
                .findFirst().map(name -> "overlooked node: " + epoch.names() + " form a record while " + name
                        + ", which has installed one, runs and is neither a member nor a victim");
    }
}
