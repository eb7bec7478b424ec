package org.quorate.cman.core.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.DiskGroups;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;

/** The votes of the next record. Any choice is safe, as long as its members have a majority of them. */
final class NextVotes {
    private final Partition partition;
    /** The nodes that stay holders. */
    private final List<NodeName> victims;
    /** The orders that the votes follow so far. */
    private final List<VoteChange> followed = new ArrayList<>();
    /** The votes so far, by node name. */
    private TreeMap<String, Integer> nodes;
    /** The quorum disk's votes so far. */
    private int disk;
    /** The votes that nobody has so far. */
    private int spare;
    /** The cluster.conf that the votes so far started from. */
    private int source;
    /** Whether the only member holds its peer's vote, which {@link #nodes} still lists; set last. */
    private boolean lent;

    private NextVotes(Partition partition, VoteTable start, List<Holder> victims) {
        this.partition = partition;
        this.victims = victims.stream().map(Holder::name).toList();
        restore(start);
    }

    /** The votes of a partition that has a majority of this record. A change that would end that is left out. */
    static NextVotes after(VotingRecord last, Partition partition, List<Holder> victims) {
        var next = new NextVotes(partition, last.votes(), victims);
        if (last.votes().isLent() && partition.settings().nodes().size() == 2) {
            partition.absent().forEach(peer -> next.nodes.putIfAbsent(peer.name().name(), 1));
        }
        next.attempt(next::update);
        next.attempt(() -> next.admit(last));
        next.attempt(next::removeDeparted);
        next.attempt(next::handOver);
        partition.orders().forEach(order -> {
            if (next.attempt(() -> next.follow(order))) {
                next.followed.add(order);
            }
        });
        next.lent = next.lends();
        return next;
    }

    /** The votes that the members' cluster.conf asks for, even if the members lack a majority of them. */
    static VoteTable wanted(VotingRecord last, Partition partition) {
        var next = new NextVotes(partition, last.votes(), last.victims());
        next.update();
        next.removeDeparted();
        return next.table();
    }

    /** The votes at the end of a takeover: those of cluster.conf, unless the members have gone on from a record. */
    static NextVotes takingOver(Partition partition, Takeover.Kind kind, List<VoteChange> orders) {
        var last = partition.history().last().filter(_ -> kind == Takeover.Kind.ORDERED || kind == Takeover.Kind.RACE);
        var next = new NextVotes(partition, last.map(VotingRecord::votes).orElseGet(() -> configured(partition)),
                List.of());
        last.ifPresentOrElse(record -> {
            next.update();
            next.admit(record);
        }, () -> next.expect(partition.expected()));
        next.attempt(next::removeDeparted);
        orders.forEach(next::follow);
        next.followed.addAll(orders);
        next.ensureMajority();
        return next;
    }

    /** The votes of cluster.conf. */
    static VoteTable configured(Partition partition) {
        var settings = partition.settings();
        var votes = new TreeMap<String, Integer>();
        settings.nodes().forEach(node -> votes.put(node.name().name(), node.votes()));
        partition.members().forEach(node -> votes.put(node.name().name(), node.voting().settings().own()));
        int sum = votes.values().stream().mapToInt(one -> one).sum() + settings.disk();
        return new VoteTable(votes, settings.disk(), Math.max(0, partition.expected() - sum), "", partition.source());
    }

    /**
     * Whether the last of two nodes takes the vote of its settled peer, so that it needs no arbiter. It gives the vote
     * back when its rgmanager stops: either node can then start the cluster again.
     */
    private boolean lends() {
        return partition.members().size() == 1 && victims.isEmpty() && disk == 1 && spare == 0
                && List.copyOf(nodes.values()).equals(List.of(1, 1)) && partition.absent().size() == 1
                && partition.members().getFirst().groups().keySet()
                        .containsAll(List.of(DiskGroups.LAST_NODE, Keepers.OWNER));
    }

    VoteTable table() {
        if (lent) {
            var last = partition.names().getFirst().name();
            var only = new TreeMap<String, Integer>();
            only.put(last, 1);
            return new VoteTable(only, disk, spare, last, source);
        }
        var table = new VoteTable(nodes, disk, spare, "", source);
        boolean tie = partition.isLastNodeStanding() && table.total() % 2 == 0 && !table.hasTwoVotersAtMost();
        return partition.names().stream().filter(name -> tie && table.of(name) > 0).findFirst()
                .map(lowest -> new VoteTable(nodes, disk, spare, lowest.name(), source)).orElse(table);
    }

    List<VoteChange> followed() {
        return List.copyOf(followed);
    }

    private boolean attempt(Runnable change) {
        var before = table();
        change.run();
        if (partition.isMajorityOf(table())) {
            return true;
        }
        restore(before);
        return false;
    }

    private void restore(VoteTable table) {
        nodes = new TreeMap<>(table.nodes());
        disk = table.disk();
        spare = table.spare();
        source = table.source();
    }

    /** Another cluster.conf counts once all members use it. An absent node without votes gets none before it joins. */
    private void update() {
        if (source != partition.source() && partition.hasOneVersion()) {
            var voting = new TreeSet<>(nodes.keySet());
            restore(configured(partition));
            nodes.keySet().removeIf(name -> !voting.contains(name) && !isMember(name));
            spare = partition.isTwoNode() ? 0 : Math.min(spare, spare + partition.expected() - sum());
        }
    }

    /** A node that has started or returned gets its configured votes, in place of any that were expected for it. */
    private void admit(VotingRecord last) {
        int before = table().total();
        for (var node : partition.members()) {
            boolean keeps = node.isMemberOf(last) || last.votes().of(node.name()) > 0
                    && last.victims().stream().anyMatch(victim -> victim.is(node.name(), node.incarnation()));
            if (!keeps || partition.isLeaving(node)) {
                nodes.put(node.name().name(), node.voting().settings().own());
            }
        }
        if (disk == 0 && partition.diskMaster().isPresent()) {
            disk = partition.settings().disk();
        }
        int commanded = spare < 0 ? Integer.MAX_VALUE : Math.max(0, spare - configured(partition).spare());
        spare -= Math.clamp(table().total() - before, 0, commanded);
    }

    private void removeDeparted() {
        boolean standing = partition.isLastNodeStanding();
        for (var node : partition.members()) {
            if (leavesWithRemove(node) || partition.isLeaving(node) && (standing || partition.isTwoNode())) {
                nodes.remove(node.name().name());
            }
        }
        nodes.keySet().removeIf(name -> standing && !isMember(name) && !victims.contains(new NodeName(name)));
    }

    /**
     * The members that stay get all votes if a leave with {@code remove} would otherwise end their quorum, and one of
     * them risks a reset. The other nodes and the disk get their votes back when they return.
     */
    private void handOver() {
        var staying = partition.members().stream().filter(node -> !partition.isLeaving(node)).toList();
        var names = staying.stream().map(NodeReport::name).toList();
        boolean keepsDisk = partition.diskMaster().filter(staying::contains).isPresent();
        if (partition.members().stream().anyMatch(this::leavesWithRemove)
                && staying.stream().anyMatch(NodeReport::risksReset) && !table().isMajority(names, keepsDisk)) {
            nodes.keySet().removeIf(name -> !names.contains(new NodeName(name)));
            disk = keepsDisk ? disk : 0;
            spare = 0;
        }
    }

    private boolean leavesWithRemove(NodeReport node) {
        return partition.isLeaving(node) && partition.knowledge().of(node.name()).orElseThrow().removed();
    }

    private void follow(VoteChange order) {
        if (order.node() > 0) {
            partition.members().stream().filter(node -> node.id().number() == order.node())
                    .forEach(node -> nodes.put(node.name().name(), order.value()));
        } else {
            expect(order.value());
        }
    }

    private void expect(int expected) {
        if (!partition.isTwoNode()) {
            expectAtMost(expected);
            spare += expected - sum();
        }
    }

    /** Takes away votes that nobody has, then those of absent nodes, then those of an absent disk. */
    private void expectAtMost(int expected) {
        spare = Math.max(spare, 0);
        spare -= Math.clamp(sum() - expected, 0, spare);
        for (var name : List.copyOf(nodes.descendingKeySet())) {
            if (!isMember(name)) {
                nodes.put(name, nodes.get(name) - Math.clamp(sum() - expected, 0, nodes.get(name)));
            }
        }
        if (partition.diskMaster().isEmpty()) {
            disk -= Math.clamp(sum() - expected, 0, disk);
        }
    }

    private void ensureMajority() {
        if (!partition.isMajorityOf(table())) {
            expectAtMost(0);
        }
    }

    private int sum() {
        return nodes.values().stream().mapToInt(votes -> votes).sum() + disk + spare;
    }

    private boolean isMember(String name) {
        return partition.names().contains(new NodeName(name));
    }
}
