package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Budget;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Constraint.Colocation;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Role;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.graph.Graph;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.service.Link.Bond;
import org.quorate.tools.pacemaker.service.Link.End;
import org.quorate.tools.pacemaker.service.Link.Kind;

/** Turns groups, orders and colocations into links between members. */
final class Links {
    private static final Set<String> UP = Set.of("start", "promote");
    private static final Set<String> DOWN = Set.of("stop", "demote");

    private final Members members;
    private final Budget budget;
    private final Notes notes;
    private final List<Link> all = new ArrayList<>();
    /** Pairs of a promotable clone and a resource that must run on the node of its primary. */
    private final Set<List<Resource>> besidePrimary = new HashSet<>();

    private record Side(Resource resource, boolean promoted) {}

    private Links(Members members, Budget budget, Notes notes) {
        this.members = members;
        this.budget = budget;
        this.notes = notes;
    }

    static List<Link> of(Members members, List<Constraint> constraints, Budget budget, Notes notes) {
        var links = new Links(members, budget, notes);
        for (int i = 1; i < members.all().size(); i++) {
            links.neighbours(members.all().get(i - 1), members.all().get(i));
        }
        constraints.stream().filter(Colocation.class::isInstance).map(Colocation.class::cast)
                .filter(colocation -> colocation.score() == Score.INFINITY && colocation.byName())
                .forEach(colocation -> links.besidePrimary.addAll(inRole(colocation, Role.PROMOTED)));
        for (Constraint constraint : constraints) {
            switch (constraint) {
                case Constraint.Order order -> links.order(order);
                case Colocation colocation -> links.colocation(colocation);
                case Constraint.Unsupported unsupported -> links.unsupported(unsupported);
                case Constraint.Location _ -> { }
            }
        }
        links.findSingleInstances();
        return links.all;
    }

    private void neighbours(Member before, Member next) {
        Resource top = next.resource.top();
        if (!top.equals(before.resource.top())) {
            return;
        }
        Resource group = next.resource.enclosing(Resource.Kind.GROUP).orElse(top);
        var follower = new End(next, false);
        var leader = new End(before, false);
        if (next.replicated || group.settings().options().is("collocated", true)) {
            all.add(new Link(group.origin(), Kind.GROUPED, follower, leader, true,
                    next.replicated || next.resource.isCritical() ? Bond.MUTUAL : Bond.ONE_WAY));
        }
        if (group.settings().options().is("ordered", true)) {
            all.add(new Link(group.origin(), Kind.AFTER, follower, leader, true, Bond.LOOSE));
        }
    }

    /** An order of stops is written as the opposite order of starts. */
    private void order(Constraint.Order order) {
        var first = new Side(order.first(), order.firstAction().endsWith("mote"));
        var then = new Side(order.then(), order.thenAction().endsWith("mote"));
        if (UP.contains(order.firstAction()) && UP.contains(order.thenAction())) {
            add(order, order.symmetrical() ? Kind.AFTER : Kind.STARTS_AFTER, then, first);
        } else if (DOWN.contains(order.firstAction()) && DOWN.contains(order.thenAction())) {
            add(order, order.symmetrical() ? Kind.AFTER : Kind.STOPS_BEFORE, first, then);
        } else {
            add(order, Kind.ALTERNATES, then, first);
        }
    }

    private void colocation(Colocation colocation) {
        if (isReplica(colocation.follower(), colocation.followerRole())
                || isReplica(colocation.leader(), colocation.leaderRole())) {
            ofReplicas(colocation);
            return;
        }
        add(colocation.origin(), colocation.score() > 0 ? Kind.WITH : Kind.APART,
                new Side(colocation.follower(), colocation.followerRole() == Role.PROMOTED),
                new Side(colocation.leader(), colocation.leaderRole() == Role.PROMOTED),
                Score.isAbsolute(colocation.score()),
                !colocation.byName() ? Bond.LOOSE : colocation.influence() ? Bond.MUTUAL : Bond.ONE_WAY);
    }

    /** No rule can name replicas, but the node of the primary is one that has none. */
    private void ofReplicas(Colocation colocation) {
        Resource follower = colocation.follower();
        List<List<Resource>> pairs = inRole(colocation, Role.UNPROMOTED);
        List<Member> parts = members.in(follower);
        boolean avoids = colocation.score() < 0 && pairs.size() == 1 && !parts.isEmpty();
        if (avoids && besidePrimary.containsAll(pairs)) {
            parts.getFirst().constraints.add(colocation.origin().id());
        } else if (avoids && colocation.score() == -Score.INFINITY && !parts.getFirst().replicated) {
            parts.getFirst().notes.approximated(colocation.origin(), "it runs only beside the primary, and so stays"
                    + " down without one, even if a node has no replica");
            add(colocation.origin(), Kind.WITH, new Side(follower, false), new Side(colocation.leader(), true), true,
                    Bond.LOOSE);
        } else {
            drop(colocation.origin(), Score.isAbsolute(colocation.score()), follower,
                    "no rule can name the replicas of a service");
        }
    }

    /** For each side that names a promotable clone in this role: that clone, and the one-node resource opposite. */
    private static List<List<Resource>> inRole(Colocation colocation, Role role) {
        return Stream.of(
                inRole(colocation.leader(), colocation.leaderRole() == role, colocation.follower(),
                        colocation.followerRole()),
                inRole(colocation.follower(), colocation.followerRole() == role, colocation.leader(),
                        colocation.leaderRole())).flatMap(Optional::stream).toList();
    }

    private static Optional<List<Resource>> inRole(Resource clone, boolean named, Resource other, Role otherRole) {
        boolean oneNode = other.isPromotable() ? otherRole == Role.PROMOTED : otherRole != Role.STOPPED;
        return Optional.of(List.of(clone.top(), other)).filter(_ -> named && clone.isPromotable() && oneNode);
    }

    private static boolean isReplica(Resource resource, Role role) {
        return role == Role.STOPPED || role == Role.UNPROMOTED && resource.isPromotable();
    }

    private void unsupported(Constraint.Unsupported constraint) {
        if (constraint.resources().isEmpty()) {
            notes.leftOut(constraint.origin(), constraint.why());
        }
        constraint.resources().forEach(resource -> drop(constraint.origin(), true, resource, constraint.why()));
    }

    private void drop(Origin origin, boolean mandatory, Resource follower, String why) {
        if (members.in(follower).isEmpty()) {
            members.dropConstraint(origin, mandatory, follower);
        }
        List<Member> heads = members.heads(follower, "collocated");
        budget.steps(heads.size());
        heads.forEach(member -> member.drop(origin, mandatory, why));
    }

    private void add(Constraint.Order order, Kind kind, Side follower, Side leader) {
        add(order.origin(), kind, follower, leader, order.mandatory(), Bond.LOOSE);
    }

    private void add(Origin origin, Kind kind, Side follower, Side leader, boolean mandatory, Bond bond) {
        if (members.in(follower.resource()).isEmpty()) {
            members.dropConstraint(origin, mandatory, follower.resource());
            return;
        }
        if (members.isIncomplete(leader.resource()) && kind != Kind.APART) {
            drop(origin, mandatory, follower.resource(), "it needs " + leader.resource().id() + ", which is left out"
                    + (members.in(leader.resource()).isEmpty() ? "" : " in part"));
        } else if (members.in(leader.resource()).isEmpty()) {
            members.dropConstraint(origin, mandatory, leader.resource());
        }
        String tie = kind == Kind.WITH || kind == Kind.APART ? "collocated" : "ordered";
        List<Member> followers = members.heads(follower.resource(), tie);
        List<Member> leaders = kind == Kind.APART ? members.heads(leader.resource(), tie)
                : members.tails(leader.resource(), tie);
        budget.items((long) followers.size() * leaders.size());
        followers.forEach(one -> leaders.forEach(other ->
                all.add(new Link(origin, kind, end(one, follower), end(other, leader), mandatory, bond))));
    }

    private static End end(Member member, Side side) {
        return new End(member, side.promoted() && member.resource.isPromotable());
    }

    /** A clone that must run with something on one node has one instance, and is an ordinary service. */
    private void findSingleInstances() {
        List<Link> ties = new ArrayList<>();
        for (Link link : all) {
            if (link.mandatory() && !link.follower().member().resource.isPromotable()) {
                if (link.kind() == Kind.WITH || link.kind() == Kind.GROUPED) {
                    ties.add(link);
                }
                if (link.kind() == Kind.GROUPED) {
                    ties.add(new Link(link.origin(), link.kind(), link.leader(), link.follower(), true, link.bond()));
                }
            }
        }
        var seeds = ties.stream().filter(link -> !link.leader().isInstances()).mapToInt(Link::followerIndex);
        Graph.of(members.all().size(), ties, Link::followerIndex, Link::leaderIndex).reaching(seeds).stream()
                .forEach(index -> members.all().get(index).replicated = false);
    }
}
