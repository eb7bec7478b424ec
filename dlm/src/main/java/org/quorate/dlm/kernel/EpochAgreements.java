package org.quorate.dlm.kernel;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.NodeId;

/** The agreements about all lockspaces in one epoch, which begin when every controller has reported. */
final class EpochAgreements {
    /** The controllers whose report has not come. */
    private final SortedSet<NodeId> unreported;
    /** The content of the reports so far. */
    private final List<KernelMessage.Membership> reported = new ArrayList<>();
    /** By name, the lockspaces with members or candidates; empty while a report is missing. */
    private final SortedMap<String, LockspaceAgreement> lockspaces = new TreeMap<>();
    /** The number of changes in this epoch, over all lockspaces. */
    private int changes;

    EpochAgreements(List<NodeId> controllers) {
        unreported = new TreeSet<>(controllers);
    }

    void hear(NodeId from, KernelMessage.Report report) {
        if (unreported.remove(from)) {
            reported.addAll(report.lockspaces());
            if (isComplete()) {
                reported.stream().collect(groupingBy(KernelMessage.Membership::lockspace, TreeMap::new, toList()))
                        .forEach((name, all) -> lockspaces.put(name, new LockspaceAgreement(all, () -> ++changes)));
            }
        }
    }

    void hear(NodeId from, KernelMessage.About message) {
        assert isComplete() : message + " has come before the reports of " + unreported;
        var agreement = lockspaces.computeIfAbsent(message.lockspace(), this::of);
        agreement.hear(from, message);
        if (agreement.isEmpty()) {
            lockspaces.remove(message.lockspace());
        }
    }

    boolean isComplete() {
        return unreported.isEmpty();
    }

    List<NodeId> unreported() {
        return List.copyOf(unreported);
    }

    /** The agreement about a lockspace; an empty one if nobody uses it. */
    LockspaceAgreement of(String lockspace) {
        var known = lockspaces.get(lockspace);
        return known != null ? known : new LockspaceAgreement(List.of(), () -> ++changes);
    }
}
