package org.quorate.prediction.program;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterReading;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.health.HealthProblem;
import org.quorate.health.read.StatusReader;
import org.quorate.health.read.VisibleConfig;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Question;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.system.Paths;
import org.quorate.wire.Asks;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Protocol;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;

/** Asks this node's daemons, with the queries that any user may send. */
record ObservationReader(Paths paths, Duration limit) {
    private static final String PROGRAM = "what-if";
    private static final Duration RETRY = Duration.ofMillis(50);

    Observation read(Question question) throws IOException {
        var draft = draftOf(question.draft());
        if (question.offline()) {
            return Observation.offline(draft.isPresent() ? draft.get() : active());
        }
        var status = status();
        var active = active();
        if (draft.isPresent() && needsRestart(active, draft.get())) {
            return Observation.offline(draft.get());
        }
        requireRootFor(draft);
        var snapshot = question.votesOnly() ? Optional.<RgReply.Snapshot>empty() : snapshot(active);
        return observation(status, active, snapshot, draft, findings());
    }

    /** The running cluster, without the results of its probes. */
    Observation read() throws IOException {
        var status = status();
        var active = active();
        return observation(status, active, snapshot(active), Optional.empty(), List.of());
    }

    /** The running cluster, with the plan's changes of cluster.conf as its draft. */
    Observation read(Plan plan) throws IOException {
        var status = status();
        var active = active();
        var draft = draftOf(withMaintenance(plan));
        requireRootFor(draft);
        for (var step : plan.steps()) {
            boolean named = step.action().isMaintenance() || !List.of("", Plan.HERE).contains(step.node());
            if (named && active.node(step.node()).isEmpty()) {
                throw new IOException("there is no node " + Problem.quoted(step.node()));
            }
        }
        var snapshot = snapshot(active);
        return observation(status, active, snapshot, draft, snapshot.isEmpty() ? List.of() : findings());
    }

    private byte[] withMaintenance(Plan plan) throws IOException {
        var steps = plan.steps().stream().filter(step -> step.action().isMaintenance()).toList();
        byte[] document = plan.draft().length > 0 || steps.isEmpty() ? plan.draft()
                : VisibleConfig.document(paths, PROGRAM);
        for (var step : steps) {
            var edit = ClusterEdit.of(document).orElseThrow(() -> new IOException("cluster.conf is damaged"));
            edit.root().children("clusternodes").flatMap(all -> all.children("clusternode"))
                    .filter(node -> node.attribute("name", "").equals(step.node())).findFirst().ifPresent(node ->
                            edit.set(node, "maintenance", step.action() == Plan.Action.MAINTENANCE_ON ? "1" : "0"));
            document = edit.bytes();
        }
        return document;
    }

    private Observation observation(CmanReply.Status status, ClusterConfig active, Optional<RgReply.Snapshot> snapshot,
            Optional<ClusterConfig> draft, List<HealthProblem> findings) throws IOException {
        return new Observation(new ServiceModel.Origin(active, snapshot, draft.map(one -> following(active, one)),
                Observation.lacking(findings)), Optional.of(status), records(status), findings);
    }

    private static Optional<ClusterConfig> draftOf(byte[] document) throws IOException {
        return document.length == 0 ? Optional.empty()
                : Optional.of(withNodes(ClusterConfig.read(document).toStart().orRefuse("draft")));
    }

    private void requireRootFor(Optional<ClusterConfig> draft) throws IOException {
        if (draft.isPresent() && !Files.isWritable(paths.socket("cmand"))) {
            throw new IOException("only root can compare a draft with the running configuration; or add --offline");
        }
    }

    private CmanReply.Status status() throws IOException {
        return ask("cmand", CmanProtocol.LOCAL, new CmanRequest.StatusQuery())
                .filter(one -> !one.present().members().isEmpty()).orElseThrow(() -> new IOException(
                        "this node is not a member, or cmand does not answer; ask a member, or add --offline"));
    }

    /** An update reaches rgmanager a moment after ccsd, so this waits for it as long as for an answer. */
    private Optional<RgReply.Snapshot> snapshot(ClusterConfig active) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            var snapshot = ask("rgmanager", RgProtocol.LOCAL, new RgRequest.SnapshotQuery());
            if (snapshot.filter(one -> one.configVersion() != active.version()).isEmpty()) {
                return snapshot;
            } else if (System.nanoTime() - deadline > 0) {
                throw new IOException("rgmanager does not use version " + active.version() + " of cluster.conf yet;"
                        + " try again, or see ccs_tool status");
            }
            LockSupport.parkNanos(RETRY.toNanos());
        }
    }

    private String records(CmanReply.Status status) throws IOException {
        return ask("cmand", CmanProtocol.LOCAL, new CmanRequest.NodesQuery())
                .map(CmanReply.Nodes::records).filter(text -> !text.isEmpty() || !status.present().quorate())
                .orElseThrow(() -> new IOException("cmand has no voting record yet; wait until the cluster has started,"
                        + " or add --offline"));
    }

    private ClusterConfig active() throws IOException {
        var file = ClusterFile.parse(VisibleConfig.document(paths, PROGRAM));
        // The placeholders of an outline need not be valid values.
        return withNodes(file.root().isPresent() && !Files.isReadable(paths.clusterConf())
                ? ClusterConfig.despiteErrors(file.root().get()) : ClusterReading.of(file).orRefuse("cluster.conf"));
    }

    private static ClusterConfig withNodes(ClusterConfig config) throws IOException {
        if (config.nodes().isEmpty()) {
            throw new IOException("the configuration has no nodes; add one");
        }
        return config;
    }

    /** Whether a draft is not of the cluster that runs, or gives a node's name or id to another. */
    private static boolean needsRestart(ClusterConfig active, ClusterConfig draft) {
        return !draft.name().equals(active.name()) || Collections.disjoint(draft.nodeNames(), active.nodeNames())
                || draft.nodes().stream().anyMatch(node -> !active.node(node.name()).equals(active.node(node.id())));
    }

    /** The draft with the version that an update would give it. */
    private static ClusterConfig following(ClusterConfig active, ClusterConfig draft) {
        return new ClusterConfig(draft.name(), draft.alias(), active.version() + 1, draft.cman(), draft.totem(),
                draft.nodes(), draft.fence(), draft.fenceDevices(), draft.dlm(), draft.logging(), draft.rm(),
                draft.root());
    }

    private List<HealthProblem> findings() throws IOException {
        try (var reader = new StatusReader(paths, new StatusReader.Options(PROGRAM, limit, Optional.empty()))) {
            return reader.read(System.currentTimeMillis(), _ -> "").evidence().findings();
        }
    }

    /** The reply; empty if the daemon is absent, hangs, or declines. */
    private <R, A extends R> Optional<A> ask(String daemon, Protocol<?, R, ?> protocol, Asks<A> query) {
        try (var client = FrameClient.local(StatusSocket.of(paths, daemon), protocol, Hello.of(PROGRAM),
                FrameClient.Listener.none(), limit)) {
            return Optional.of(client.ask(query, limit));
        } catch (IOException | RefusedException unanswered) {
            return Optional.empty();
        }
    }
}
