package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.graph.Graph;

/**
 * Decides which service gives way where there is no room for two. In Pacemaker, the follower of a negative colocation
 * does, and where capacity is short, the resource with the lower {@code priority}.
 */
final class Importance {
    /** The leader must count as more important than the follower by at least this margin. */
    private record Edge(Service follower, Service leader, int margin) {}

    private Importance() {}

    /** Sets it for all services, whose needs and relations must be known. */
    static void assign(List<Service> services) {
        boolean competing = services.stream().anyMatch(service -> !service.needs.isEmpty());
        var edges = new ArrayList<Edge>();
        for (Service service : services) {
            service.importance = competing && !service.hasInstances ? priority(service) : 0;
            // rgmanager counts a service as at least as important as those that depend on it.
            Stream.concat(service.with.stream(), service.depend.stream())
                    .forEach(leader -> edges.add(new Edge(service, leader, 0)));
            for (Service leader : service.yieldsTo) {
                if (service.hasInstances || leader.hasInstances) {
                    unranked(service, leader, "a primary neither displaces a service nor gives way");
                } else {
                    edges.add(new Edge(service, leader, 1));
                }
            }
        }
        int[] cycles = graph(services, edges).components();
        List<Edge> ranked = edges.stream().filter(edge -> edge.margin() == 0
                || isRanked(edge, cycles[edge.follower().index] != cycles[edge.leader().index])).toList();
        int[] ranks = graph(services, ranked).ranks();
        int[] counted = services.stream().mapToInt(service -> service.importance).toArray();
        Comparator<Edge> followersFirst = Comparator.comparingInt(edge -> -ranks[edge.follower().index]);
        for (Edge edge : ranked.stream().sorted(followersFirst).toList()) {
            int least = counted[edge.follower().index] + edge.margin();
            if (edge.margin() > 0) {
                raise(edge, least);
            }
            counted[edge.leader().index] = Math.max(counted[edge.leader().index], least);
        }
    }

    private static int priority(Service service) {
        return service.members.stream()
                .mapToInt(member -> member.resource.settings().inherited().number("priority").orElse(0)).max()
                .orElseThrow();
    }

    private static Graph graph(List<Service> services, List<Edge> edges) {
        return Graph.of(services.size(), edges, edge -> edge.follower().index, edge -> edge.leader().index);
    }

    private static boolean isRanked(Edge edge, boolean possible) {
        Service follower = edge.follower();
        if (!possible) {
            unranked(follower, edge.leader(), "the constraints rank neither above the other");
        } else if (edge.leader().prefersNodes) {
            follower.notes.approximated(follower.origin(), "it gives way only if " + edge.leader().name + " has no"
                    + " other node, so it may keep the node that " + edge.leader().name + " prefers");
        }
        return possible;
    }

    private static void unranked(Service follower, Service leader, String why) {
        follower.notes.approximated(follower.origin(), "if it runs first, it keeps its node and " + leader.name
                + " may stay down, because " + why);
    }

    private static void raise(Edge edge, int least) {
        Service leader = edge.leader();
        if (least > leader.importance && !leader.needs.isEmpty()) {
            leader.notes.approximated(leader.origin(), "it must outrank " + edge.follower().name + ", so it may also"
                    + " take the capacity of services whose priority was as high as its own");
        }
        leader.importance = Math.clamp(least, leader.importance, Score.INFINITY);
    }
}
