package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.quorate.tools.pacemaker.graph.DisjointSets;
import org.quorate.tools.pacemaker.graph.Graph;
import org.quorate.tools.pacemaker.output.Names;
import org.quorate.tools.pacemaker.service.Link.Kind;

/** Converts each link: to an order within a service, to {@code with}, {@code depend} or {@code apart}, or to a note. */
final class Relations {
    private final Partition partition;
    private final Names names;
    private final List<Link> inside = new ArrayList<>();
    private final List<Link> between = new ArrayList<>();
    /** The services that must run on one node. */
    private final DisjointSets tied;

    private record Pair(Service follower, Service leader) {}

    private Relations(Partition partition, Names names) {
        this.names = names;
        this.partition = partition;
        this.tied = new DisjointSets(partition.services().size());
    }

    /** Fills in the services, whose allowed nodes must be known. */
    static void convert(Partition partition, List<Link> links, int memberCount, Names names) {
        var relations = new Relations(partition, names);
        links.stream().filter(link -> link.kind() != Kind.APART && link.kind() != Kind.ALTERNATES)
                .forEach(relations::sort);
        for (Link link : acyclic(relations.inside, memberCount, Link::followerIndex, Link::leaderIndex)) {
            partition.follower(link).orders.add(link);
            link.keep();
        }
        relations.depend(acyclic(relations.between, partition.services().size(),
                link -> partition.follower(link).index, link -> partition.leader(link).index));
        for (boolean mandatory : List.of(true, false)) {
            links.stream().filter(link -> link.kind() == Kind.APART && link.mandatory() == mandatory)
                    .forEach(relations::apart);
        }
        links.stream().filter(link -> link.kind() == Kind.ALTERNATES).forEach(relations::alternate);
    }

    private void sort(Link link) {
        Service follower = partition.follower(link);
        Service leader = partition.leader(link);
        if (follower.equals(leader)) {
            sortInside(link);
        } else if (!link.mandatory() && (link.isOrder() || follower.hasInstances || !leader.hasInstances)) {
            link.drop(link.isOrder() ? follower.name + " may start before " + leader.name + ", because there is no"
                    + " optional order between services" : follower.name + " may run on another node than "
                    + leader.name + "; 'with' would make the preference a must");
        } else if (!link.isOrder() && joinsInstancesToPrimary(link)) {
            link.drop("a service with instances cannot run with the primary of another");
        } else if (!link.isOrder() && link.follower().isInstances() && !leader.hasInstances) {
            link.drop("instances cannot follow a service that runs on one node");
        } else if (!link.isOrder() && !follower.allowed.intersects(leader.allowed) && !follower.allowed.isEmpty()
                && !leader.allowed.isEmpty()) {
            link.drop("the two have no allowed node in common");
        } else {
            between.add(link);
        }
    }

    /** Between two services with instances, a rule that names the other means its instance on the same node. */
    private boolean joinsInstancesToPrimary(Link link) {
        return partition.follower(link).hasInstances && partition.leader(link).hasInstances
                && !link.leader().isInstances();
    }

    private void sortInside(Link link) {
        Link.End follower = link.follower();
        Link.End leader = link.leader();
        if (follower.isInstances() && !leader.isInstances() && link.kind() != Kind.GROUPED) {
            link.drop("the instances of a service cannot depend on its primary");
        } else if (!link.isOrder()) {
            link.keep();
            if (!link.mandatory()) {
                link.approximate("the preference becomes a must, because both are in one service");
            } else if (!link.influence() && !follower.member().replicated) {
                link.approximate("a failure of " + follower.member().name + " can move " + leader.member().name
                        + " after all, because other constraints put both into one service");
            } else if (follower.promoted() && !leader.isInstances() && !follower.member().equals(leader.member())) {
                link.approximate(leader.promoted() ? "both clones become one service, and start and fail together"
                        : "the roles are reversed: " + leader.member().resource.top().id() + " follows the primary");
            }
        } else if (follower.promoted() && !leader.member().replicated) {
            if (link.kind() == Kind.STOPS_BEFORE) {
                link.approximate("the content of a primary stops before the demotion, not after it");
            } else {
                link.drop("the content of a primary cannot start before the promotion");
            }
        } else if (follower.member().equals(leader.member()) || follower.isInstances() != leader.isInstances()
                || follower.promoted() != leader.promoted()) {
            link.keep();
        } else {
            inside.add(link);
        }
    }

    /** The links without those that close a cycle, which are reported. The weaker ones go first. */
    private static List<Link> acyclic(List<Link> links, int size, ToIntFunction<Link> from, ToIntFunction<Link> to) {
        int[] cycles = Graph.of(size, links, from, to).components();
        List<Link> strong = without(links, link -> !link.needsLeader()
                && cycles[from.applyAsInt(link)] == cycles[to.applyAsInt(link)]);
        int[] ranks = Graph.of(size, strong, from, to).ranks();
        return without(strong, link -> ranks[to.applyAsInt(link)] > ranks[from.applyAsInt(link)]);
    }

    private static List<Link> without(List<Link> links, Predicate<Link> closesCycle) {
        links.stream().filter(closesCycle)
                .forEach(link -> link.drop("it would close a cycle of start and stop orders"));
        return links.stream().filter(closesCycle.negate()).toList();
    }

    private void depend(List<Link> links) {
        Set<Pair> ordered = new HashSet<>();
        var hard = new BitSet();
        for (Link link : links) {
            if (link.isOrder()) {
                ordered.add(pair(link));
            }
            if (link.kind() != Kind.STARTS_AFTER) {
                hard.set(partition.follower(link).index);
            }
        }
        links.stream().filter(link -> !link.isOrder()).forEach(link -> with(link, ordered.contains(pair(link))));
        links.stream().filter(Link::isOrder).forEach(link -> after(link, hard.get(partition.follower(link).index)));
    }

    private Pair pair(Link link) {
        return new Pair(partition.follower(link), partition.leader(link));
    }

    private void with(Link link, boolean ordered) {
        Service follower = partition.follower(link);
        Service leader = partition.leader(link);
        follower.with.add(leader);
        link.keep();
        boolean bothReplicated = follower.hasInstances && leader.hasInstances;
        if (!bothReplicated && leader.hasOwner()) {
            tied.join(follower.index, leader.index);
            if (follower.hasPrimary) {
                link.approximate("the node is chosen for " + leader.name + ", whichever " + follower.name + " prefers");
            }
            if (!link.influence() && !(follower.require.isEmpty() && follower.needs.isEmpty())) {
                link.approximate(leader.name + " can still move to a node that " + follower.name + " needs");
            }
        }
        if (!leader.hasOwner() && !follower.hasInstances && follower.prefersNodes && !follower.failsBack) {
            link.approximate("at a cold start, " + follower.name + " may start beside the first instance of "
                    + leader.name + " that runs, and stay there although it prefers another node");
        }
        if (!link.mandatory()) {
            link.approximate("the preference becomes a must, so it stops when " + leader.name + " does");
        } else if (!ordered && link.kind() == Kind.WITH) {
            link.approximate("it also starts after " + leader.name);
        }
        levels(link);
    }

    private void after(Link link, boolean hard) {
        Service follower = partition.follower(link);
        Service leader = partition.leader(link);
        boolean byNode = follower.hasInstances && leader.hasInstances && !follower.with.contains(leader);
        boolean interleaved = byNode && link.follower().member().resource.settings().inherited()
                .is("interleave", false);
        boolean lacksInstance = byNode && (follower.instances() > leader.instances()
                || follower.allowed.stream().anyMatch(node -> !leader.allowed.get(node)));
        if (joinsInstancesToPrimary(link)) {
            throughStandIn(follower, leader);
        } else if (lacksInstance && (interleaved || leader.hasPrimary)) {
            link.drop("an instance can wait only for the one on its own node, and " + leader.name
                    + " does not run on all of them");
            return;
        } else if (lacksInstance) {
            throughStandIn(follower, leader);
            link.approximate("its instances wait for one instance of " + leader.name + ", and restart when that stops");
        } else if (!follower.with.contains(leader)) {
            follower.depend.add(leader);
            if (byNode && !interleaved) {
                link.approximate("each instance waits only for the one on its own node, as with interleave");
            }
        }
        follower.dependsSoftly = !hard;
        link.leader().member().awaited |= link.kind() == Kind.AFTER;
        link.keep();
        if (link.kind() != Kind.AFTER && hard) {
            link.approximate("it becomes symmetrical: " + follower.name + " runs only while " + leader.name + " does");
        }
        levels(link);
    }

    /** An ordinary service that is {@code with} the leader runs beside its primary, or else beside any instance. */
    private void throughStandIn(Service follower, Service leader) {
        leader.standIn = leader.standIn
                .or(() -> Optional.of(names.claim(leader.name + (leader.hasPrimary ? "-primary" : "-running"))));
        follower.dependThroughStandIn.add(leader);
    }

    /** A rule names whole services, not their instances or their primaries. */
    private void levels(Link link) {
        Service follower = partition.follower(link);
        Service leader = partition.leader(link);
        if (follower.hasInstances && !link.follower().isInstances()) {
            link.approximate("it applies to all of " + follower.name + ", not only to its primary");
        } else if (!follower.hasInstances && leader.hasPrimary && link.leader().isInstances()) {
            link.approximate("it refers to the primary of " + leader.name + ", not to any instance");
        }
    }

    /** The rule holds both ways, and an ordinary service names it if there is one. */
    private void apart(Link link) {
        Pair pair = pair(link);
        Service naming = pair.follower().hasInstances && !pair.leader().hasInstances ? pair.leader() : pair.follower();
        Service named = naming.equals(pair.follower()) ? pair.leader() : pair.follower();
        if (!naming.equals(named) && !naming.allowed.intersects(named.allowed)) {
            // Their failover domains keep them apart.
            link.keep();
        } else if (link.follower().isInstances() || link.leader().isInstances()) {
            link.drop("instances cannot be kept apart; separate them by failover domains");
        } else if (tied.find(naming.index) == tied.find(named.index)) {
            link.drop("other constraints put the two on one node");
        } else if (!link.mandatory() && !naming.apart.isEmpty() && !naming.apartSoftly) {
            link.drop(naming.name + " has a hard 'apart' already, and cannot have a soft one too");
        } else {
            naming.apart.add(named);
            naming.apartSoftly = !link.mandatory();
            link.keep();
            if (link.mandatory()) {
                pair.follower().yieldsTo.add(pair.leader());
            } else {
                link.approximate("they share a node only if there is no other, whatever the score");
            }
        }
    }

    /** Such an order usually says who gives way when two that are apart meet on a node. */
    private void alternate(Link link) {
        Service follower = partition.follower(link);
        Service leader = partition.leader(link);
        if (follower.apart.contains(leader) || leader.apart.contains(follower)) {
            link.approximate("a start and a stop cannot be ordered; only 'apart' decides when one gives way");
        } else {
            link.drop("the start of one resource cannot be ordered with the stop of another");
        }
    }
}
