package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.tools.pacemaker.graph.DisjointSets;
import org.quorate.tools.pacemaker.graph.Graph;
import org.quorate.tools.pacemaker.service.Link.Kind;

/**
 * Divides the members into services. Members share one if they form a group, or must run on one node and have an
 * order, or run with one promoted instance. What is stopped is kept apart from what runs, because only a whole service
 * can be disabled. So is a follower without influence, because a service fails and moves as a whole.
 */
final class Partition {
    /** One merge can allow the next. Services that are still separate after so many rounds get {@code with}. */
    private static final int MOST_ROUNDS = 16;

    private final List<Member> members;
    private final List<Link> links;
    private final DisjointSets sets;
    /** The members that are stopped, or need one that is. */
    private final BitSet stopped;
    /** The members that must not be the content of a primary. */
    private final BitSet outside;
    private final List<Service> services = new ArrayList<>();
    private final Service[] byMember;

    private record Pair(int follower, int leader) {}

    private Partition(List<Member> members, List<Link> links, IntStream outside) {
        this.members = members;
        this.links = links;
        this.sets = new DisjointSets(members.size());
        this.byMember = new Service[members.size()];
        this.stopped = withFollowers(Link::needsLeader,
                members.stream().filter(member -> member.resource.isStopped() || member.uninvited)
                        .mapToInt(member -> member.index));
        this.outside = withFollowers(link -> link.needsLeader() && !link.follower().member().replicated, outside);
        links.stream().filter(link -> link.kind() == Kind.GROUPED && link.influence())
                .filter(link -> runsAlike(link) || link.follower().member().resource.isPromotable())
                .forEach(this::join);
        mergeColocated();
        followPrimariesByPreference();
        mergeColocated();
        collect();
    }

    /**
     * The content of a primary cannot wait for a service elsewhere without holding up all instances, and other
     * instances cannot wait for it. A second pass divides such members off; they follow the primary by {@code with}.
     */
    static Partition of(List<Member> members, List<Link> links) {
        var first = new Partition(members, links, IntStream.empty());
        int[] outside = links.stream().filter(link -> link.isOrder() && link.needsLeader()
                && first.follower(link).hasInstances && !link.leader().isInstances()
                && !first.follower(link).equals(first.leader(link)))
                .map(link -> link.follower().member().replicated ? link.leader().member() : link.follower().member())
                .filter(member -> !member.replicated && first.serviceOf(member).hasInstances)
                .mapToInt(member -> member.index).toArray();
        return outside.length == 0 ? first : new Partition(members, links, IntStream.of(outside));
    }

    private BitSet withFollowers(Predicate<Link> follows, IntStream leaders) {
        return Graph.of(members.size(), links.stream().filter(follows).toList(), Link::followerIndex, Link::leaderIndex)
                .reaching(leaders);
    }

    private boolean runsAlike(Link link) {
        return stopped.get(link.followerIndex()) == stopped.get(link.leaderIndex())
                && outside.get(link.followerIndex()) == outside.get(link.leaderIndex());
    }

    private boolean canMerge(Link link) {
        return (link.kind() == Kind.WITH || link.kind() == Kind.GROUPED) && !link.follower().isInstances()
                && !link.leader().isInstances() && runsAlike(link);
    }

    private boolean join(Link link) {
        return sets.join(link.followerIndex(), link.leaderIndex());
    }

    private Pair pair(Link link) {
        return new Pair(sets.find(link.followerIndex()), sets.find(link.leaderIndex()));
    }

    private void mergeColocated() {
        boolean merged = true;
        for (int round = 0; round < MOST_ROUNDS && merged; round++) {
            merged = false;
            for (Link link : mergeable()) {
                merged |= join(link);
            }
        }
    }

    private List<Link> mergeable() {
        Set<Pair> ordered = pairs(Link::isOrder);
        // The content of a primary starts last, so what the instances or the promotion wait for cannot be part of it.
        Set<Pair> awaited = pairs(link -> link.isOrder() && link.needsLeader() && link.follower().member().replicated);
        Set<Pair> contentAwaited = pairs(link -> link.isOrder() && link.needsLeader()
                && link.follower().member().replicated && !link.leader().member().replicated);
        BitSet replicated = replicatedSets();
        int[] cycles = Graph.of(members.size(), List.copyOf(pairs(Link::needsLeader)), Pair::follower, Pair::leader)
                .components();
        return links.stream().filter(link -> link.mandatory() && canMerge(link)).filter(link -> {
            Pair pair = pair(link);
            if (!link.influence() && !link.follower().promoted()) {
                return cycles[pair.follower()] == cycles[pair.leader()];
            }
            if (replicated.get(pair.follower())) {
                return !(replicated.get(pair.leader()) ? contentAwaited : awaited).contains(pair);
            }
            return link.leader().promoted() && !awaited.contains(new Pair(pair.leader(), pair.follower()))
                    || ordered.contains(pair) || ordered.contains(new Pair(pair.leader(), pair.follower()))
                    || cycles[pair.follower()] == cycles[pair.leader()];
        }).toList();
    }

    private Set<Pair> pairs(Predicate<Link> wanted) {
        var pairs = new HashSet<Pair>();
        links.stream().filter(wanted).forEach(link -> pairs.add(pair(link)));
        return pairs;
    }

    private BitSet replicatedSets() {
        var replicated = new BitSet();
        members.stream().filter(member -> member.replicated).forEach(member -> replicated.set(sets.find(member.index)));
        return replicated;
    }

    /** An address that merely prefers the primary is of no use elsewhere; the guides for SAP HANA write it so. */
    private void followPrimariesByPreference() {
        BitSet replicated = replicatedSets();
        for (Link link : links) {
            if (!link.mandatory() && link.influence() && canMerge(link) && link.leader().promoted()
                    && !replicated.get(sets.find(link.followerIndex()))) {
                join(link);
                replicated.set(sets.find(link.followerIndex()));
            }
        }
    }

    private void collect() {
        var bySet = new LinkedHashMap<Integer, List<Member>>();
        members.forEach(member -> bySet.computeIfAbsent(sets.find(member.index), _ -> new ArrayList<>(1)).add(member));
        for (List<Member> set : bySet.values()) {
            var service = new Service(services.size(), set);
            services.add(service);
            set.forEach(member -> byMember[member.index] = service);
        }
    }

    /** In the order of the CIB. */
    List<Service> services() {
        return services;
    }

    Service serviceOf(Member member) {
        return byMember[member.index];
    }

    Service follower(Link link) {
        return byMember[link.followerIndex()];
    }

    Service leader(Link link) {
        return byMember[link.leaderIndex()];
    }
}
