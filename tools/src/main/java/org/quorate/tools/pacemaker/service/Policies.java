package org.quorate.tools.pacemaker.service;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Role;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.cluster.Node;
import org.quorate.tools.pacemaker.cluster.Utilization;
import org.quorate.tools.pacemaker.output.Tag;
import org.quorate.tools.pacemaker.resource.Actions.Recovery;

/** Combines the options of a service's members to its own: whether it starts, how it recovers, what it needs. */
final class Policies {
    private final Cib cib;
    private final List<Map<String, Long>> capacities;

    /** After so many failures within so many seconds it moves; 0 seconds is for ever. */
    private record Limit(int failures, long seconds) {
        static Limit of(Values options) {
            int threshold = options.number("migration-threshold").orElse(0);
            return threshold <= 0 || threshold == Score.INFINITY ? new Limit(Score.INFINITY, 0)
                    : new Limit(threshold, Seconds.parse(options.word("failure-timeout", "0")).orElse(0));
        }
    }

    Policies(Cib cib, List<Node> nodes) {
        this.cib = cib;
        this.capacities = nodes.stream().map(node -> Utilization.amounts(node.utilization())).toList();
    }

    void set(Service service, Tag tag) {
        boolean fits = needs(service, tag);
        Optional<String> held = fits ? whyHeld(service) : Optional.of("no node has the capacity that it needs");
        held.ifPresent(why -> service.notes.approximated(service.origin(), "it gets autostart=\"0\", because " + why));
        if (held.isPresent() || cib.properties().is("stop-all-resources", false)
                || service.members.stream().anyMatch(member -> member.resource.isStopped())) {
            tag.set("autostart", 0);
        }
        recovery(service, tag);
        if (service.members.stream().anyMatch(member -> member.actions.waitsAfterFailedStop())) {
            tag.set("stop_failure", "wait");
        }
    }

    private static Optional<String> whyHeld(Service service) {
        if (service.members.stream().anyMatch(member -> member.held)) {
            return Optional.of("something that it must not run without is left out");
        }
        if (service.allowed.isEmpty()) {
            return Optional.of("no cluster node is allowed to run it");
        }
        for (Member member : service.members) {
            Values options = member.resource.settings().inherited();
            if (!options.is("is-managed", true) || options.is("maintenance", false)) {
                return Optional.of(member.resource.id() + " is not managed");
            }
            if (member.resource.isPromotable() && (Role.of(options.word("target-role", "")) == Role.UNPROMOTED
                    || options.number("promoted-max").orElse(1) < 1)) {
                return Optional.of(member.resource.id() + " is not to be promoted");
            }
        }
        return Optional.empty();
    }

    private static void recovery(Service service, Tag tag) {
        List<Limit> limits = service.members.stream().map(member -> Limit.of(member.resource.settings().inherited()))
                .distinct().sorted(Comparator.comparingInt(Limit::failures)).toList();
        Limit limit = limits.getFirst();
        Recovery recovery = service.members.stream().map(member -> member.actions.recovery())
                .max(Comparator.naturalOrder()).filter(wanted -> wanted != Recovery.RESTART)
                .orElse(limit.failures() == 1 ? Recovery.RELOCATE : Recovery.RESTART);
        if (service.hasInstances && !service.hasPrimary) {
            if (limit.failures() != Score.INFINITY || recovery != Recovery.RESTART) {
                service.notes.approximated(service.origin(), "a failed instance is always restarted, whatever"
                        + " migration-threshold and on-fail say");
            }
        } else if (recovery != Recovery.RESTART) {
            tag.set("recovery", recovery.name().toLowerCase(Locale.ROOT));
        } else if (limit.failures() != Score.INFINITY) {
            tag.set("max_restarts", limit.failures() - 1);
            if (limit.seconds() > 0) {
                tag.set("restart_expire_time", limit.seconds());
            }
        }
        if (limits.size() > 1) {
            service.notes.approximated(service.origin(), "the lowest migration-threshold among its resources applies"
                    + " to all of them");
        }
    }

    /** False if it fits on no node, which the validator would refuse. */
    private boolean needs(Service service, Tag tag) {
        var needs = new LinkedHashMap<String, Long>();
        service.members.stream().flatMap(member -> member.resource.lineage()).distinct()
                .forEach(resource -> Utilization.amounts(resource.settings().utilization())
                        .forEach((name, amount) -> needs.merge(name, amount, Long::sum)));
        if (needs.isEmpty()) {
            return true;
        }
        if (!Utilization.isUsed(cib) || service.hasInstances) {
            service.notes.approximated(service.origin(), "its utilization is not converted, because "
                    + (service.hasInstances ? "instances have no needs" : "no placement-strategy uses it"));
            return true;
        }
        cib.budget().steps((long) capacities.size() * needs.size());
        boolean fits = capacities.stream().anyMatch(capacity -> needs.entrySet().stream()
                .allMatch(need -> need.getValue() <= capacity.getOrDefault(need.getKey(), 0L)));
        if (fits) {
            tag.set("needs", Utilization.text(needs));
        }
        return fits;
    }
}
