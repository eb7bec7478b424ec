package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Takeover;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * A node that has just booted does not fence one that has had power ever since: one of two nodes never does, and a
 * majority not within four minutes, or three if it only closes a port of a SAN switch. It holds for clusters that leave
 * post_join_delay unset, and without fence_node.
 *
 * <p>A closed port takes no power from a slow node, which unfences itself when it joins. It must be closed sooner, so
 * that the 83 s for the node's watchdog still end within five minutes.
 */
public final class BootedNodesWait implements Invariant {
    /** The nodes whose cmand has been neither in a running cluster nor under an override since it started. */
    private final SortedMap<NodeId, Booted> booted = new TreeMap<>();
    private final boolean twoNode;
    private final Duration leastWait;
    private World world;
    /** A violation that the next event reports. */
    private Optional<String> broken = Optional.empty();

    /**
     * The start of a cmand.
     *
     * @param powered the nodes that have had power ever since. One that a device has called off is left out, even if
     *                that was wrong: nothing tells such an answer from a true one
     */
    private record Booted(Moment since, SortedSet<NodeId> powered) {}

    public BootedNodesWait(boolean twoNode, boolean onlySwitch) {
        leastWait = Duration.ofMinutes(onlySwitch ? 3 : 4);
        this.twoNode = twoNode;
    }

    /** Learns of all fencing that begins there. */
    public void watch(World where) {
        world = where;
        world.whenFencing((by, victim) -> {
            var start = booted.get(by);
            if (start != null && start.powered().contains(victim)
                    && (twoNode || world.time().now().isBefore(start.since().plus(leastWait)))) {
                broken = Optional.of("node " + by + " has just booted, and fences node " + victim
                        + ", which has power");
            }
        });
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (happening instanceof WorldEvent.CmandStarted(var node, _)) {
            var powered = new TreeSet<NodeId>();
            world.machines().stream().filter(machine -> machine.isOn()).forEach(machine -> powered.add(machine.id()));
            booted.put(node, new Booted(world.time().now(), powered));
        } else if (happening instanceof WorldEvent.EpochInstalled(var node, var epoch) && epoch.quorate()
                && (!epoch.takeover().underWay() || epoch.takeover().kind() == Takeover.Kind.ORDERED)) {
            booted.remove(node);
        } else if (happening instanceof WorldEvent.PoweredOff(var node)) {
            booted.values().forEach(start -> start.powered().remove(node));
        } else if (happening instanceof WorldEvent.CalledOff(var node, var toldTo, _) && booted.containsKey(toldTo)) {
            booted.get(toldTo).powered().remove(node);
        }
        var found = broken;
        broken = Optional.empty();
        return found;
    }
}
