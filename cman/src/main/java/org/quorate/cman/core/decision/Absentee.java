package org.quorate.cman.core.decision;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.voting.Holder;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * An absent node that may hold locks.
 *
 * @param id      under which the daemons know it; that of no member and no other absentee
 * @param entries all holders of its name, which one fencing ends together
 */
public record Absentee(NodeId id, List<Holder> entries) {

    public Absentee {
        entries = List.copyOf(entries);
    }

    /**
     * Groups holders by name. A node whose id is taken gets a free one, because daemons know locks by id, and its
     * fencing would release those of the other.
     *
     * @param holders those who come first keep their ids
     */
    static List<Absentee> of(List<Holder> holders, List<NodeReport> members) {
        var byName = new LinkedHashMap<NodeName, List<Holder>>();
        holders.stream().distinct().forEach(one -> byName.computeIfAbsent(one.name(), _ -> new ArrayList<>()).add(one));
        var taken = new TreeSet<>(members.stream().map(NodeReport::id).toList());
        var absent = new ArrayList<Absentee>();
        var displaced = new ArrayList<List<Holder>>();
        for (var entries : byName.values()) {
            if (taken.add(entries.getFirst().id())) {
                absent.add(new Absentee(entries.getFirst().id(), entries));
            } else {
                displaced.add(entries);
            }
        }
        for (var entries : displaced) {
            var free = Stream.iterate(1, number -> number + 1).map(NodeId::new).filter(taken::add).findFirst();
            absent.add(new Absentee(free.orElseThrow(), entries));
        }
        absent.sort(Comparator.comparing(Absentee::id));
        return absent;
    }

    static Absentee of(Holder holder) {
        return new Absentee(holder.id(), List.of(holder));
    }

    public NodeName name() {
        return entries.getFirst().name();
    }

    /** Its one entry in the record of this number. A fencing of only one of several entries must not match it. */
    Holder entryIn(long number) {
        var latest = Collections.max(entries, Comparator.comparingLong(Holder::incarnation)).withId(id);
        return entries.stream().allMatch(latest::isSame) ? latest : latest.renewed(number);
    }
}
