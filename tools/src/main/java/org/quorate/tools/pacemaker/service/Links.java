package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Budget;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Role;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.graph.Graph;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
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
        for (Constraint constraint : constraints) {
            switch (constraint) {
                case Constraint.Order order -> links.order(order);
                case Constraint.Colocation colocation -> links.colocation(colocation);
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
            all.add(new Link(group.origin(), Kind.GROUPED, follower, leader, true));
        }
        if (group.settings().options().is("ordered", true)) {
            all.add(new Link(group.origin(), Kind.AFTER, follower, leader, true));
        }
    }

    /** An order of stops is written as the opposite order of starts. */
    private void order(Constraint.Order order) {
        var first = new Side(order.first(), order.firstAction().endsWith("mote"));
        var then = new Side(order.then(), order.thenAction().endsWith("mote"));
        if (UP.contains(order.firstAction()) && UP.contains(order.thenAction())) {
            add(order.origin(), order.symmetrical() ? Kind.AFTER : Kind.STARTS_AFTER, then, first, order.mandatory());
        } else if (DOWN.contains(order.firstAction()) && DOWN.contains(order.thenAction())) {
            add(order.origin(), order.symmetrical() ? Kind.AFTER : Kind.STOPS_BEFORE, first, then, order.mandatory());
        } else {
            add(order.origin(), Kind.ALTERNATES, then, first, order.mandatory());
        }
    }

    private void colocation(Constraint.Colocation colocation) {
        boolean mandatory = Score.isAbsolute(colocation.score());
        if (isReplica(colocation.follower(), colocation.followerRole())
                || isReplica(colocation.leader(), colocation.leaderRole())) {
            drop(colocation.origin(), mandatory, colocation.follower(), "no rule can name the replicas of a service");
            return;
        }
        add(colocation.origin(), colocation.score() > 0 ? Kind.WITH : Kind.APART,
                new Side(colocation.follower(), colocation.followerRole() == Role.PROMOTED),
                new Side(colocation.leader(), colocation.leaderRole() == Role.PROMOTED), mandatory);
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

    private void add(Origin origin, Kind kind, Side follower, Side leader, boolean mandatory) {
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
                all.add(new Link(origin, kind, end(one, follower), end(other, leader), mandatory))));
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
                    ties.add(new Link(link.origin(), link.kind(), link.leader(), link.follower(), true));
                }
            }
        }
        var seeds = ties.stream().filter(link -> !link.leader().isInstances()).mapToInt(Link::followerIndex);
        Graph.of(members.all().size(), ties, Link::followerIndex, Link::leaderIndex).reaching(seeds).stream()
                .forEach(index -> members.all().get(index).replicated = false);
    }
}
