package org.quorate.prediction.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import org.quorate.config.ClusterConfig;
import org.quorate.prediction.DraftLimits;
import org.quorate.prediction.Forecast;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Question;
import org.quorate.prediction.Risks;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.system.Paths;
import org.quorate.votes.QuorumModel;

/** {@code what-if SECONDS [MODE]}: the other end of {@link PredictorProcess}. SECONDS is each daemon's time. */
public final class Predictor {
    private Predictor() {}

    /** Runs it. */
    public static void main(String[] args) throws InterruptedException {
        silenceLog();
        // Java's default is one less. Of three predictions on two cores, the third would then run alone.
        System.setProperty("java.util.concurrent.ForkJoinPool.common.parallelism",
                Integer.toString(Runtime.getRuntime().availableProcessors()));
        try {
            if (args.length < 1 || args.length > 2 || !args[0].matches("\\d{1,10}")) {
                throw new IOException("what-if is internal; use 'quorate check --if-down'");
            }
            var reader = new ObservationReader(Paths.ofSystem(), Duration.ofSeconds(Long.parseLong(args[0])));
            System.out.println(PredictorProcess.encode(switch (args.length == 1 ? "" : args[1]) {
                case PredictorProcess.PLAN -> preview(input(Plan.class), reader);
                case PredictorProcess.PROBE -> probe(input(DraftProbe.Request.class));
                case PredictorProcess.LIMITS -> limits(input(DraftLimits.Request.class));
                case PredictorProcess.RISKS -> risks(reader);
                case PredictorProcess.NODES -> new NodePredictor(reader, provided(QuorumModel.class),
                        provided(ServiceModel.class)).preview(input(NodePlan.class));
                default -> forecast(input(Question.class), reader);
            }));
        } catch (IOException refused) {
            refuse(refused.getMessage());
        } catch (OutOfMemoryError tooLarge) {
            refuse("the prediction needs more memory; give it that with QUORATE_JAVA_OPTS=-Xmx4g");
        }
    }

    /** Standard output carries the answer, so no log line may go there. */
    static void silenceLog() {
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "ERROR");
    }

    private static <T> T input(Class<T> type) throws IOException {
        return PredictorProcess.decode(new String(System.in.readAllBytes(), UTF_8), type);
    }

    private static void refuse(String why) {
        System.out.println(why.lines().findFirst().orElse(""));
        System.exit(PredictorProcess.REFUSED);
    }

    static Forecast forecast(Question question, ObservationReader reader)
            throws IOException, InterruptedException {
        var seen = reader.read(question);
        var predictor = new ClusterPredictor(seen, provided(QuorumModel.class));
        predictor.requireKnownNames(question.scenarios());
        return predictor.forecast(question.scenarios(),
                question.votesOnly() ? Optional.of(_ -> List.of()) : services(seen));
    }

    /** The caller is still collecting the members' probes, which mostly find nothing. So this begins without them. */
    private static Risks risks(ObservationReader reader) throws IOException, InterruptedException {
        var seen = reader.read();
        var risks = risks(seen);
        var findings = input(Risks.class).problems();
        return findings.stream().anyMatch(Observation::bearsOnPredictions) ? risks(seen.with(findings)) : risks;
    }

    static Risks risks(Observation seen) throws IOException, InterruptedException {
        return new Risks(Readiness.of(seen, provided(QuorumModel.class), services(seen)));
    }

    private static Optional<Function<ServiceModel.Loss, List<Outcome>>> services(Observation seen)
            throws IOException, InterruptedException {
        return seen.knowsServices() ? Optional.of(provided(ServiceModel.class).from(seen.origin(), Paths.ofSystem()))
                : Optional.empty();
    }

    static Preview preview(Plan plan, ObservationReader reader) throws IOException, InterruptedException {
        var seen = reader.read(plan);
        var origin = seen.origin().tested(plan);
        var votes = origin.draft().flatMap(next -> provided(QuorumModel.class)
                .running(origin.config(), seen.status().orElseThrow(), seen.records()).proposed(next))
                .stream().toList();
        if (!seen.knowsServices()) {
            return new Preview(votes, List.of(), List.of(), "rgmanager does not answer on this node");
        }
        String self = seen.status().orElseThrow().nodeName();
        var orders = plan.steps().stream().filter(step -> !step.action().isMaintenance())
                .map(step -> step.node().equals(Plan.HERE) ? new Plan.Step(step.action(), step.service(), self) : step);
        try {
            var effect = provided(ServiceModel.class).effect(origin, orders.toList(), Paths.ofSystem());
            return new Preview(votes, effect.services(), effect.remarks(), effect.unknown(), effect.pauses(),
                    effect.fails(), effect.postponed(), effect.hazards(), effect.losses());
        } catch (IOException unreadable) {
            return new Preview(votes, List.of(), List.of(), unreadable.getMessage());
        }
    }

    private static DraftProbe.Results probe(DraftProbe.Request request) throws IOException, InterruptedException {
        return new DraftProbe.Results(provided(ServiceModel.class).probe(request.node(),
                ClusterConfig.read(request.active()).toStart().orRefuse("cluster.conf"),
                ClusterConfig.read(request.draft()).toStart().orRefuse("the draft"), Paths.ofSystem()));
    }

    private static DraftLimits limits(DraftLimits.Request request) throws IOException, InterruptedException {
        return new DraftLimits(provided(ServiceModel.class).limits(
                ClusterConfig.read(request.draft()).toStart().orRefuse("the draft"), request.calls(),
                Paths.ofSystem()));
    }

    private static <T> T provided(Class<T> model) {
        return ServiceLoader.load(model).findFirst().orElseThrow();
    }
}
