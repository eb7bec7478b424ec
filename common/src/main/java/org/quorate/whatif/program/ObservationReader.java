package org.quorate.whatif.program;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.api.cman.CmanProtocol;
import org.quorate.api.cman.CmanReply;
import org.quorate.api.cman.CmanRequest;
import org.quorate.api.rgmanager.RgProtocol;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterReading;
import org.quorate.config.xml.ClusterFile;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.read.StatusReader;
import org.quorate.health.read.VisibleConfig;
import org.quorate.system.Paths;
import org.quorate.whatif.Question;
import org.quorate.whatif.model.ServiceModel;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Protocol;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;

/** Asks this node's daemons, with the queries that any user may send. */
record ObservationReader(Paths paths, Duration limit) {
    private static final String PROGRAM = "what-if";

    Observation read(Question question) throws IOException {
        var draft = question.draft().length == 0 ? Optional.<ClusterConfig>empty()
                : Optional.of(withNodes(ClusterConfig.read(question.draft()).orRefuse("draft")));
        if (question.offline()) {
            return Observation.offline(draft.isPresent() ? draft.get() : active());
        }
        var status = ask("cmand", CmanProtocol.LOCAL, new CmanRequest.StatusQuery(), CmanReply.Status.class)
                .filter(one -> !one.present().members().isEmpty()).orElseThrow(() -> new IOException(
                        "this node is not a member, or cmand does not answer; ask a member, or add --offline"));
        var active = active();
        if (draft.isPresent() && needsRestart(active, draft.get())) {
            return Observation.offline(draft.get());
        }
        if (draft.isPresent() && !Files.isWritable(paths.socket("cmand"))) {
            throw new IOException("only root can compare a draft with the running configuration; or add --offline");
        }
        var snapshot = question.votesOnly() ? Optional.<RgReply.Snapshot>empty()
                : ask("rgmanager", RgProtocol.LOCAL, new RgRequest.SnapshotQuery(), RgReply.Snapshot.class);
        if (snapshot.filter(one -> one.configVersion() != active.version()).isPresent()) {
            throw new IOException("rgmanager does not use version " + active.version() + " of cluster.conf yet; try"
                    + " again, or see ccs_tool status");
        }
        var findings = findings();
        return new Observation(new ServiceModel.Origin(active, snapshot, draft.map(one -> following(active, one)),
                lacking(findings)), Optional.of(status), records(status), findings);
    }

    private String records(CmanReply.Status status) throws IOException {
        return ask("cmand", CmanProtocol.LOCAL, new CmanRequest.NodesQuery(), CmanReply.Nodes.class)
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

    private static Map<String, List<String>> lacking(List<HealthProblem> findings) {
        return findings.stream().filter(one -> one.kind().equals(ProblemKind.NODE_LACKS.text()))
                .collect(Collectors.groupingBy(HealthProblem::subject,
                        Collectors.mapping(one -> one.names().get(1), Collectors.toList())));
    }

    /** The reply; empty if the daemon is absent, hangs, or is too old for the question. */
    private <Q, R, E, T> Optional<T> ask(String daemon, Protocol<Q, R, E> protocol, Q query, Class<T> type) {
        try (var client = FrameClient.local(StatusSocket.of(paths, daemon), protocol, Hello.of(PROGRAM),
                FrameClient.Listener.none(), limit)) {
            return Optional.of(client.call(query, limit)).filter(type::isInstance).map(type::cast);
        } catch (IOException | RefusedException unanswered) {
            return Optional.empty();
        }
    }
}
