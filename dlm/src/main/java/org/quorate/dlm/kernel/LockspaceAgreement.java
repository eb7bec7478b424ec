package org.quorate.dlm.kernel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.quorate.protocol.cman.NodeId;

/**
 * The members of one lockspace, and the change that is under way. It follows from the messages of the epoch alone, so
 * all controllers have the same after each message.
 */
final class LockspaceAgreement {
    private final IntSupplier changeNumbers;
    /** The list of the change under way, or else the one with which all members run. */
    private final SortedMap<NodeId, MountId> members = new TreeMap<>();
    /** The mounts that wait to become members, oldest first, each with the latest tests of the port. */
    private final SequencedMap<MountId, Map<Direction, Boolean>> candidates = new LinkedHashMap<>();
    /** The members that have not said that they are stopped; empty unless a change is under way. */
    private final SortedSet<NodeId> unstopped = new TreeSet<>();
    /** The members whose disks hang. */
    private final SortedSet<NodeId> hanging = new TreeSet<>();
    /** The number of the latest change, or 0 if the epoch has needed none. */
    private int change;

    private record Direction(NodeId from, NodeId to) {}

    /** The agreement that follows from all reports about the lockspace. Numbers come from one count for the epoch. */
    LockspaceAgreement(List<KernelMessage.Membership> reports, IntSupplier changeNumbers) {
        this.changeNumbers = changeNumbers;
        reports.forEach(report -> members.put(report.mount().node(), report.mount()));
        if (reports.stream().anyMatch(report -> !report.runsWith().equals(members()))) {
            beginChange();
        }
    }

    void hear(NodeId from, KernelMessage.About message) {
        switch (message) {
            case KernelMessage.Join(_, var mount) -> candidates.put(mount, new LinkedHashMap<>());
            case KernelMessage.Reaches(_, var candidate, var peer, boolean open) -> {
                if (candidates.containsKey(candidate)) {
                    candidates.get(candidate).put(new Direction(from, peer), open);
                }
            }
            case KernelMessage.Leave(_, var mount) -> {
                candidates.remove(mount);
                if (members.remove(mount.node(), mount)) {
                    hanging.remove(from);
                    beginChange();
                }
            }
            case KernelMessage.Stopped(_, int number) -> {
                if (number == change) {
                    unstopped.remove(from);
                }
            }
            case KernelMessage.DiskHangs(_, boolean hangs) when hangs -> hanging.add(from);
            case KernelMessage.DiskHangs _ -> hanging.remove(from);
        }
        candidates().stream().filter(candidate -> unconfirmed(candidate).isEmpty()).findFirst().ifPresent(this::admit);
    }

    private void admit(MountId candidate) {
        candidates.remove(candidate);
        var former = members.put(candidate.node(), candidate);
        assert former == null : candidate + " joins before " + former + " has left";
        beginChange();
    }

    private void beginChange() {
        change = changeNumbers.getAsInt();
        unstopped.clear();
        unstopped.addAll(members.keySet());
    }

    boolean isChanging() {
        return !unstopped.isEmpty();
    }

    int change() {
        return change;
    }

    List<NodeId> unstopped() {
        return List.copyOf(unstopped);
    }

    List<NodeId> hanging() {
        return List.copyOf(hanging);
    }

    /** In the order of their nodes. */
    List<MountId> members() {
        return List.copyOf(members.values());
    }

    SortedSet<NodeId> nodes() {
        return new TreeSet<>(members.keySet());
    }

    boolean has(MountId mount) {
        return mount.equals(members.get(mount.node()));
    }

    List<MountId> candidates() {
        return List.copyOf(candidates.keySet());
    }

    boolean isEmpty() {
        return members.isEmpty() && candidates.isEmpty();
    }

    /** The members with which a candidate has not connected in both directions yet. */
    List<NodeId> unconfirmed(MountId candidate) {
        return members.keySet().stream().filter(member -> !results(candidate, member).equals(List.of(true, true)))
                .toList();
    }

    /** The members with which a connection has failed. */
    List<NodeId> blocked(MountId candidate) {
        return members.keySet().stream().filter(member -> results(candidate, member).contains(false)).toList();
    }

    private List<Boolean> results(MountId candidate, NodeId member) {
        var tests = candidates.getOrDefault(candidate, Map.of());
        return Stream.of(new Direction(candidate.node(), member), new Direction(member, candidate.node()))
                .filter(tests::containsKey).map(tests::get).toList();
    }
}
