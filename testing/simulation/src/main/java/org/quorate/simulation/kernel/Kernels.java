package org.quorate.simulation.kernel;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.network.Links;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;

/** The kernels of all machines, and the file systems that they share. Each boot brings a new kernel. */
public final class Kernels {
    /** The name by which a firewall knows the kernels' port. */
    public static final String PROGRAM = "kernel";

    private final World world;
    private final Links links;
    private final SortedMap<NodeId, SimulatedKernel> kernels = new TreeMap<>();
    private final SortedMap<String, SharedFileSystem> fileSystems = new TreeMap<>();
    private Optional<ControllerDefect> defect = Optional.empty();

    /** A way in which every dlmd breaks a rule, to show that the simulator notices. */
    public enum ControllerDefect { STARTS_BEFORE_FENCING, KEEPS_ADDRESSES, DORMANT_WITH_A_MOUNT }

    /** For machines that are all off. */
    public Kernels(World world, Links links, Chance chance) {
        this.world = world;
        this.links = links;
        world.watch(event -> {
            if (event instanceof WorldEvent.PoweredOn(var node, _)) {
                kernels.put(node, new SimulatedKernel(this, world.machine(node).start(PROGRAM), chance.branch()));
            }
        });
    }

    /** The kernel of a machine; empty while that is off. */
    public Optional<SimulatedKernel> of(NodeId node) {
        return Optional.ofNullable(kernels.get(node)).filter(SimulatedKernel::isAlive);
    }

    /** Whether a connection from one machine to another's kernel succeeds. A kernel listens only with a lockspace. */
    public boolean connects(NodeId from, NodeId to) {
        return of(to).filter(kernel -> kernel.hasLockspace() && !world.machine(to).isPaused()).isPresent()
                && (from.equals(to) || links.meet(from, to) && world.firewall().passes(PROGRAM, from, to));
    }

    public void breakRule(ControllerDefect how) {
        defect = Optional.of(how);
    }

    public boolean has(ControllerDefect how) {
        return defect.equals(Optional.of(how));
    }

    SharedFileSystem fileSystem(String name) {
        return fileSystems.computeIfAbsent(name, _ -> new SharedFileSystem());
    }

    World world() {
        return world;
    }
}
