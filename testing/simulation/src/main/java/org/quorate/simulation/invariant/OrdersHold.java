package org.quorate.simulation.invariant;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;

/**
 * Nothing contradicts the latest order: a disabled service does not start, and in the end each is as enabled and frozen
 * as it was told. Of orders that overlap, none counts as the latest.
 *
 * <p>An order holds as long as one of the managers that confirmed it is in every quorum with managers: others cannot
 * know of it. Without {@code keep_orders}, one of their nodes also has to stay a member all the time.
 */
public final class OrdersHold implements Invariant, Eventually {
    private static final Set<ServiceRequest> FREEZES = EnumSet.of(ServiceRequest.FREEZE, ServiceRequest.UNFREEZE);
    private static final Set<ServiceRequest> LASTING = EnumSet.of(ServiceRequest.FREEZE, ServiceRequest.UNFREEZE,
            ServiceRequest.ENABLE, ServiceRequest.DISABLE);

    /** The latest confirmed order about each subject, unless a later one was given. */
    private final SortedMap<Subject, Confirmed> latest = new TreeMap<>();
    /** How many orders about each subject have no answer; one whose manager has died never gets one. */
    private final SortedMap<Subject, Integer> open = new TreeMap<>();
    /** The subjects about which two orders have been open at once since none was. */
    private final SortedSet<Subject> overlapping = new TreeSet<>();
    /** The newest quorate epoch. */
    private Epoch epoch = Epoch.NONE;
    private Site site;

    /** Whether a service is frozen, or whether it is enabled. */
    private record Subject(String service, boolean freeze) implements Comparable<Subject> {
        @Override
        public int compareTo(Subject other) {
            return Comparator.comparing(Subject::service).thenComparing(Subject::freeze).compare(this, other);
        }
    }

    private record Confirmed(ServiceRequest order, List<Member> managers) {}

    public void watch(Site watched) {
        site = watched;
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.Ordered(var order, var service)) {
            var subject = new Subject(service, FREEZES.contains(order));
            latest.remove(subject);
            if (open.merge(subject, 1, Integer::sum) > 1) {
                overlapping.add(subject);
            }
        } else if (happening instanceof WorldEvent.OrderEnded(var order, var service, var result)) {
            ended(new Subject(service, FREEZES.contains(order)), order, result);
        } else if (happening instanceof WorldEvent.EpochInstalled(_, var installed) && installed.quorate()) {
            epoch = installed;
            latest.values().removeIf(order -> !managers().isEmpty() && !canBeKnown(order));
        } else if (happening instanceof WorldEvent.ConfigurationChanged) {
            latest.keySet().removeIf(subject -> !site.services().contains(new ServiceName(subject.service())));
        } else if (happening instanceof WorldEvent.ResourceStarted(var node, var service, _)
                && said(service, false).equals(Optional.of(ServiceRequest.DISABLE))) {
            return Optional.of(service + " starts on node " + node + ", although it was disabled");
        }
        return Optional.empty();
    }

    private void ended(Subject subject, ServiceRequest order, ServiceResult result) {
        if (open.merge(subject, -1, Integer::sum) == 0 && !overlapping.remove(subject)
                && result == ServiceResult.SUCCESS && LASTING.contains(order) && !isInstance(subject.service())) {
            latest.put(subject, new Confirmed(order, managers()));
        }
    }

    /** Orders are about services. The disable of one instance only clears its record, as after a failed stop. */
    private static boolean isInstance(String name) {
        return name.matches(".*@\\d+");
    }

    private List<Member> managers() {
        return epoch.members().stream().filter(member -> member.isIn(ManagerMembers.GROUP)).toList();
    }

    private boolean canBeKnown(Confirmed order) {
        return order.managers().stream().anyMatch(one -> managers().stream().anyMatch(now -> now.id().equals(one.id())))
                && (site.present().rm().keepOrders() || order.managers().stream().anyMatch(one -> epoch.member(one.id())
                        .filter(now -> now.incarnation() == one.incarnation()).isPresent()));
    }

    private Optional<ServiceRequest> said(String service, boolean freeze) {
        return Optional.ofNullable(latest.get(new Subject(service, freeze))).map(Confirmed::order);
    }

    @Override
    public Optional<String> missing(Site where) {
        return where.nodes().stream().flatMap(node -> node.rgmanager().flatMap(Rgmanager::records).stream())
                .flatMap(List::stream).flatMap(record -> Stream.of(false, true)
                        .flatMap(freeze -> said(record.name().text(), freeze).stream())
                        .filter(order -> !obeys(record, order))
                        .map(order -> record + " contradicts the order " + order.words())).findFirst();
    }

    /** A recovery policy may disable what was enabled. */
    private boolean obeys(ServiceRecord record, ServiceRequest order) {
        if (FREEZES.contains(order)) {
            return record.frozen() == (order == ServiceRequest.FREEZE);
        }
        return record.is(ServiceState.DISABLED) == (order == ServiceRequest.DISABLE)
                || order == ServiceRequest.ENABLE && mayDisable(record.name());
    }

    private boolean mayDisable(ServiceName service) {
        return site.versions().stream().map(version -> ServiceSettings.allOf(version.root()).get(service.text()))
                .anyMatch(one -> one != null && one.definition().attribute("recovery", "").contains("disable"));
    }
}
