package org.quorate.cman.core.former;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.quorum.Agreement;
import org.quorate.cman.core.quorum.FailureRecords;
import org.quorate.cman.core.quorum.Quorum;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.voting.Start;

/**
 * The votes of the epoch to be. Quorum rises by itself. It sinks only by a decision: of members that reach the quorum
 * that held before, or of an administrator who knew of all losses when giving the word. Whose votes are not expected
 * any more then has none before members that are quorate without it take it in again: it could make up for votes that
 * another partition counts on.
 *
 * @param quorum   needed and present
 * @param expected the highest that any member expects
 * @param device   votes of the quorum device; -1 without one
 * @param of       each member's votes
 * @param expects  what each member expects from now on
 * @param changes  of votes, in force from this epoch on
 * @param decided  whether what members newly say of votes counts; otherwise the votes of their last epoch do
 * @param lost     whether a member of the last epoch is gone without a goodbye
 * @param out      nodes whose votes are not expected any more
 */
public record Votes(Quorum quorum, int expected, int device, SortedMap<NodeId, Integer> of,
        SortedMap<NodeId, Integer> expects,
        List<VoteChange> changes, boolean decided, boolean lost, SortedSet<NodeName> out) {
    static Votes of(List<NodeReport> nodes, FailureRecords knowledge, Settings settings) {
        var out = new TreeSet<NodeName>();
        latest(nodes).forEach(n -> out.addAll(n.out()));
        boolean lost = new Gone(nodes, nodes, knowledge, settings).unclean;
        if (VoteChanges.anyOrder(VoteChanges.counting(nodes, lost), nodes)) {
            nodes.forEach(n -> out.remove(n.name()));
        }
        var voters = nodes.stream().filter(n -> !out.contains(n.name())).toList();
        var gone = new Gone(nodes, voters.isEmpty() ? nodes : voters, knowledge, settings);
        if (voters.size() == nodes.size() || voters.isEmpty()) {
            var votes = of(nodes, deciding(nodes), 0, gone, settings, out);
            if (votes.quorum.reached() || !missesForgottenVotes(nodes, settings)) {
                return votes;
            }
            return of(nodes, List.of(), configuredVotes(settings), gone, settings, new TreeSet<>());
        }
        var without = of(voters, deciding(voters), 0, gone, settings, out);
        if (without.quorum.reached()) {
            nodes.forEach(n -> out.remove(n.name()));
            return of(nodes, deciding(voters), 0, gone, settings, out);
        }
        if (absentVotes(nodes, settings, out) < without.quorum.needed()) {
            // Nobody else can go by that decision: all votes of cluster.conf are expected again.
            return of(nodes, nodes, configuredVotes(settings), gone, settings, new TreeSet<>());
        }
        nodes.forEach(n -> without.of.putIfAbsent(n.id(), 0));
        return without;
    }

    static int configuredVotes(Settings settings) {
        return settings.nodes().stream().mapToInt(ConfiguredNode::votes).sum() + settings.disk().votes();
    }

    /** Whether all nodes are present, and one has restarted and so lost votes that {@code cman_tool votes} gave it. */
    private static boolean missesForgottenVotes(List<NodeReport> nodes, Settings settings) {
        return Agreement.version(nodes) > 0
                && settings.nodes().stream().allMatch(one -> nodes.stream().anyMatch(n -> n.name().equals(one.name())))
                && nodes.stream().flatMap(n -> n.changes().stream()).anyMatch(change -> nodes.stream()
                        .anyMatch(n -> n.id().number() == change.node() && n.votes() < change.value()));
    }

    /** Who starts knows of no decision about votes and expects what the others do. */
    private static List<NodeReport> deciding(List<NodeReport> nodes) {
        boolean equal = Agreement.version(nodes) > 0;
        var known = nodes.stream().filter(n -> n.last() > 0).toList();
        return equal && !known.isEmpty() ? known : nodes;
    }

    /** The most votes that expected nodes have which are not here; they may get the quorum disk, too. */
    private static int absentVotes(List<NodeReport> nodes, Settings settings, SortedSet<NodeName> out) {
        var votes = new TreeMap<NodeName, Integer>();
        settings.nodes().forEach(n -> votes.put(n.name(), n.votes()));
        nodes.forEach(n -> {
            for (int i = 0; i < n.lastVotes().size(); i++) {
                votes.merge(n.lastMembers().get(i).name(), n.lastVotes().get(i), Math::max);
            }
        });
        nodes.forEach(n -> votes.remove(n.name()));
        votes.keySet().removeAll(out);
        return votes.isEmpty() ? 0 : votes.values().stream().mapToInt(v -> v).sum() + settings.disk().votes();
    }

    /**
     * Computes them.
     *
     * @param deciding whose quorum and expectation hold for all
     * @param least    votes that are expected at least
     */
    private static Votes of(List<NodeReport> nodes, List<NodeReport> deciding, int least, Gone gone, Settings settings,
            SortedSet<NodeName> out) {
        var changes = VoteChanges.counting(nodes, gone.unclean);
        int device = nodes.stream().mapToInt(NodeReport::deviceVotes).max().orElse(-1);
        int agreed = agreed(deciding);
        int before = nodes.stream().mapToInt(NodeReport::counted).sum() + Math.max(device, 0);
        // Who left to be removed had its say, unless others are missing who may not have heard it.
        boolean reached = before + (gone.unclean ? 0 : gone.removedVotes()) >= agreed;
        boolean ordered = VoteChanges.anyOrder(changes, nodes);
        var votes = new TreeMap<NodeId, Integer>();
        nodes.forEach(n -> votes.put(n.id(), VoteChanges.votesOf(n, reached || ordered ? n.votes() : n.counted(),
                VoteChanges.of(n, changes, nodes))));
        int present = votes.values().stream().mapToInt(v -> v).sum() + Math.max(device, 0);
        var expects = new TreeMap<NodeId, Integer>();
        nodes.forEach(n -> {
            int removed = gone.removedVotes(n);
            var known = VoteChanges.of(n, changes, nodes);
            int expected = VoteChanges.expectedBy(n, known) + VoteChanges.moreVotes(n, votes, known);
            expects.put(n.id(), Math.max(least, removed == 0 ? expected : Math.max(expected - removed, present)));
        });
        int known = deciding.stream().mapToInt(n -> expects.get(n.id())).max().orElse(least);
        var deciders = new TreeSet<>(deciding.stream().map(NodeReport::id).toList());
        nodes.stream().filter(n -> !deciders.contains(n.id())).forEach(n ->
                expects.merge(n.id(), Math.max(known, present), Math::min));
        int expected = expects.values().stream().mapToInt(v -> v).max().orElse(0);
        boolean mayLower = ordered
                || reached && (gone.anyRemoved() || VoteChanges.anyNew(changes, nodes) || newConfiguration(nodes));
        boolean together = !gone.unclean && reached;
        boolean twoNode = twoNode(nodes, agreed, together);
        var quorum = new Quorum(twoNode ? 1 : Math.max(mayLower ? 0 : agreed,
                Quorum.of(expected, present, false).needed()), present);
        if (together && goOn(nodes)) {
            quorum = goingOn(quorum, expected, agreed);
        }
        var notExpected = new TreeSet<>(out);
        notExpected.addAll(gone.removed.keySet());
        if (ordered && expected <= present) {
            settings.nodes().forEach(n -> notExpected.add(n.name()));
        }
        nodes.forEach(n -> notExpected.remove(n.name()));
        return new Votes(quorum, expected, device, votes, expects, changes, reached || ordered, gone.unclean,
                notExpected);
    }

    /**
     * What those need who were quorate and have lost nobody, when more is expected than before: half of it, since all
     * others together have no more than that, and need more.
     */
    private static Quorum goingOn(Quorum quorum, int expected, int agreed) {
        int enough = Math.max(agreed, Math.max((expected + 1) / 2, (quorum.present() + 2) / 2));
        return quorum.reached() || quorum.present() < enough ? quorum : new Quorum(enough, quorum.present());
    }

    /** The highest quorum agreed to; who has skipped an epoch does not know that it was lowered there. */
    private static int agreed(List<NodeReport> nodes) {
        return latest(nodes).stream().mapToInt(NodeReport::ratchet).max().orElse(0);
    }

    /** A node whose votes were not expected in its last epoch has kept nothing of it, so it does not know better. */
    private static List<NodeReport> latest(List<NodeReport> nodes) {
        return nodes.stream()
                .filter(n -> nodes.stream().noneMatch(z -> z.last() > n.last() && z.lastHad(n)
                        && !(n.out().contains(z.name()) && z.hadNoVotes())))
                .toList();
    }

    /** The first epoch in which all use the new configuration. */
    private static boolean newConfiguration(List<NodeReport> nodes) {
        return Agreement.version(nodes) > 0
                && nodes.stream().anyMatch(n -> n.agreedVersion() > 0 && n.agreedVersion() != n.configVersion());
    }

    /** Two-node mode begins with one that starts, or with exactly two that are together. */
    private static boolean twoNode(List<NodeReport> nodes, int agreed, boolean together) {
        return nodes.size() <= 2 && nodes.stream().allMatch(NodeReport::twoNode)
                && (agreed <= 1 || nodes.size() == 2 && together);
    }

    /** Whether these were quorate in their last epoch, and all know that they may go on with half of the votes. */
    private static boolean goOn(List<NodeReport> nodes) {
        long last = nodes.stream().mapToLong(NodeReport::last).max().orElse(0);
        return nodes.stream().anyMatch(n -> n.last() == last && n.quorate());
    }

    /** Members of the last epoch that are not here. */
    private static final class Gone {
        /** The votes of nodes that left with {@code leave remove}; fixed after construction. */
        private final TreeMap<NodeName, Integer> removed = new TreeMap<>();
        /** Whether a member of the latest epoch is missing without a clean leave; fixed after construction. */
        private boolean unclean;

        /** The voters decide by their own latest epoch, also when a node without votes has installed a later one. */
        Gone(List<NodeReport> nodes, List<NodeReport> voters, FailureRecords knowledge, Settings settings) {
            var present = new TreeSet<NodeName>();
            nodes.forEach(n -> present.add(n.name()));
            long last = voters.stream().mapToLong(NodeReport::last).max().orElse(0);
            for (var node : nodes) {
                for (int i = 0; i < node.lastMembers().size(); i++) {
                    var start = node.lastMembers().get(i);
                    if (present.contains(start.name())) {
                        continue;
                    }
                    if (!knowledge.knowsCleanLeave(start)) {
                        unclean |= node.last() >= last;
                    } else if (knowledge.of(start.name()).orElseThrow().removed()) {
                        removed.putIfAbsent(start.name(), node.lastVotes().size() > i ? node.lastVotes().get(i)
                                : configured(settings, start));
                    }
                }
            }
        }

        private static int configured(Settings settings, Start start) {
            return settings.nodes().stream()
                    .filter(n -> n.name().equals(start.name()))
                    .mapToInt(ConfiguredNode::votes)
                    .findFirst()
                    .orElse(1);
        }

        boolean anyRemoved() {
            return !removed.isEmpty();
        }

        int removedVotes() {
            return removed.values().stream().mapToInt(v -> v).sum();
        }

        /** Votes that this node expected of them; after its next epoch it does so no more. */
        int removedVotes(NodeReport node) {
            return removed.isEmpty() ? 0
                    : node.lastMembers().stream().mapToInt(start -> removed.getOrDefault(start.name(), 0)).sum();
        }
    }
}
