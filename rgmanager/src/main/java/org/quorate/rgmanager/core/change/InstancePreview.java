package org.quorate.rgmanager.core.change;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ResourceChange;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/** What a change of configuration does to the running instances of one service. */
record InstancePreview(ServiceConfiguration old, ServiceConfiguration now, Function<ServiceName, ServiceRecord> records,
        ServiceName service) {
    InstanceChange change() {
        return InstanceChange.of(old, now, service);
    }

    /** The node ids that have an instance. */
    List<Integer> running() {
        return old.nodes().keySet().stream().filter(node -> old.replicated().has(service)
                && records.apply(ReplicatedServices.instance(service, node)).owner() != 0).toList();
    }

    /** The nodes whose instance stops, be it for a moment. Of too many instances, any but the primary's may. */
    List<Integer> interrupted() {
        boolean all = change() == InstanceChange.ROLL || change() == InstanceChange.REPLACE;
        return running().stream().filter(node -> !records.apply(service).frozen()
                && (all || isBarred(node) || surplus() > 0 && node != primary())).toList();
    }

    /** Whether there is a moment without any instance. */
    boolean interruptsAll() {
        return !interrupted().isEmpty() && (change() == InstanceChange.REPLACE || running().stream()
                .allMatch(this::isBarred) || change() == InstanceChange.ROLL && running().size() == 1);
    }

    /** The instances that stop and do not start again. */
    List<ResourceChange> stops() {
        var barred = running().stream().filter(this::isBarred).map(node -> stop("the instance on " + old.nameOf(node),
                now.allows(service, node) ? "its node goes into maintenance" : "its domain excludes that node"));
        var surplus = Stream.of(surplus()).filter(count -> count > 0).map(count -> stop(count + " of the instances",
                "only " + now.replicated().limit(service).orElseThrow() + " may run"));
        return Stream.concat(barred, surplus).toList();
    }

    private ResourceChange stop(String what, String why) {
        return new ResourceChange(service + "/" + what, ResourceChange.Deed.STOP, why);
    }

    /** How the instances restart, or which start; empty if none does. */
    Optional<String> words() {
        if (change() == InstanceChange.ROLL) {
            return Optional.of(running().size() == 1 ? "its only instance restarts"
                    : "its instances restart one at a time"
                            + (primary() == 0 ? "" : ", that on " + old.nameOf(primary()) + " after a switchover"));
        }
        boolean grows = old.replicated().limit(service).filter(before -> before < limit()).isPresent();
        return Optional.of("more instances start where its policy allows").filter(_ -> grows);
    }

    private boolean isBarred(int node) {
        return now.maintained().contains(node) || !now.allows(service, node);
    }

    private long surplus() {
        return Math.max(0, running().stream().filter(node -> !isBarred(node)).count() - limit());
    }

    private int limit() {
        return now.replicated().limit(service).orElse(Integer.MAX_VALUE);
    }

    private int primary() {
        return old.replicated().hasPrimary(service) ? records.apply(service).owner() : 0;
    }
}
