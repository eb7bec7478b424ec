package org.quorate.tools.pacemaker.service;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cluster.Nodes;
import org.quorate.tools.pacemaker.cluster.Utilization;
import org.quorate.tools.pacemaker.output.Names;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Tag;

/** The {@code rm} element of cluster.conf. */
public final class ServiceSection {
    /** Leaves room in 63 bytes for {@code service:}, and for the {@code @} and node id of an instance. */
    private static final int LONGEST_NAME = 44;
    /** The default of {@code status_poll_interval}; no check runs more often than that. */
    private static final int USUAL_POLL_SECONDS = 10;

    private final Cib cib;
    private final Nodes nodes;
    private final Notes notes;

    /** The element, and what the CIB expects of its services. */
    public record Converted(Tag rm, Expectation expectation) {}

    /** Prepares the conversion. */
    public ServiceSection(Cib cib, Nodes nodes, Notes notes) {
        this.cib = cib;
        this.nodes = nodes;
        this.notes = notes.about(ServiceSection.class);
    }

    /**
     * Converts all resources but the fence devices.
     *
     * @param refused the resources that the validator does not accept, with its reasons
     */
    public Converted convert(List<Resource> resources, List<Constraint> constraints, Map<Origin, String> refused) {
        var lockDaemons = new LockDaemonClones(constraints, nodes.all().size(), Locations.isOptIn(cib));
        var members = new Members(cib, resources, refused, lockDaemons, notes);
        List<Link> links = Links.of(members, constraints, cib.budget(), notes);
        List<Constraint.Location> located = constraints.stream().filter(Constraint.Location.class::isInstance)
                .map(Constraint.Location.class::cast).toList();
        Locations.markUninvited(cib, members, located);
        var partition = Partition.of(members.all(), links);
        var names = new Names(LONGEST_NAME);
        name(partition.services(), names);

        var checks = new Checks(members.checks(), notes);
        var locations = new Locations(cib, nodes, members, partition, checks);
        located.forEach(locations::add);
        links.forEach(locations::keepFromInstances);
        var domains = new Domains(nodes.all(), cib.budget());
        List<Preference> preferences = Preference.ofAll(partition, links, locations);
        partition.services().forEach(service -> domains.assign(service, preferences.get(service.index)));
        var policies = new Policies(cib, nodes.all(), Utilization.places(resources));
        partition.services().forEach(policies::measure);
        Relations.convert(partition, links, members.all().size(), names);
        Importance.assign(partition.services());

        var rm = new Tag("rm").set("stop_failure", "fence").set("keep_orders", 1);
        members.all().stream().flatMapToLong(member -> member.actions.shortestInterval().stream())
                .filter(seconds -> seconds < USUAL_POLL_SECONDS).min()
                .ifPresent(seconds -> rm.set("status_poll_interval", seconds));
        rm.addUnlessEmpty(domains.tag());
        checks.addTo(rm);
        members.notifications().forEach(rm::add);
        var tags = new ServiceTags(partition.services(), members.all().size(), policies, notes);
        for (Service service : partition.services()) {
            rm.add(tags.tag(service));
            ServiceTags.standIn(service).ifPresent(rm::add);
        }
        return new Converted(notes.explain(rm),
                new Expectation(nodes.all(), members.all(), partition.services(), links, policies::isStopped));
    }

    /** The later parts of a group that is divided are named after their first resources. */
    private static void name(List<Service> services, Names names) {
        var named = new HashSet<Resource>();
        for (Service service : services) {
            Member first = service.members.getFirst();
            if (service.isVm()) {
                service.name = first.name;
            } else {
                service.name = names.claim(named.add(service.namesake) ? service.origin() : first.resource.origin(),
                        service.notes);
            }
        }
    }
}
