package org.quorate.cman.core.quorum;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.message.CommandedVotes;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.NodeReport.Start;

/**
 * The result of an exchange. Every member computes it from the reports alone.
 *
 * @param number    of the epoch
 * @param nodes     the members as they said of themselves, in the order of their ids
 * @param admission who is no node of this cluster
 * @param sides     who must die
 * @param votes     and the quorum
 * @param version   of the configuration that all members use; 0 while they differ
 * @param knowledge of failures
 * @param whole     whether all nodes have been together since somebody here started
 * @param waits     what keeps the members inquorate, whatever votes they have
 */
public record Agreement(
        long number,
        List<NodeReport> nodes,
        Admission admission,
        PartitionMerge sides,
        Votes votes,
        int version,
        FailureRecords knowledge,
        boolean whole,
        QuorumWait waits) {
    /**
     * Computes it.
     *
     * @param admission of at least one node
     * @param settings  of cluster.conf: who is configured, and whether absent nodes are off at the start
     */
    public static Agreement of(Admission admission, Settings settings) {
        var sides = PartitionMerge.of(admission.admitted());
        var nodes = sides.survivors();
        long number = admission.admitted().stream().mapToLong(NodeReport::seen).max().orElse(0) + 1;
        var knowledge = knowledge(sides, number);
        var votes = Votes.of(nodes, knowledge, settings);
        boolean whole = whole(nodes, settings);
        var waits = QuorumWait.of(nodes, whole, votes, settings);
        if (votes.quorum().reached() && waits == QuorumWait.NONE && !isInformed(nodes) && !settings.cleanStart()) {
            failAbsent(nodes, settings, knowledge, number);
        }
        knowledge.renumberVictims(nodes, number);
        return new Agreement(number, nodes, admission, sides, votes, version(nodes), knowledge, whole, waits);
    }

    /** Whether the members may act. */
    public boolean quorate() {
        return votes.quorum().reached() && waits == QuorumWait.NONE;
    }

    /** Whether the members lack quorum, and one of them stands by for the quorum disk's votes that would give it. */
    public boolean needsDisk(Settings settings) {
        var quorum = votes.quorum();
        return !quorum.reached() && votes.device() == 0
                && quorum.present() + settings.disk().votes() >= quorum.needed();
    }

    /** The votes to remember across a restart. */
    public CommandedVotes commanded(Settings settings) {
        if (!quorate()) {
            return QuorumWait.remembered(nodes);
        }
        var byId = new TreeMap<Integer, Integer>();
        votes.of().forEach((id, count) -> byId.put(id.number(), count));
        var present = new CommandedVotes(version, votes.quorum().needed(), byId);
        // The node whose votes were lowered may be gone, while the quorum that this lowered remains.
        boolean lowered = 2 * present.quorum() <= Votes.configuredVotes(settings)
                && (votes.expected() < settings.expectedVotes() || QuorumWait.remembered(nodes).version() == version);
        if (version != settings.version() || settings.gives(present) && !lowered) {
            // Until the next epoch, a joiner cannot know that the members have installed this one.
            boolean joining = nodes.stream().anyMatch(NodeReport::quorate)
                    && !nodes.stream().allMatch(NodeReport::quorate);
            return joining ? QuorumWait.remembered(nodes) : CommandedVotes.NONE;
        }
        return present;
    }

    private static boolean whole(List<NodeReport> nodes, Settings settings) {
        // Only while all use one configuration do they agree on who all are.
        return nodes.stream().anyMatch(NodeReport::whole)
                || version(nodes) > 0 && names(nodes).containsAll(settings.nodes().stream()
                        .map(Settings.ConfiguredNode::name)
                        .toList());
    }

    private static TreeSet<NodeName> names(List<NodeReport> nodes) {
        var names = new TreeSet<NodeName>();
        nodes.forEach(n -> names.add(n.name()));
        return names;
    }

    public List<Member> members() {
        return nodes.stream()
                .map(n -> new Member(n.id(), n.name(), n.incarnation(), votes.of().get(n.id()),
                        n.configVersion(), n.groups(), n.addresses(), n.joinedAtMillis()))
                .toList();
    }

    public List<Start> starts() {
        return nodes.stream().map(NodeReport::start).toList();
    }

    private static FailureRecords knowledge(PartitionMerge sides, long number) {
        var knowledge = new FailureRecords();
        sides.survivors().forEach(n -> knowledge.merge(n.standings()));
        renewEarlyFailures(sides.survivors(), knowledge, number);
        fail(sides.survivors(), knowledge, number);
        for (var node : sides.mustDie()) {
            knowledge.change(node.id(), node.name(), s -> s.failed(node.id(), number, node.incarnation()));
            // Whom that side lost may have held something too; what it settled counts for nothing here.
            node.standings().stream()
                    .filter(s -> s.victim() && !knowledge.knowsCleanLeave(new Start(s.id(), s.name(), s.lost())))
                    .forEach(s -> knowledge.change(s.id(), s.name(),
                            known -> known.failed(s.id(), s.failedAt(), s.lost())));
        }
        // A member needs no fencing: it started anew, holds nothing, or holds only what nobody else was given.
        for (var node : sides.survivors()) {
            if (knowledge.isVictim(node.name())) {
                knowledge.change(node.id(), node.name(),
                        s -> s.settle(number, "member", node.id().number(), node.joinedAtMillis()));
            }
        }
        return knowledge;
    }

    /**
     * A node that has never been quorate may count lower epochs than the cluster, so an earlier fencing would seem to
     * settle a failure that it saw. Such a failure counts from this epoch, unless the settlement knew of that start.
     */
    private static void renewEarlyFailures(List<NodeReport> nodes, FailureRecords knowledge, long number) {
        if (nodes.stream().anyMatch(node -> node.rules() == 0)) {
            return;
        }
        nodes.stream().filter(node -> !node.formed())
                .flatMap(node -> node.standings().stream())
                .filter(seen -> seen.victim() && !knowledge.isVictim(seen.name()))
                .filter(seen -> nodes.stream().flatMap(node -> node.standings().stream()).noneMatch(known ->
                        known.name().equals(seen.name()) && !known.victim()
                                && Math.max(known.lost(), known.left()) >= seen.lost()))
                .forEach(seen -> knowledge.change(seen.id(), seen.name(),
                        known -> known.failed(seen.id(), number, seen.lost())));
    }

    /** Whoever was in a member's last epoch, is not in this one, and did not say goodbye. */
    private static void fail(List<NodeReport> nodes, FailureRecords knowledge, long number) {
        var before = knowledge.copy();
        var present = new TreeMap<NodeName, Long>();
        nodes.forEach(n -> present.put(n.name(), n.incarnation()));
        for (var node : nodes) {
            for (var start : node.lastMembers()) {
                boolean here = present.getOrDefault(start.name(), -1L) == start.incarnation();
                // A failure that others saw after this member's last epoch is told once, and may be settled by now.
                boolean told = !here && before.of(start.name())
                        .map(s -> s.lost() >= start.incarnation() && s.failedAt() > node.last())
                        .orElse(false);
                if (!here && !told) {
                    knowledge.change(start.id(), start.name(), s -> s.left() >= start.incarnation()
                            ? s.settle(number, "member", start.id().number(), 0)
                            : s.failed(start.id(), number, start.incarnation()));
                }
            }
        }
    }

    /**
     * Whether somebody here knows who failed up to the last quorate epoch. If nobody does, as when a cluster forms, or
     * when quorum is regained by nodes of which some have started anew since they had it with others, those others may
     * still hold what they held then.
     */
    private static boolean isInformed(List<NodeReport> nodes) {
        long informed = nodes.stream().mapToLong(NodeReport::informed).max().orElse(0);
        // Who has no memory at all may have forgotten; that harms only where quorum was lost in between.
        boolean forgotten = nodes.stream().anyMatch(n -> n.lastQuorate() == 0)
                && nodes.stream().noneMatch(NodeReport::quorate);
        return informed > 0 && informed == heardOf(nodes) && !forgotten;
    }

    private static long heardOf(List<NodeReport> nodes) {
        return nodes.stream().mapToLong(NodeReport::lastQuorate).max().orElse(0);
    }

    /** The largest number of a quorate epoch that a member has heard of, this one included. */
    public long lastQuorate() {
        return quorate() ? number : heardOf(nodes);
    }

    /** The largest number of a quorate epoch whose failures are all in the knowledge. */
    public long informed() {
        return quorate() ? number : nodes.stream().mapToLong(NodeReport::informed).max().orElse(0);
    }

    /** Nothing is known of what is absent, so it is taken for failed (fenced(8)), under the number that it had. */
    private static void failAbsent(List<NodeReport> nodes, Settings settings, FailureRecords knowledge, long number) {
        var present = names(nodes);
        for (var configured : settings.nodes()) {
            if (!present.contains(configured.name())) {
                var id = knowledge.victim(configured.id()).isEmpty() ? configured.id() : knowledge.unusedId(nodes);
                knowledge.change(id, configured.name(), s -> s.failed(s.victim() ? s.id() : id, number, 0));
            }
        }
    }

    /** The version of cluster.conf that all of them use; 0 while they differ. */
    static int version(List<NodeReport> nodes) {
        int version = nodes.getFirst().configVersion();
        return nodes.stream().allMatch(n -> n.configVersion() == version) ? version : 0;
    }
}
