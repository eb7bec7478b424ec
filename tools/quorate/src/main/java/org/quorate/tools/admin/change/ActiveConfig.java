package org.quorate.tools.admin.change;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.health.ClusterStatus;
import org.quorate.health.read.StatusReader;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Question;
import org.quorate.prediction.Scenario;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Errno;
import org.quorate.wording.Wording;

/**
 * The cluster.conf that was in force when a command began. A later update by another makes its own fail.
 *
 * @param person the login that the history names for an update; empty for the caller's
 */
public record ActiveConfig(Paths paths, Draft draft, ClusterConfig config, Optional<String> person) {
    /** The name under which the daemons know this command. */
    public static final String PROGRAM = "quorate";
    static final Duration DAEMON_LIMIT = Duration.ofSeconds(10);

    /** The file for a command that acts for its caller. */
    public ActiveConfig(Paths paths, Draft draft, ClusterConfig config) {
        this(paths, draft, config, Optional.empty());
    }

    /** The same for a process that acts for somebody else, as the driver of a drill does. */
    public ActiveConfig onBehalfOf(String login) {
        return new ActiveConfig(paths, draft, config, Optional.of(login));
    }

    /** Asks ccsd, which answers only root. */
    public static ActiveConfig read(Paths paths) throws IOException {
        try (var ccsd = connect(paths)) {
            byte[] document = ccsd.document().document();
            return new ActiveConfig(paths, new Draft(document), ClusterConfig.despiteErrors(ClusterFile.parse(document)
                    .root().orElseThrow(() -> new IOException("the active cluster.conf is damaged"))));
        }
    }

    /** A connection to ccsd, or the reason why there is none. */
    public static CcsClient connect(Paths paths) throws IOException {
        try {
            return CcsClient.connect(paths, PROGRAM);
        } catch (IOException missing) {
            throw new IOException(Errno.isDenied(missing) ? "only root may do this; run it as root"
                    : "the cluster does not run on this node; use a member, or run 'quorate start'", missing);
        }
    }

    /** The nodes and services. */
    public Names names() {
        return new Names(config.root());
    }

    /** A configured node. */
    public NodeConfig node(String name) throws WrongInput {
        names().node(name);
        return config.node(name).orElseThrow();
    }

    /** The cluster's state now. */
    public ClusterStatus status() throws IOException {
        try (var reader = new StatusReader(paths, new StatusReader.Options(PROGRAM, DAEMON_LIMIT, Optional.empty()))) {
            return reader.read(System.currentTimeMillis(), text -> text);
        }
    }

    /** The same, for a change that needs quorum. */
    public ClusterStatus quorateStatus() throws IOException {
        var status = status();
        if (!status.quorum().quorate()) {
            throw new IOException("this node is not a member of a quorate cluster; 'quorate status' says why");
        }
        return status;
    }

    /** The effect of orders, as the daemons' own rules predict it. */
    public Effect effectOf(List<Plan.Step> orders) {
        return new Probing(paths).before(orders)
                .touching(orders.stream().map(this::subjectOf).reduce(Touched.NOTHING, Touched::and))
                .and(Effect.of(predictor().preview(new Plan(new byte[0], orders)), config));
    }

    private Touched subjectOf(Plan.Step order) {
        return order.service().isEmpty() ? Touched.ofNodes(config.nodes().stream()
                .filter(node -> List.of("", node.name()).contains(order.node())).map(NodeConfig::id).toList())
                : Touched.ofServices(List.of(ServiceName.parse(order.service())));
    }

    /** The orders as one change, which gives them in turn. */
    public PlannedChange planned(List<Plan.Step> steps) {
        return PlannedChange.of(effectOf(steps), progress -> {
            for (var step : steps) {
                orders().take(step, progress);
            }
        });
    }

    /** For the orders to this node's rgmanager. */
    public Orders orders() {
        return new Orders(paths, config);
    }

    /** The effect if this node fails. */
    public Effect effectOfFailure(String node) {
        try {
            var prediction = predictFailure(node);
            return Effect.of(prediction).and(Effect.ofLosses(new DatabaseHoldings(this).lostIn(prediction), config));
        } catch (IOException unanswered) {
            return Effect.unknown(unanswered.getMessage());
        }
    }

    /** The prediction behind that. */
    public Prediction predictFailure(String node) throws IOException {
        return predictor().ask(new Question(List.of(new Scenario(List.of(node), false, false)), new byte[0], false,
                false))
                .predictions().getFirst();
    }

    private PredictorProcess predictor() {
        return new PredictorProcess(paths, PredictorProcess.PATIENT).in(Wording.QUORATE);
    }
}
