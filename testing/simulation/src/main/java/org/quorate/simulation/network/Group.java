package org.quorate.simulation.network;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;
import org.quorate.time.Chance;

/** All members of a group on the simulated network, and the wire between them. */
public final class Group {
    private static final Duration SOCKET_QUICKEST = Duration.ofMillis(2);
    private static final Duration SOCKET_SLOWEST = Duration.ofMillis(60);

    private final World world;
    private final Links links;
    private final Chance chance;
    private final Duration token;
    private final TreeMap<String, GroupMember> members = new TreeMap<>();
    private final TreeSet<NodeId> heartbeatsOnly = new TreeSet<>();
    private boolean spreadsSilence = true;
    private boolean mergesTheDead = true;
    private Duration joinPause = Duration.ZERO;

    /** A group without members that takes a silent one for gone after the token timeout. */
    public Group(World world, Links links, Duration token) {
        this.world = world;
        this.links = links;
        this.token = token;
        chance = world.chance().branch();
    }

    /**
     * From now on each member judges silence by itself, as cmand's heartbeats do. Otherwise members believe each
     * other's suspicions, which yields more conflicting views than the real transport: good for testing safety, but a
     * deaf member could then remove healthy ones.
     */
    public void judgeSilenceLocally() {
        spreadsSilence = false;
    }

    /** From now on, this node receives the others' heartbeats and nothing else, as if unicast were blocked. */
    public void passOnlyHeartbeatsTo(NodeId node) {
        heartbeatsOnly.add(node);
    }

    /**
     * From now on a merge takes in only members that live, as JGroups' does. Otherwise it takes in all that were heard
     * lately, which yields further views: good for testing safety, but not for counting.
     */
    public void mergeOnlyTheLiving() {
        mergesTheDead = false;
    }

    boolean mayMerge(String address) {
        return mergesTheDead || members.containsKey(address);
    }

    /** From now on, a coordinator that has taken in a member takes in no other for this time. */
    public void pauseAfterJoins(Duration pause) {
        joinPause = pause;
    }

    Duration joinPause() {
        return joinPause;
    }

    boolean spreadsSilence() {
        return spreadsSilence;
    }

    /** Lets a process take part. */
    public GroupMember join(SimulatedProcess process, String address, GroupMember.Listener listener) {
        var member = new GroupMember(this, process, address, listener);
        members.put(address, member);
        process.whenEnded(() -> ended(member));
        member.begin();
        return member;
    }

    private void ended(GroupMember gone) {
        members.remove(gone.address());
        // A socket to a dead process breaks at once; one to a machine without power does not.
        var node = gone.process().machine();
        if (node.isOn()) {
            for (var other : List.copyOf(members.values())) {
                if (links.meet(node.id(), other.process().machine().id())) {
                    var when = world.time().now().plus(chance.between(SOCKET_QUICKEST, SOCKET_SLOWEST));
                    other.process().at(when, () -> other.connectionBroke(gone.address()));
                }
            }
        }
    }

    World world() {
        return world;
    }

    Links links() {
        return links;
    }

    Chance chance() {
        return chance;
    }

    Duration token() {
        return token;
    }

    /** A datagram to one member; lost where the link is cut. */
    void send(GroupMember from, String to, Consumer<GroupMember> action) {
        var receiver = members.get(to);
        if (receiver != null && reaches(from, receiver) && !links.loses()) {
            receiver.process().at(links.arrival(), () -> action.accept(receiver));
        }
    }

    /** A datagram to everybody else who listens. */
    void sendToAll(GroupMember from, Consumer<GroupMember> action) {
        for (var receiver : members.values()) {
            if (receiver != from && isLinked(from, receiver) && !links.loses()) {
                receiver.process().at(links.arrival(), () -> action.accept(receiver));
            }
        }
    }

    /** The member of that address, if its process lives. */
    Optional<GroupMember> member(String address) {
        return Optional.ofNullable(members.get(address));
    }

    /** Whether the machine of a member would accept a connection; the kernel of a paused one does not run. */
    boolean kernelAnswers(GroupMember from, String address) {
        return member(address).map(to -> to.process().machine()).filter(machine -> !machine.isPaused()
                && links.meet(from.process().machine().id(), machine.id())).isPresent();
    }

    boolean reaches(GroupMember from, GroupMember to) {
        return from == to || isLinked(from, to) && !heartbeatsOnly.contains(to.process().machine().id());
    }

    private boolean isLinked(GroupMember from, GroupMember to) {
        return links.hears(from.process().machine().id(), to.process().machine().id());
    }
}
