package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.Peer;

/**
 * Finds out without whom the members of a view go on, when some complain of others: the fewest that end all complaints,
 * so that a deaf member that complains of everybody goes itself. All who heard the same find the same.
 */
final class Complaints {
    /** A member complains of another. */
    private record Between(Peer by, Complaint complaint) {
        boolean concerns(Peer peer) {
            return by.equals(peer) || complaint.of().equals(peer);
        }
    }

    private Complaints() {}

    /**
     * Those who have to go.
     *
     * @param said by each member, itself among them
     * @return with the reason for each
     */
    static List<Complaint> resolve(SortedMap<Peer, List<Complaint>> said) {
        var open = new ArrayList<Between>();
        said.forEach((by, complaints) -> complaints.forEach(complaint -> open.add(new Between(by, complaint))));
        var out = new ArrayList<Complaint>();
        while (!open.isEmpty()) {
            var worst = worst(open);
            out.add(new Complaint(worst, open.stream()
                    .filter(b -> b.complaint().of().equals(worst))
                    .findFirst()
                    .map(b -> b.complaint().why())
                    .orElse("it cannot hear members that can hear each other")));
            open.removeIf(between -> between.concerns(worst));
        }
        return out;
    }

    /** In most complaints; of equals the one that more complain of, then the one with the highest address. */
    private static Peer worst(List<Between> open) {
        var part = new TreeMap<Peer, Integer>();
        var accused = new TreeMap<Peer, Integer>();
        for (var between : open) {
            part.merge(between.by(), 1, Integer::sum);
            part.merge(between.complaint().of(), 1, Integer::sum);
            accused.merge(between.complaint().of(), 1, Integer::sum);
        }
        return part.keySet().stream()
                .max(Comparator.comparing((Peer p) -> part.get(p))
                        .thenComparing(p -> accused.getOrDefault(p, 0))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }

    /** Whether any member complains of this one. */
    static boolean anyOf(Peer peer, SortedMap<Peer, List<Complaint>> said) {
        return said.values().stream().flatMap(List::stream).anyMatch(complaint -> complaint.of().equals(peer));
    }

    /** Whether all others complain of all of these. */
    static boolean allComplain(Peer self, List<Peer> of, SortedMap<Peer, List<Complaint>> said) {
        return said.entrySet().stream()
                .filter(e -> !e.getKey().equals(self))
                .allMatch(e -> e.getValue().stream().map(Complaint::of).toList().containsAll(of));
    }

    /** Whether all of them want to go on without the same. */
    static boolean agree(SortedSet<Peer> without, SortedMap<Peer, List<Complaint>> said) {
        return said.values().stream().allMatch(complaints -> complaints.size() == without.size()
                && complaints.stream().allMatch(c -> without.contains(c.of())));
    }
}
