package org.quorate.tools.pacemaker.service;

import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cluster.Node;
import org.quorate.tools.pacemaker.graph.Graph;

/**
 * The reasons in the CIB for which a service does not run. If a service stays down without one, the import is the
 * cause. This places nothing: it knows only stopped resources, bans, and who gives way.
 */
public final class Expectation {
    private final List<Node> nodes;
    private final List<Member> members;
    private final List<Service> services;
    private final Predicate<Member> stopped;
    /** From each member to those that it cannot run without. */
    private final Graph needs;
    /** By the node's place: the members that are banned from it, or must run with one that is. */
    private final List<BitSet> banned;

    Expectation(List<Node> nodes, List<Member> members, List<Service> services, List<Link> links,
            Predicate<Member> stopped) {
        this.nodes = nodes;
        this.members = members;
        this.services = services;
        this.stopped = stopped;
        this.needs = graph(links, Link::needsLeader);
        Graph ties = graph(links, Link::ties);
        this.banned = IntStream.range(0, nodes.size()).mapToObj(node -> ties.reaching(members.stream()
                .filter(member -> member.banned.get(node) || nodes.get(node).isInStandby())
                .mapToInt(member -> member.index))).toList();
    }

    private Graph graph(List<Link> links, Predicate<Link> wanted) {
        return Graph.of(members.size(), links.stream().filter(wanted).toList(), Link::followerIndex, Link::leaderIndex);
    }

    /**
     * The full names of the services of which Pacemaker would run at least a part.
     *
     * @param failed  the names of the nodes that are down
     * @param crowded whether a service has found no node; the CIB allows for that if it has needs or gives way
     */
    public Set<String> running(List<String> failed, Predicate<String> crowded) {
        var homeless = new BitSet();
        homeless.set(0, members.size());
        IntStream.range(0, nodes.size()).filter(node -> !failed.contains(nodes.get(node).name()))
                .forEach(node -> homeless.and(banned.get(node)));
        Stream<Member> withoutRoom = services.stream().filter(service -> service.tooLarge
                || !(service.needs.isEmpty() && service.yieldsTo.isEmpty()) && crowded.test(service.fullName()))
                .flatMap(service -> service.members.stream());
        Stream<Member> unwanted = members.stream().filter(member -> homeless.get(member.index)
                || stopped.test(member) || !member.resource.isManaged() || member.needsAttribute);
        BitSet down = needs.reaching(Stream.concat(withoutRoom, unwanted).mapToInt(member -> member.index));
        return services.stream().filter(service -> service.members.stream().anyMatch(member -> !down.get(member.index)))
                .map(Service::fullName).collect(Collectors.toSet());
    }
}
