package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Role;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.cluster.Node;
import org.quorate.tools.pacemaker.cluster.Utilization;
import org.quorate.tools.pacemaker.output.Tag;

/** Combines the options of a service's members to its own: whether it starts, and what it needs. */
final class Policies {
    private final Cib cib;
    private final List<Map<String, Long>> capacities;

    Policies(Cib cib, List<Node> nodes, Map<String, Long> places) {
        this.cib = cib;
        this.capacities = nodes.stream().map(node -> Utilization.capacity(node, places)).toList();
    }

    /** Gives a service its needs, unless they fit on no node, which the validator would refuse. */
    void measure(Service service) {
        var needs = new LinkedHashMap<String, Long>();
        service.members.stream().flatMap(member -> member.resource.lineage()).distinct()
                .forEach(resource -> Utilization.amounts(resource.settings().utilization())
                        .forEach((name, amount) -> needs.merge(name, amount, Long::sum)));
        if (!needs.isEmpty() && !Utilization.isUsed(cib)) {
            service.notes.approximated(service.origin(), "its utilization is not converted, because no"
                    + " placement-strategy uses it");
            needs.clear();
        }
        service.sources().forEach(source -> Utilization.places(List.of(source)).keySet()
                .forEach(name -> needs.merge(name, 1L, Long::sum)));
        if (needs.isEmpty()) {
            return;
        }
        cib.budget().steps((long) capacities.size() * needs.size());
        if (service.hasInstances) {
            service.notes.approximated(service.origin(), "its instances take no capacity, so their nodes accept more"
                    + " services than before");
        } else if (capacities.stream().anyMatch(capacity -> needs.entrySet().stream()
                .allMatch(need -> need.getValue() <= capacity.getOrDefault(need.getKey(), 0L)))) {
            service.needs.putAll(needs);
            if (service.prefersNodes) {
                service.notes.approximated(service.origin(), "it stays away from its preferred node while other"
                        + " services fill that, whatever their priority");
            }
        } else {
            service.tooLarge = true;
        }
    }

    void set(Service service, Tag tag) {
        if (!service.needs.isEmpty()) {
            tag.set("needs", Utilization.text(service.needs));
        }
        if (service.importance != 0) {
            tag.set("importance", service.importance);
        }
        boolean stopped = service.members.stream().anyMatch(this::isStopped);
        List<String> held = whyHeld(service);
        held.stream().findFirst().ifPresent(why -> service.notes.approximated(service.origin(),
                "it gets autostart=\"0\", and stays down until you enable it, because " + why));
        if (stopped || !held.isEmpty()) {
            tag.set("autostart", 0);
        }
        if (service.members.stream().anyMatch(member -> member.actions.waitsAfterFailedStop())) {
            tag.set("stop_failure", "wait");
        }
    }

    /** Whether the CIB tells Pacemaker to stop it. */
    boolean isStopped(Member member) {
        return cib.properties().is("stop-all-resources", false) || member.resource.isStopped();
    }

    private static List<String> whyHeld(Service service) {
        var reasons = new ArrayList<String>();
        if (service.tooLarge) {
            reasons.add("no node has the capacity that it needs");
        }
        if (service.members.stream().anyMatch(member -> member.held)) {
            reasons.add("something that it must not run without is left out");
        }
        if (service.allowed.isEmpty()) {
            reasons.add("no cluster node is allowed to run it");
        }
        for (Member member : service.members) {
            Values options = member.resource.settings().inherited();
            if (!member.resource.isManaged()) {
                reasons.add(member.resource.id() + " is not managed; then 'clusvcadm " + (service.members.size() == 1
                        ? "-Z " + service.fullName() + "' freezes it"
                        : "--unmanage " + service.fullName() + " --resource " + member.name + "' ends its checks"));
            }
            if (member.resource.isPromotable() && (Role.of(options.word("target-role", "")) == Role.UNPROMOTED
                    || options.number("promoted-max").orElse(1) < 1)) {
                reasons.add(member.resource.id() + " is not to be promoted");
            }
        }
        return reasons;
    }
}
