package org.quorate.simulation.invariant;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;

/**
 * No namesake and no lying script keeps a service down, although nobody overrules a finding. Neither does one replace a
 * start: when a record comes to say started, the service's disks, programs and VMs run on its owner.
 */
public final class NoLieKeepsDown implements Invariant, Eventually {
    private final SortedMap<String, List<String>> resources;
    /** By node, the services that its records call starting. */
    private final SortedMap<NodeId, SortedSet<String>> starting = new TreeMap<>();
    private BiPredicate<NodeId, String> mayRun;
    private Site site;

    /** Takes the resources of each service. */
    public NoLieKeepsDown(SortedMap<String, List<String>> resources) {
        this.resources = resources;
    }

    /** Takes the test of whether cluster.conf allows a service on a node. */
    public void watch(Site watched, BiPredicate<NodeId, String> permitted) {
        site = watched;
        mayRun = permitted;
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.PoweredOff(var node)) {
            starting.remove(node);
        } else if (happening instanceof WorldEvent.OwnRecordsChanged(var node, var records)) {
            var before = starting.getOrDefault(node, new TreeSet<>());
            starting.put(node, new TreeSet<>(in(ServiceState.STARTING, records).toList()));
            // An address may be lost at any moment.
            return in(ServiceState.STARTED, records).filter(before::contains).flatMap(service -> lacking(node, service)
                    .filter(resource -> !resource.startsWith("ip:")).map(resource -> "a start is skipped: " + service
                            + " is recorded as started on node " + node + ", without " + resource)).findFirst();
        }
        return Optional.empty();
    }

    private static Stream<String> in(ServiceState state, List<ServiceRecord> records) {
        return records.stream().filter(record -> record.is(state)).map(record -> record.name().text());
    }

    private Stream<String> lacking(NodeId node, String service) {
        return resources.get(service).stream().filter(resource -> !site.resources().isRunning(node, service, resource));
    }

    @Override
    public Optional<String> missing(Site where) {
        var nodes = site.nodes().stream().filter(SimulatedNode::isComplete).map(node -> node.machine().id()).toList();
        return resources.keySet().stream()
                .filter(service -> nodes.stream().allMatch(node -> lacking(node, service).findAny().isPresent()))
                .flatMap(service -> nodes.stream().filter(node -> canRun(node, service))
                        .map(node -> "a service is kept down: " + service + " could run on node " + node))
                .findFirst();
    }

    private boolean canRun(NodeId node, String service) {
        return mayRun.test(node, service) && resources.get(service).stream()
                .noneMatch(resource -> site.agents().falseAnswers().hasNamesake(node, resource));
    }
}
