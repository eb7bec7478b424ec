package org.quorate.simulation.invariant;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.WorldEvent;

/** No agent is told to do anything with what a frozen service runs, for whatever other service. */
public final class FrozenIsLeftAlone implements Invariant {
    private final RunningResources resources;
    private final SortedSet<String> frozen = new TreeSet<>();
    private Optional<String> broken = Optional.empty();

    /** Looks at what runs. */
    public FrozenIsLeftAlone(RunningResources resources) {
        this.resources = resources;
    }

    /** An agent is about to do something with a resource of a service on a node. */
    public void operated(NodeId node, String service, String resource, String operation) {
        frozen.stream().filter(other -> !other.equals(service) && resources.isRunning(node, other, resource))
                .findFirst().ifPresent(other -> broken = Optional.of("a frozen service is disturbed: " + operation
                        + " of " + resource + " for " + service + " on node " + node + ", where it belongs to "
                        + other));
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        switch (happening) {
            case WorldEvent.OrderEnded(var order, var service, var result) when order == ServiceRequest.FREEZE -> {
                if (result == ServiceResult.SUCCESS) {
                    frozen.add(service);
                }
            }
            // It may be thawed before the answer has come.
            case WorldEvent.Ordered(var order, var service) when order == ServiceRequest.UNFREEZE ->
                    frozen.remove(service);
            case WorldEvent.PoweredOn _, WorldEvent.PoweredOff _, WorldEvent.ResourceStarted _,
                    WorldEvent.ResourceStopped _, WorldEvent.ServiceMoved _, WorldEvent.EpochInstalled _,
                    WorldEvent.CmandEnded _, WorldEvent.LockHeld _, WorldEvent.LockReleased _,
                    WorldEvent.ProcessEnded _, WorldEvent.ReportedFenced _, WorldEvent.Explaining _ -> { }
        }
        return broken;
    }
}
