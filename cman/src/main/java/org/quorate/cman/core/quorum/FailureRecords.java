package org.quorate.cman.core.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.message.Fencing;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.Start;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;

/**
 * The standings of all nodes that ever failed or left, as far as they are known here. A node is known by its name: a
 * newer cluster.conf may give its number to another machine.
 */
public final class FailureRecords {
    /** One record for each node name; records are merged or advanced, never removed. */
    private final TreeMap<NodeName, FailureRecord> standings = new TreeMap<>();

    private FailureRecords copy() {
        var copy = new FailureRecords();
        copy.standings.putAll(standings);
        return copy;
    }

    public void merge(Iterable<FailureRecord> others) {
        for (var other : others) {
            standings.merge(other.name(), other, FailureRecord::merge);
        }
    }

    private void change(NodeId id, NodeName name, UnaryOperator<FailureRecord> how) {
        var known = standings.get(name);
        standings.put(name, how.apply(known == null ? FailureRecord.unknown(id, name) : known));
    }

    /**
     * Follows the victims that voting records give. These records name no victim of their own; they serve the
     * admission and the commands.
     *
     * @param others   the members' knowledge
     * @param fencings the reports that the epoch rests on
     * @param recorded whether the epoch has a record. Only that shows that a node which it leaves out holds nothing
     */
    public void follow(FailureRecords others, List<Holder> victims, List<Fencing> fencings, List<NodeReport> members,
            long epoch, boolean recorded) {
        var before = copy();
        merge(others.all());
        for (var known : all()) {
            var name = known.name();
            boolean ends = (known.victim() || before.isVictim(name))
                    && victims.stream().noneMatch(victim -> victim.name().equals(name));
            var member = members.stream().filter(node -> node.name().equals(name)).findFirst();
            var fencing = fencings.stream().filter(one -> one.holder().name().equals(name)).findFirst();
            if (ends && member.isEmpty() && fencing.isPresent()) {
                standings.put(name, known.settle(epoch, fencing.get().how(), fencing.get().by().number(),
                        fencing.get().atMillis()));
            } else if (ends && (recorded && known.victim() || member.isPresent())) {
                standings.put(name, known.settle(epoch, "member", known.id().number(),
                        member.map(NodeReport::joinedAtMillis).orElse(0L)));
            }
        }
        victims.forEach(victim -> change(victim.id(), victim.name(), known -> known.failed(victim.id(),
                known.victim() && known.id().equals(victim.id()) ? known.failedAt() : epoch, victim.incarnation())));
    }

    public Optional<FailureRecord> of(NodeName name) {
        return Optional.ofNullable(standings.get(name));
    }

    public boolean isVictim(NodeName name) {
        return of(name).map(FailureRecord::victim).orElse(false);
    }

    public boolean knowsCleanLeave(Start start) {
        return of(start.name()).map(s -> s.left() >= start.incarnation()).orElse(false);
    }

    public List<FailureRecord> all() {
        return new ArrayList<>(standings.values());
    }

    /**
     * All victims, in the order of their numbers. Of two that had the same number one is told after the other, since
     * what they held is known by the number.
     */
    public List<Victim> victims() {
        var byNumber = new TreeMap<NodeId, Victim>();
        standings.values().stream()
                .filter(FailureRecord::victim)
                .forEach(s -> byNumber.putIfAbsent(s.id(), new Victim(s.id(), s.name(), s.failedAt())));
        return List.copyOf(byNumber.values());
    }
}
