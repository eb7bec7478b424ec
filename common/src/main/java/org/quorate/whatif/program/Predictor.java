package org.quorate.whatif.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.quorate.system.Paths;
import org.quorate.whatif.Forecast;
import org.quorate.whatif.PredictorProcess;
import org.quorate.whatif.Question;
import org.quorate.whatif.model.QuorumModel;
import org.quorate.whatif.model.ServiceModel;

/** {@code what-if SECONDS}: the other end of {@link PredictorProcess}. SECONDS is each daemon's time to answer. */
public final class Predictor {
    private Predictor() {}

    /** Runs it. */
    public static void main(String[] args) throws InterruptedException {
        // Standard output carries the answer, so no log line may go there.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        try {
            if (args.length != 1 || !args[0].matches("\\d{1,10}")) {
                throw new IOException("what-if is internal; use 'quorate check --if-down'");
            }
            var question = PredictorProcess.decode(new String(System.in.readAllBytes(), UTF_8), Question.class);
            System.out.println(PredictorProcess.encode(answer(question, Duration.ofSeconds(Long.parseLong(args[0])))));
        } catch (IOException refused) {
            refuse(refused.getMessage());
        } catch (OutOfMemoryError tooLarge) {
            refuse("the prediction needs more memory; give it that with QUORATE_JAVA_OPTS=-Xmx4g");
        }
    }

    private static void refuse(String why) {
        System.out.println(why.lines().findFirst().orElse(""));
        System.exit(PredictorProcess.REFUSED);
    }

    private static Forecast answer(Question question, Duration limit) throws IOException, InterruptedException {
        var paths = Paths.ofSystem();
        var seen = new ObservationReader(paths, limit).read(question);
        var forecaster = new Forecaster(seen, provided(QuorumModel.class));
        forecaster.requireKnownNames(question.scenarios());
        return forecaster.forecast(question.scenarios(), question.votesOnly() ? Optional.of(_ -> List.of())
                : seen.knowsServices() ? Optional.of(provided(ServiceModel.class).from(seen.origin(), paths))
                : Optional.empty());
    }

    private static <T> T provided(Class<T> model) {
        return ServiceLoader.load(model).findFirst().orElseThrow();
    }
}
