package org.quorate.simulation.invariant;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.simulation.world.WorldEvent;

/**
 * The claim of the voting rules: when a record forms, every running node that has installed one since its start is a
 * member or a victim. Any other such node may hold locks that are about to be granted anew. This fails at the wrong
 * decision, long before a lock happens to be granted twice.
 *
 * <p>A record takes its place among the others when the first member begins to store it. A slow member may install it
 * after later ones have formed, which have that member as a victim. So the nodes that count are those that ran from
 * that first moment until a member installs it. A node runs as long as it holds a lock, or has a cmand that has not
 * said goodbye.
 */
public final class MemberOrVictim implements Invariant {
    private final LockLedger locks = new LockLedger();
    /** The nodes whose cmand runs and has not said goodbye. */
    private final SortedSet<NodeId> running = new TreeSet<>();
    /** The nodes that have installed a record since their start. */
    private final SortedMap<NodeId, NodeName> active = new TreeMap<>();
    /** The latest attempt at each record. */
    private final Map<VotingRecord, Attempt> attempts = new LinkedHashMap<>();
    /** The attempt that each node has joined, and not yet installed. */
    private final SortedMap<NodeId, Attempt> proposed = new TreeMap<>();

    /** The nodes that have begun to store a record, and those that have been active since the first of them did. */
    private record Attempt(SortedSet<NodeId> storing, SortedSet<NodeId> toAccountFor) {}

    @Override
    public Optional<String> judge(WorldEvent happening) {
        locks.on(happening);
        if (happening instanceof WorldEvent.CmandStarted(var node, _)) {
            forgetIfEnded(node);
            running.add(node);
        } else if (happening instanceof WorldEvent.CmandEnded(var node)) {
            running.remove(node);
            proposed.remove(node);
        } else if (happening instanceof WorldEvent.SaidGoodbye(var node)) {
            running.remove(node);
        } else if (happening instanceof WorldEvent.RecordProposed(var node, var record)) {
            var attempt = attempts.compute(record, (_, known) -> known == null || known.storing().contains(node)
                    ? new Attempt(new TreeSet<>(), new TreeSet<>(active.keySet())) : known);
            attempt.storing().add(node);
            proposed.put(node, attempt);
        } else if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch)
                && epoch.quorate() && !epoch.takeover().underWay()) {
            active.put(node, epoch.member(node).orElseThrow().name());
            return Optional.ofNullable(proposed.remove(node)).flatMap(one -> overlooked(one.toAccountFor(), epoch));
        }
        return Optional.empty();
    }

    private void forgetIfEnded(NodeId node) {
        if (!locks.holdsAny(node)) {
            active.remove(node);
            Stream.concat(attempts.values().stream(), proposed.values().stream())
                    .forEach(attempt -> attempt.toAccountFor().remove(node));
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
