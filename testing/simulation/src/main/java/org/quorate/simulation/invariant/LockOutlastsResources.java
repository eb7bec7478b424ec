package org.quorate.simulation.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.quorate.api.dlm.LockResource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/**
 * No node releases the lock of a service while a resource runs there that it has started. That is a fault whether or
 * not another node happens to wait for the lock. A VM that has migrated to a node is under its second lock. The one
 * substitute for a lock is a reservation that every machine has on its disk.
 */
public final class LockOutlastsResources implements Invariant {
    private final Function<String, LockResource> lockOf;
    /** The resources that were started, and have neither stopped nor moved. */
    private final List<WorldEvent.ResourceStarted> running = new ArrayList<>();
    private BiPredicate<NodeId, String> isReserved = (_, _) -> false;

    /** Takes the function that names the lock of a service. */
    public LockOutlastsResources(Function<String, LockResource> lockOf) {
        this.lockOf = lockOf;
    }

    /** Takes the test of whether all machines know that a node has reserved a service. */
    public void reservations(BiPredicate<NodeId, String> test) {
        isReserved = test;
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.ResourceStarted started && !running.contains(started)) {
            running.add(started);
        } else if (happening instanceof WorldEvent.ResourceStopped(var node, var service, var resource)) {
            running.remove(new WorldEvent.ResourceStarted(node, service, resource));
        } else if (happening instanceof WorldEvent.ServiceMoved(var from, _, var service, var resource)) {
            running.remove(new WorldEvent.ResourceStarted(from, service, resource));
        } else if (happening instanceof WorldEvent.PoweredOff(var node)) {
            running.removeIf(one -> one.node().equals(node));
        } else if (happening instanceof WorldEvent.LockReleased(var node, _, var lock)) {
            return running.stream().filter(one -> one.node().equals(node) && lockOf.apply(one.service()).equals(lock))
                    .filter(one -> !isReserved.test(node, one.service()))
                    .findFirst().map(one -> "early release: node " + node + " gives up the lock of " + one.service()
                            + " while " + one.resource() + " runs there");
        }
        return Optional.empty();
    }
}
