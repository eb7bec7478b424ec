package org.quorate.prediction.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Question;
import org.quorate.prediction.Scenario;
import org.quorate.system.Paths;

/** Asks each kind of question in one JVM, to train the start-up cache of {@link Predictor} on the training cluster. */
public final class PredictorTraining {
    /** The training cluster has one node, where nothing could fail over. */
    private static final String THREE_NODES = """
            <cluster name="training" config_version="1">
              <clusternodes>
                <clusternode name="a" nodeid="1"/><clusternode name="b" nodeid="2"/><clusternode name="c" nodeid="3"/>
              </clusternodes>
              <fence_daemon watchdog="/dev/watchdog"/>
              <rm>
                <failoverdomains>
                  <failoverdomain name="a" ordered="1"><failoverdomainnode name="a" priority="1"/></failoverdomain>
                </failoverdomains>
                <service name="first" domain="a"><ip address="192.0.2.1"/></service>
                <service name="beside" with="first"><script name="beside" file="/etc/init.d/training"/></service>
                <service name="apart" apart="first" depend="service:first"/>
                <service name="all" instances="all"/>
              </rm>
            </cluster>""";

    private PredictorTraining() {}

    /** Runs them. Each question and each answer is encoded and decoded, as on its way through the pipes. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Predictor.silenceLog();
        var reader = new ObservationReader(Paths.ofSystem(), Duration.ofSeconds(10));
        piped(Predictor.risks(reader.read()));
        piped(Predictor.preview(piped(Plan.of(Plan.Action.RESTART, "training", "")), reader));
        piped(Predictor.preview(Plan.of(Plan.Action.MAINTENANCE_ON, "", "amcluster1"), reader));
        var scenarios = List.of(new Scenario(List.of("a"), false, false), new Scenario(List.of("a"), false, true));
        piped(Predictor.forecast(piped(new Question(scenarios, THREE_NODES.getBytes(UTF_8), true, false)), reader));
        System.exit(0);
    }

    private static <T extends Record> T piped(T message) throws IOException {
        PredictorProcess.decode(PredictorProcess.encode(message), message.getClass());
        return message;
    }
}
