package org.quorate.conga.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.conga.http.ApiException;
import org.quorate.prediction.Forecast;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Question;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.RgClient;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** This node's predictions. They run one at a time, since each is a Java process on a machine with other work. */
public final class Predictions {
    private static final int WAIT_SECONDS = 25;

    private final Paths paths;
    private final Semaphore turn = new Semaphore(1, true);

    /** The nodes that can take a service now, and rgmanager's reason for each other node that is online. */
    public record Places(String service, List<String> nodes, Map<String, String> barred) {
        static Places of(String service, List<Explanation.Node> nodes, UnaryOperator<String> scrub) {
            return new Places(service,
                    nodes.stream().filter(Explanation.Node::canTake).map(Explanation.Node::name).toList(),
                    nodes.stream().filter(node -> node.online() && !node.canTake())
                            .collect(Collectors.toMap(Explanation.Node::name, node -> scrub.apply(node.reason()))));
        }
    }

    /** The orders that a user is about to give. */
    public record Steps(List<Plan.Step> steps) {}

    public Predictions(Paths paths) {
        this.paths = paths;
    }

    public Forecast ask(Question question) throws InterruptedException {
        awaitTurn();
        try {
            return new PredictorProcess(paths, PredictorProcess.PATIENT).ask(question);
        } catch (IOException unanswered) {
            throw ApiException.conflict(unanswered.getMessage());
        } finally {
            turn.release();
        }
    }

    /** The effect of orders or maintenance on the running cluster. */
    public Preview preview(Steps asked) throws InterruptedException {
        awaitTurn();
        try {
            var preview = new PredictorProcess(paths, PredictorProcess.PATIENT)
                    .preview(new Plan(new byte[0], asked.steps()));
            if (!preview.unknown().isEmpty()) {
                throw ApiException.conflict(preview.unknown());
            }
            return preview;
        } finally {
            turn.release();
        }
    }

    private void awaitTurn() throws InterruptedException {
        if (!turn.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw ApiException.conflict("other predictions are running; try again");
        }
    }

    /** The places of all services. Each is a query of its own, so rgmanager does its other work between them. */
    public List<Places> places(NodeAgents agents) throws IOException {
        var scrub = agents.scrubber();
        try (var rgmanager = RgClient.connect(paths, "ricci")) {
            var all = new ArrayList<Places>();
            for (var service : rgmanager.agreedServices()) {
                all.add(Places.of(service.name().text(), rgmanager.explain(service.name()).nodes(), scrub));
            }
            return all;
        } catch (RefusedException changing) {
            throw ApiException.conflict(changing.refused().line());
        }
    }
}
