package org.quorate.tools.pacemaker.service;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.graph.Graph;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;
import org.quorate.tools.pacemaker.resource.ResourceTags;

/** Writes a service, with its resources nested in the order in which they start. */
final class ServiceTags {
    private final Policies policies;
    private final Notes notes;
    /** By the member's index: what comes after another has a higher rank. */
    private final int[] ranks;

    ServiceTags(List<Service> services, int memberCount, Policies policies, Notes notes) {
        this.policies = policies;
        this.notes = notes;
        List<Link> orders = services.stream().flatMap(service -> service.orders.stream()).toList();
        this.ranks = Graph.of(memberCount, orders, Link::followerIndex, Link::leaderIndex).ranks();
    }

    Tag tag(Service service) {
        Tag tag = service.isVm() ? resource(service.members.getFirst(), true)
                : new Tag("service").set("name", service.name);
        tag.comment("From " + sources(service));
        service.sources().stream().filter(source -> source.kind() != Resource.Kind.PRIMITIVE)
                .forEach(source -> source.element().attribute("description").ifPresent(tag::comment));
        if (service.hasInstances) {
            tag.set("instances", service.count.isPresent() ? service.count.getAsInt() : "all");
        }
        service.domain.ifPresent(domain -> tag.set("domain", domain));
        rules(service, tag);
        policies.set(service, tag);
        var nesting = new Nesting(service, ranks);
        var restarts = new Restarts(service, nesting);
        restarts.set(tag);
        service.members.forEach(member -> member.notes.explain(tag));
        if (!service.isVm()) {
            nest(service, nesting, restarts, tag);
        }
        return tag;
    }

    /** The service that stands for this one, if the instances of another need that. */
    static Optional<Tag> standIn(Service service) {
        return service.standIn.map(name -> new Tag("service").set("name", name).set("with", service.fullName())
                .comment("Runs while " + service.name + " has " + (service.hasPrimary ? "a primary" : "an instance")
                        + ", so that instances on any node can depend on that."));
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
        list(tag, "with", service.with.stream().map(Service::fullName));
        list(tag, "depend", Stream.concat(service.depend.stream().map(Service::fullName),
                service.dependThroughStandIn.stream().map(leader -> "service:" + leader.standIn.orElseThrow())));
        if (service.dependsSoftly) {
            tag.set("depend_mode", "soft");
        }
        list(tag, "apart", service.apart.stream().map(Service::fullName));
        if (service.apartSoftly) {
            tag.set("apart_mode", "soft");
        }
        if (!service.require.isEmpty()) {
            tag.set("require", String.join(" ", service.require));
        }
    }

    private static void list(Tag tag, String attribute, Stream<String> services) {
        String names = services.collect(Collectors.joining(" "));
        if (!names.isEmpty()) {
            tag.set(attribute, names);
        }
    }

    private void nest(Service service, Nesting nesting, Restarts restarts, Tag root) {
        var primary = new Tag("primary");
        var tags = new HashMap<Member, Tag>();
        for (Member member : nesting.members()) {
            Tag tag = resource(member, false);
            restarts.set(member, tag);
            tags.put(member, tag);
            nesting.parent(member).map(tags::get).orElse(member.replicated == service.hasInstances ? root : primary)
                    .add(tag);
        }
        if (service.hasPrimary) {
            root.add(primary);
        }
    }

    private Tag resource(Member member, boolean alone) {
        Notes own = notes.about(member.resource);
        return own.explain(ResourceTags.tag(member.resource, member.name, alone, member.actions, own));
    }
}
