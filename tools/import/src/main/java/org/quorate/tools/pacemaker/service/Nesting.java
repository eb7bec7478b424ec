package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The resource tree of a service: each member lies in the last one that it must follow. */
final class Nesting {
    /** Deeper resources become siblings, to stay readable and within the limits of cluster.conf. */
    private static final int DEEPEST = 20;

    /** Each member after its parent; the first of the instances and the first of the others have none. */
    private final Map<Member, Optional<Member>> parents = new LinkedHashMap<>();

    /**
     * The children of a service start by type, so it gets only one. Those of a resource start in the order of the
     * file, which satisfies all other orders.
     *
     * @param ranks by the member's index: what comes after another has a higher rank
     */
    Nesting(Service service, int[] ranks) {
        var leaders = new HashMap<Member, Set<Member>>();
        service.orders.forEach(link -> leaders.computeIfAbsent(link.follower().member(), _ -> new HashSet<>())
                .add(link.leader().member()));
        for (boolean replicated : List.of(true, false)) {
            var path = new ArrayList<Member>();
            service.members.stream().filter(member -> member.replicated == replicated)
                    .sorted(Comparator.comparingInt(member -> ranks[member.index]))
                    .forEach(member -> add(member, leaders.getOrDefault(member, Set.of()), path));
        }
    }

    private void add(Member member, Set<Member> before, List<Member> path) {
        while (path.size() > 1 && path.size() < DEEPEST && !before.contains(path.getLast())) {
            path.removeLast();
        }
        parents.put(member, path.isEmpty() ? Optional.empty() : Optional.of(path.getLast()));
        if (path.size() < DEEPEST) {
            path.add(member);
        }
    }

    /** In the order in which they start. */
    List<Member> members() {
        return List.copyOf(parents.keySet());
    }

    Optional<Member> parent(Member member) {
        return parents.get(member);
    }

    /** A member, its parent, and so on. */
    List<Member> lineage(Member member) {
        return Stream.iterate(member, Objects::nonNull, one -> parent(one).orElse(null)).toList();
    }
}
