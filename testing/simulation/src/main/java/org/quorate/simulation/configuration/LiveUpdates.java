package org.quorate.simulation.configuration;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ccsd.core.Candidate;
import org.quorate.change.ClusterChange;
import org.quorate.change.QuorumOutlook;
import org.quorate.cman.core.decision.SupposedClusters;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.draft.NodeChanges;
import org.quorate.simulation.draft.Rearrangement;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/** An administrator who changes nodes and services through the ccsds of a cluster in which all daemons run. */
public final class LiveUpdates {
    private static final Duration ROUND = Duration.ofSeconds(5);
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(90);

    private final Rearrangement services;
    private final Chance chance;
    /** Every cluster.conf that was proposed, by version. */
    private final SortedMap<Integer, ClusterConfig> proposed = new TreeMap<>();
    /** Updates that a living ccsd has not answered yet, by version. */
    private final SortedMap<Integer, Moment> unanswered = new TreeMap<>();
    private ConfigurationCluster cluster;
    private UpdateInvariants invariants;

    /** Edits these services, and the nodes. */
    public LiveUpdates(Rearrangement services, Chance chance) {
        this.services = services;
        this.chance = chance;
    }

    /**
     * Puts a ccsd on each machine.
     *
     * @param calm from then on removed and renumbered nodes are put back
     */
    public void install(Site site, Duration calm) {
        var first = candidate(site.config());
        cluster = new ConfigurationCluster(site, first);
        invariants = new UpdateInvariants(cluster, first);
        cluster.watchForce((node, candidate) -> node.node().configure(proposed.get(candidate.version())));
        site.world().install(machine -> cluster.node(machine.id().number()).bootAll());
        site.world().time().after(calm, this::restoreNodes);
    }

    /** Runs {@code ccs_tool update} on some node. Only a swap of ids is forced against ccsd's refusal. */
    public void edit() {
        var node = chance.oneOf(cluster.nodes());
        CmanTool.describe(node.node(), (status, nodes) -> edit(node, status, nodes.records()));
    }

    private void edit(ConfigurationNode node, CmanReply.Status status, String records) {
        var inForce = node.node().config();
        var next = read(chance.permille(300) ? NodeChanges.withNodesOf(inForce, nextServices())
                : NodeChanges.edited(cluster.site().config(), inForce, nextServices(), chance));
        var change = new ClusterChange(node.epoch(), inForce, next,
                new SupposedClusters().running(inForce, status, records).proposed(next));
        if (change.dangers().isEmpty() || next.nodes().size() == inForce.nodes().size()
                && change.quorum().filter(QuorumOutlook::dissolves).isEmpty()) {
            propose(node, next);
        }
    }

    /** Kills the ccsd of some node. */
    public void killCcsd() {
        chance.oneOf(cluster.nodes()).living().ifPresent(ccsd -> ccsd.process().end());
    }

    /** The rule about updates that was broken, if any. */
    public Optional<String> broken() {
        var now = cluster.site().world().time().now();
        return invariants.broken().or(() -> unanswered.entrySet().stream()
                .filter(update -> update.getValue().plus(ANSWERED_WITHIN).isBefore(now))
                .map(update -> "the update to version " + update.getKey() + " is not answered").findFirst());
    }

    /** Why the nodes do not have one cluster.conf yet, no older than any that was reported to be in force. */
    public Optional<String> missing() {
        return unanswered.isEmpty() ? invariants.missing() : Optional.of("an update is not answered");
    }

    private void restoreNodes() {
        var first = cluster.site().config();
        cluster.nodes().stream().filter(node -> node.epoch().quorate()).findFirst().ifPresent(node -> {
            var inForce = node.node().config();
            if (!first.nodes().stream().allMatch(one -> inForce.node(one.name()).map(NodeConfig::id)
                    .equals(Optional.of(one.id())))) {
                propose(node, read(NodeChanges.restored(first, inForce, nextServices())));
            }
        });
        cluster.site().world().time().after(ROUND, this::restoreNodes);
    }

    private void propose(ConfigurationNode node, ClusterConfig next) {
        if (node.active().isEmpty() || node.machine().isPaused()) {
            return;
        }
        var candidate = candidate(next);
        node.node().say("ccs_tool", "update to version " + next.version() + " with " + next.nodes().stream()
                .map(one -> one.name() + " id " + one.id() + " votes " + one.votes()).toList());
        unanswered.put(next.version(), node.node().now());
        node.living().orElseThrow().process().whenEnded(() -> unanswered.remove(next.version()));
        node.update(candidate, answer -> {
            unanswered.remove(next.version());
            if (answer.contains(" is in force on ")) {
                invariants.promise(candidate);
            }
        });
    }

    private String nextServices() {
        services.edit();
        return new String(services.document(), StandardCharsets.UTF_8);
    }

    private Candidate candidate(ClusterConfig config) {
        proposed.put(config.version(), config);
        return new Candidate(config.name(), config.version(), "v" + config.version());
    }

    private static ClusterConfig read(String document) {
        return ClusterConfig.read(document.getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }
}
