package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Simulated epochs and fencing. */
final class SimulatedMembership {
    private final World world;
    private final VirtualTime time;
    private long epochs;
    private long joinings;
    /** What the voting record says; no test breaks its chain. */
    private Keepers keepers = Keepers.NONE;

    SimulatedMembership(World world, VirtualTime time) {
        this.world = world;
        this.time = time;
    }

    List<Node> members() {
        return world.nodes().stream().filter(n -> n.up && !n.cutOff).toList();
    }

    boolean quorate() {
        return world.twoNode || members().size() * 2 > world.nodes().size();
    }

    void join(Node node) {
        node.joining = ++joinings;
        newEpoch();
    }

    void record(long epoch, Keepers asked) {
        if (epoch == epochs) {
            keepers = asked;
            newEpoch();
        }
    }

    void newEpoch() {
        long number = ++epochs;
        world.nodes().stream().filter(n -> n.up && n.cutOff).forEach(n -> installSoon(n, number, false, List.of()));
        members().forEach(n -> installSoon(n, number, quorate(), List.of()));
        if (quorate()) {
            world.locks.grantAll();
        }
    }

    private void installSoon(Node node, long number, boolean quorate, List<ServicesEvent> news) {
        var epoch = epoch(node, number, quorate);
        long life = node.life;
        var recorded = new ServicesEvent.KeepersRecorded(number, keepers);
        time.at(time.soon(15), () -> {
            boolean awaited = node.up && node.life >= life && node.epoch.number() < number;
            if (awaited && number == epochs) {
                node.epoch = epoch;
                node.tell(recorded);
                node.tell(new ServicesEvent.EpochInstalled(epoch));
                news.forEach(node::tell);
                var held = List.copyOf(node.heldBack);
                node.heldBack.clear();
                held.stream().filter(t -> t.epoch() == number).forEach(node::tell);
            }
        });
    }

    private Epoch epoch(Node node, long number, boolean quorate) {
        var group = new ArrayList<Member>();
        var here = node.cutOff ? List.of(node) : members();
        for (Node n : here) {
            var groups = new TreeMap<String, Long>();
            groups.put("fence", 1L);
            if (n.joining != 0) {
                groups.put("rgmanager", n.joining);
            }
            group.add(new Member(new NodeId(n.id), new NodeName("n" + n.id), n.boots, 1, 1, groups, List.of(), 0));
        }
        var victims = world.nodes().stream().filter(n -> n.victim && n != node)
                .map(n -> new Victim(new NodeId(n.id), new NodeName("n" + n.id), n.failedAt)).toList();
        return new Epoch(number, group, quorate, world.nodes().size() / 2 + 1, here.size(), List.of(), List.of(),
                victims);
    }

    /** Nobody hears a node any more. */
    void lose(Node node) {
        node.victim = true;
        newEpoch();
        node.failedAt = epochs;
        tryToFence(node);
    }

    private void tryToFence(Node node) {
        time.at(time.soon(400), () -> {
            if (!node.victim) {
                return;
            }
            if (!world.fencingFails && world.nodes().stream().anyMatch(n -> n.up && n.epoch.quorate())) {
                world.powerCycle(node);
            } else {
                tryToFence(node);
            }
        });
    }

    /** A node is known to be off: what it held is given away, and its fencing is told. */
    void settle(Node node) {
        long through = epochs;
        world.locks.giveAwayWhatIsHeldBy(node);
        var fenced = new ServicesEvent.NodeFenced(node.id, through, !node.up);
        if (world.fencingMakesAnEpoch) {
            long number = ++epochs;
            members().forEach(member -> installSoon(member, number, quorate(), List.of(fenced)));
        } else {
            members().forEach(member -> time.at(time.soon(10), () -> tellInOrder(member, fenced)));
        }
    }

    /** As in cmand, the news does not overtake an epoch that still lists the victim. */
    private void tellInOrder(Node member, ServicesEvent.NodeFenced fenced) {
        if (member.up && member.epoch.number() < fenced.through()) {
            member.at(Duration.ofMillis(1), () -> tellInOrder(member, fenced));
        } else {
            member.tell(fenced);
        }
    }
}
