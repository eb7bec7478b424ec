package org.quorate.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;

/** One file system on the shared disk, with all its mounts. It judges each start and each recovery. */
final class SharedFileSystem {
    /** The mounts that are alive, and those whose journals have not been replayed. */
    private final List<KernelMount> mounts = new ArrayList<>();
    /** By node, its latest mount that has got a number, and so takes part in the lockspace. */
    private final SortedMap<NodeId, KernelMount> identified = new TreeMap<>();
    private final RangeLedger ledger = new RangeLedger();

    KernelMount mount(SimulatedKernel kernel, String name) {
        mounts.removeIf(mount -> !mount.isAlive() && !needsReplay(mount));
        var mount = new KernelMount(kernel, name, ledger);
        mounts.add(mount);
        return mount;
    }

    void identified(KernelMount mount) {
        identified.put(mount.kernel.node(), mount);
    }

    /** The mount that a kernel means when it adds a node to its list. It may have ended since. */
    KernelMount lastMember(NodeId node) {
        assert identified.containsKey(node) : "node " + node + " is listed, and has never had the lockspace";
        return identified.get(node);
    }

    private static boolean needsReplay(KernelMount mount) {
        return !mount.isAlive() && mount.stage == KernelMount.Stage.MOUNTED;
    }

    /** A start gives away the locks of all that its list lacks. */
    void started(KernelMount starter) {
        for (var other : mounts) {
            if (other.mayWrite() && !starter.members().contains(other)) {
                throw new AssertionError("a writer is dropped: " + starter + " starts without " + other);
            }
            if (other.isAlive() && other.running && !other.members().equals(starter.members())) {
                throw new AssertionError("the lists differ: " + starter + " starts with " + starter.members()
                        + " while " + other + " runs with " + other.members());
            }
        }
    }

    /** The members use the locks of the dropped ones from now on. A first mount replays all journals. */
    void recovered(List<KernelMount> members) {
        boolean first = members.stream().noneMatch(KernelMount::mayWrite);
        mounts.removeIf(mount -> needsReplay(mount) && (first
                || members.stream().anyMatch(member -> member.mayWrite() && member.failed.contains(mount))));
        members.forEach(member -> member.failed.clear());
        for (var mount : mounts) {
            if (needsReplay(mount)) {
                throw new AssertionError("a journal is not replayed: " + members + " go on without that of " + mount);
            }
        }
    }
}
