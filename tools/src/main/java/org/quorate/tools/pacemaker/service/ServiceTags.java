package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.graph.Graph;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;
import org.quorate.tools.pacemaker.resource.ResourceTags;

/** Writes a service, with its resources nested in the order in which they start. */
final class ServiceTags {
    /** Deeper resources become siblings, to stay readable and within the limits of cluster.conf. */
    private static final int DEEPEST = 20;

    private final Policies policies;
    private final Notes notes;
    /** By the member's index: what comes after another has a higher rank. */
    private final int[] ranks;
    private final Map<Member, Set<Member>> leaders = new HashMap<>();

    private record Open(Member member, Tag tag) {}

    ServiceTags(List<Service> services, int memberCount, Policies policies, Notes notes) {
        this.policies = policies;
        this.notes = notes;
        List<Link> orders = services.stream().flatMap(service -> service.orders.stream()).toList();
        this.ranks = Graph.of(memberCount, orders, Link::followerIndex, Link::leaderIndex).ranks();
        orders.forEach(link -> leaders.computeIfAbsent(link.follower().member(), _ -> new HashSet<>())
                .add(link.leader().member()));
    }

    Tag tag(Service service) {
        Tag tag = service.isVm() ? resource(service.members.getFirst(), true)
                : new Tag("service").set("name", service.name);
        tag.comment("From " + sources(service));
        service.sources().stream().filter(source -> source.kind() != Resource.Kind.PRIMITIVE)
                .forEach(source -> source.settings().description().ifPresent(tag::comment));
        if (service.hasInstances) {
            tag.set("instances", "all");
        }
        service.domain.ifPresent(domain -> tag.set("domain", domain));
        rules(service, tag);
        policies.set(service, tag);
        service.members.forEach(member -> member.notes.explain(tag));
        if (!service.isVm()) {
            nest(service, service.hasInstances, tag);
        }
        if (service.hasPrimary) {
            tag.add(nest(service, false, new Tag("primary")));
        }
        return tag;
    }

    /** The ids that do not show in the elements themselves. */
    private static String sources(Service service) {
        Stream<String> resources = service.members.stream().flatMap(member -> member.resource.lineage()
                .filter(one -> one.equals(one.top()) || one.kind() != Resource.Kind.PRIMITIVE).toList().reversed()
                .stream()).map(Resource::id);
        return Stream.concat(resources, service.members.stream().flatMap(member -> member.constraints.stream()))
                .distinct().collect(Collectors.joining(", "));
    }

    private static void rules(Service service, Tag tag) {
        list(tag, "with", service.with);
        list(tag, "depend", service.depend);
        if (service.dependsSoftly) {
            tag.set("depend_mode", "soft");
        }
        list(tag, "apart", service.apart);
        if (service.apartSoftly) {
            tag.set("apart_mode", "soft");
        }
        if (!service.require.isEmpty()) {
            tag.set("require", String.join(" ", service.require));
        }
    }

    private static void list(Tag tag, String attribute, Collection<Service> services) {
        if (!services.isEmpty()) {
            tag.set(attribute, services.stream().map(Service::fullName).collect(Collectors.joining(" ")));
        }
    }

    /**
     * Puts each resource into the last one that it must follow. The children of a service start by type, so it gets
     * only one. Those of a resource start in the order of the file, which satisfies all other orders.
     */
    private Tag nest(Service service, boolean replicated, Tag parent) {
        List<Open> path = new ArrayList<>();
        List<Member> inOrder = service.members.stream().filter(member -> member.replicated == replicated)
                .sorted(Comparator.comparingInt(member -> ranks[member.index])).toList();
        for (Member member : inOrder) {
            Set<Member> before = leaders.getOrDefault(member, Set.of());
            while (path.size() > 1 && path.size() < DEEPEST && !before.contains(path.getLast().member())) {
                path.removeLast();
            }
            Tag tag = resource(member, false);
            (path.isEmpty() ? parent : path.getLast().tag()).add(tag);
            if (path.size() < DEEPEST) {
                path.add(new Open(member, tag));
            }
        }
        return parent;
    }

    private Tag resource(Member member, boolean alone) {
        Notes own = notes.about(member.resource);
        return own.explain(ResourceTags.tag(member.resource, member.name, alone, member.actions, own));
    }
}
