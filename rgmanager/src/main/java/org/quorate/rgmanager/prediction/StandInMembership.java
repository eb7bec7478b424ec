package org.quorate.rgmanager.prediction;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/** The members and victims of a prediction, as cmand would report them. Quorum holds until it is lost. */
final class StandInMembership {
    /** The number of each manager's joining, by node id. */
    private final SortedMap<Integer, Long> managers = new TreeMap<>();
    private final SortedSet<Integer> members = new TreeSet<>();
    private final SortedSet<Integer> victims = new TreeSet<>();
    private long joinings;
    private long epoch;
    private boolean quorate = true;

    StandInMembership(ManagerSnapshot state) {
        state.managers().forEach(this::join);
        members.addAll(state.silent());
        victims.addAll(state.victims());
    }

    /** An epoch in which a node is a member, and its manager is not. */
    static Epoch beforeJoining(int node, ServiceConfiguration configuration) {
        var alone = new StandInMembership(ManagerSnapshot.NONE);
        alone.members.add(node);
        return alone.nextEpoch(configuration);
    }

    void join(int node) {
        members.add(node);
        managers.put(node, ++joinings);
    }

    void fail(int node) {
        remove(node);
        victims.add(node);
    }

    /** A node has left, or is fenced. */
    void remove(int node) {
        members.remove(node);
        managers.remove(node);
        victims.remove(node);
    }

    void endManager(int node) {
        managers.remove(node);
    }

    void loseQuorum() {
        quorate = false;
    }

    SortedMap<Integer, Long> managers() {
        return managers;
    }

    boolean hasVictims() {
        return !victims.isEmpty();
    }

    boolean isMember(int node) {
        return members.contains(node);
    }

    Epoch nextEpoch(ServiceConfiguration configuration) {
        return new Epoch(++epoch, members.stream().map(node -> member(node, configuration)).toList(), quorate, 1,
                members.size(), List.of(), List.of(), victims.stream()
                        .map(node -> new Victim(new NodeId(node), new NodeName(configuration.nameOf(node)), 1))
                        .toList());
    }

    private Member member(int node, ServiceConfiguration configuration) {
        var groups = new TreeMap<>(Map.of("fence", 1L));
        if (managers.containsKey(node)) {
            groups.put(ManagerMembers.GROUP, managers.get(node));
        }
        return new Member(new NodeId(node), new NodeName(configuration.nameOf(node)), StartingState.START, 1, 1, groups,
                List.of(), 0);
    }
}
