package org.quorate.cman.core.decision;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.TakeoverState;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;

/** Rule 5: all other nodes must have been off at the same time. */
final class Takeovers {
    /**
     * How long a report of "off" counts at first while other victims are awaited. A node that somebody switches on
     * again could join those and take a lock, so it is switched off once more. No node boots and joins that fast.
     */
    static final Duration WINDOW = Duration.ofSeconds(5);

    private Takeovers() {}

    /**
     * The takeover from this epoch on. It begins anew when its kind changes, any member's last epoch had other
     * members, or they learn that a victim has been a member since, as earlier fencing then proves nothing.
     */
    static TakeoverState advance(Partition partition, Takeover.Kind kind, long epoch) {
        var before = partition.takeover();
        var starts = partition.members().stream().map(NodeReport::start).toList();
        var others = others(partition);
        long basis = partition.history().all().filter(record -> record.members().stream()
                .anyMatch(member -> !partition.names().contains(member.name()))).mapToLong(VotingRecord::number)
                .max().orElse(0);
        boolean goesOn = before.kind() == kind && before.members().equals(starts) && before.basis() == basis
                && partition.members().stream().allMatch(node -> node.lastMembers().equals(starts));
        long window = goesOn ? before.windowMillis() : WINDOW.toMillis();
        var victims = others.stream().map(other -> before.victims().stream()
                .filter(known -> goesOn && known.name().equals(other.name())).findFirst()
                .map(known -> known.withId(other.id())).orElse(other.renewed(epoch))).toList();
        var orders = Stream.concat(before.orders().stream(), partition.orders().stream()).distinct().toList();
        var expired = victims.size() > 1 && areOff(victims, partition) ? victims.stream().filter(victim ->
                partition.fencingOf(victim).filter(one -> !one.isPromise() && one.ageMillis() > window).isPresent())
                .toList() : List.<Holder>of();
        // The window grows, or devices whose times differ by more than it would never finish.
        return new TakeoverState(kind, starts, basis,
                victims.stream().map(victim -> expired.contains(victim) ? victim.renewed(epoch) : victim).toList(),
                orders, expired.isEmpty() ? window : 2 * window);
    }

    static boolean areOff(List<Holder> victims, Partition partition) {
        return victims.stream().allMatch(victim -> partition.fencingOf(victim).isPresent());
    }

    /**
     * All other nodes of cluster.conf and of the records, in the order of their ids. A majority knows the newest
     * record, so for it a removed node counts only if that has it as a holder.
     */
    static List<Holder> others(Partition partition) {
        var configured = partition.members().stream().map(node -> node.voting().settings().nodes()).distinct()
                .flatMap(List::stream).map(node -> new Holder(node.id(), node.name(), 0, 0));
        var voting = partition.history().all().filter(_ -> !partition.hasMajority())
                .flatMap(record -> record.votes().nodes().keySet().stream())
                .map(name -> new Holder(partition.members().getFirst().id(), new NodeName(name), 0, 0));
        var others = Stream.of(Decision.possibleHolders(partition).stream(), configured, voting).flatMap(all -> all)
                .filter(other -> !partition.names().contains(other.name())).toList();
        return Absentee.of(others, partition.members()).stream().map(absent -> absent.entryIn(0)).toList();
    }
}
