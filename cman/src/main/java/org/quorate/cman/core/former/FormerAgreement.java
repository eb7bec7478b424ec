package org.quorate.cman.core.former;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.message.CommandedVotes;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.quorum.Admission;
import org.quorate.cman.core.quorum.Agreement;
import org.quorate.cman.core.quorum.FailureRecords;
import org.quorate.cman.core.quorum.QuorumWait;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.quorum.Survivors;
import org.quorate.cman.core.quorum.Tally;
import org.quorate.cman.core.voting.Start;

/**
 * The result of an exchange by the rules of release 0.2.0.
 *
 * @param admission who is no node of this cluster
 * @param survivors who must die
 * @param votes     and the quorum
 * @param tally     the same as others see it
 * @param knowledge of failures
 * @param whole     whether all nodes have been together since somebody here started
 */
public record FormerAgreement(Admission admission, Survivors survivors, Votes votes, Tally tally,
        FailureRecords knowledge, boolean whole) implements Agreement {

    /**
     * Computes it.
     *
     * @param admission of at least one node
     * @param settings  of cluster.conf: who is configured, and whether absent nodes are off at the start
     */
    public static FormerAgreement of(Admission admission, Settings settings) {
        var survivors = PartitionMerge.of(admission.admitted());
        var nodes = survivors.nodes();
        long number = admission.nextEpoch();
        var knowledge = knowledge(survivors, number);
        var votes = Votes.of(nodes, knowledge, settings);
        boolean whole = whole(nodes, settings);
        var waits = waits(nodes, whole, votes, settings);
        var quorum = votes.quorum();
        boolean quorate = quorum.reached() && waits == QuorumWait.NONE;
        if (quorate && !isInformed(nodes) && !settings.cleanStart()) {
            failAbsent(nodes, settings, knowledge, number);
        }
        knowledge.renumberVictims(nodes, number);
        boolean needsDisk = !quorum.reached() && votes.device() == 0
                && quorum.present() + settings.disk().votes() >= quorum.needed();
        return new FormerAgreement(admission, survivors, votes,
                new Tally(votes.of(), quorum, votes.expected(), votes.device(), quorate, waits, needsDisk),
                knowledge, whole);
    }

    @Override
    public List<VoteChange> changes() {
        return votes.changes();
    }

    private static QuorumWait waits(List<NodeReport> nodes, boolean whole, Votes votes, Settings settings) {
        if (!whole && nodes.stream().anyMatch(NodeReport::waitForAll) && nodes.stream().noneMatch(NodeReport::formed)) {
            return QuorumWait.ALL_NODES;
        }
        boolean mayHaveRival = votes.quorum().reached() && !VoteChanges.anyOrder(votes.changes(), nodes)
                && nodes.stream().noneMatch(NodeReport::twoNode)
                && (votes.lost() || nodes.stream().noneMatch(NodeReport::quorate));
        var absent = remembered(nodes).without(nodes.stream().map(NodeReport::id).toList());
        return mayHaveRival && absent.version() == Agreement.version(nodes)
                && absent.reachQuorum(votes.device() > 0 ? 0 : settings.disk().votes())
                ? QuorumWait.COMMANDED_VOTES : QuorumWait.NONE;
    }

    /** The commanded votes of the latest quorate epoch, from the node that has seen most since. */
    private static CommandedVotes remembered(List<NodeReport> nodes) {
        return Collections.max(nodes, Comparator.comparingLong(NodeReport::lastQuorate)
                .thenComparingLong(NodeReport::seen)).commanded();
    }

    /** Whether each listed node has the votes of cluster.conf. */
    static boolean areConfigured(CommandedVotes commanded, Settings settings) {
        return settings.nodes().stream()
                .allMatch(node -> commanded.votes().getOrDefault(node.id().number(), node.votes()) == node.votes());
    }

    /** The votes to remember across a restart. */
    CommandedVotes commanded(Settings settings) {
        var nodes = nodes();
        int version = Agreement.version(nodes);
        if (!quorate()) {
            return remembered(nodes);
        }
        var byId = new TreeMap<Integer, Integer>();
        votes.of().forEach((id, count) -> byId.put(id.number(), count));
        var present = new CommandedVotes(version, votes.quorum().needed(), byId);
        // The node whose votes were lowered may be gone, while the quorum that this lowered remains.
        boolean lowered = 2 * present.quorum() <= Votes.configuredVotes(settings)
                && (votes.expected() < settings.expectedVotes() || remembered(nodes).version() == version);
        if (version != settings.version() || areConfigured(present, settings) && !lowered) {
            // Until the next epoch, a joiner cannot know that the members have installed this one.
            boolean joining = nodes.stream().anyMatch(NodeReport::quorate)
                    && !nodes.stream().allMatch(NodeReport::quorate);
            return joining ? remembered(nodes) : CommandedVotes.NONE;
        }
        return present;
    }

    private static boolean whole(List<NodeReport> nodes, Settings settings) {
        // Only while all use one configuration do they agree on who all are.
        return nodes.stream().anyMatch(NodeReport::whole)
                || Agreement.version(nodes) > 0 && names(nodes).containsAll(settings.nodes().stream()
                        .map(ConfiguredNode::name)
                        .toList());
    }

    private static TreeSet<NodeName> names(List<NodeReport> nodes) {
        var names = new TreeSet<NodeName>();
        nodes.forEach(n -> names.add(n.name()));
        return names;
    }

    private static FailureRecords knowledge(Survivors sides, long number) {
        var knowledge = new FailureRecords();
        sides.nodes().forEach(n -> knowledge.merge(n.standings()));
        renewEarlyFailures(sides.nodes(), knowledge, number);
        fail(sides.nodes(), knowledge, number);
        for (var node : sides.mustDie()) {
            knowledge.change(node.id(), node.name(), s -> s.failed(node.id(), number, node.incarnation()));
            // Whom that side lost may have held something too; what it settled counts for nothing here.
            node.standings().stream()
                    .filter(s -> s.victim() && !knowledge.knowsCleanLeave(new Start(s.id(), s.name(), s.lost())))
                    .forEach(s -> knowledge.change(s.id(), s.name(),
                            known -> known.failed(s.id(), s.failedAt(), s.lost())));
        }
        // A member needs no fencing: it started anew, holds nothing, or holds only what nobody else was given.
        for (var node : sides.nodes()) {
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

    static long heardOf(List<NodeReport> nodes) {
        return nodes.stream().mapToLong(NodeReport::lastQuorate).max().orElse(0);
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
}
