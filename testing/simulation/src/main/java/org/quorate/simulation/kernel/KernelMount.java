package org.quorate.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;

/** One mount of a file system on one machine, with its lockspace and its journal. It is equal only to itself. */
final class KernelMount {
    /** The stages in their order. */
    enum Stage {
        /** The kernel waits for the controller's answer. */
        ASKING,
        /** The kernel waits for the first recovery. */
        RECOVERING,
        /** Programs write, under cached locks also while the lockspace is stopped. */
        MOUNTED,
        /** The journal is clean and all locks are released; the kernel waits for the controller's answer. */
        UNMOUNTING,
        GONE
    }

    /** A member as the lockspace knows it: the mount that it had then, and the serial number of its address. */
    record Listed(KernelMount mount, long address) {}

    final SimulatedKernel kernel;
    final String name;
    /** The members of the latest start. */
    final SortedMap<NodeId, Listed> list = new TreeMap<>();
    /** The dropped members that GFS2 takes for failed, and whose journals it replays after the recovery. */
    final List<KernelMount> failed = new ArrayList<>();
    final RangeUsers users;
    Stage stage = Stage.ASKING;
    /** The lockspace's number; 0 until the controller has given one. */
    int id;
    boolean running;
    /** Whether the recovery of the latest start is over; only while it is {@link #running}. */
    boolean recovered;
    /** The number of starts. */
    int starts;

    KernelMount(SimulatedKernel kernel, String name, RangeLedger ledger) {
        this.kernel = kernel;
        this.name = name;
        users = new RangeUsers(this, ledger);
    }

    boolean isAlive() {
        return kernel.isAlive() && stage != Stage.GONE;
    }

    /** Whether its machine may write to the shared disk now. */
    boolean mayWrite() {
        return isAlive() && stage == Stage.MOUNTED;
    }

    List<KernelMount> members() {
        return list.values().stream().map(Listed::mount).toList();
    }

    @Override
    public String toString() {
        return name + " on " + kernel.node();
    }
}
