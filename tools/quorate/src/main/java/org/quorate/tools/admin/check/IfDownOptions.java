package org.quorate.tools.admin.check;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.PacemakerRedirect;
import org.quorate.config.xml.ClusterFile;
import org.quorate.prediction.Prediction;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Question;
import org.quorate.prediction.Scenario;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.prediction.PredictionReport;
import org.quorate.wording.Wording;
import picocli.CommandLine.Option;

/** The options with which {@code quorate check} predicts a failure. */
public final class IfDownOptions {
    @Option(names = "--if-down", paramLabel = "NODE", split = ",",
            description = "Predict what happens if these nodes fail at once.")
    private List<String> nodes;

    @Option(names = "--without-disk", description = "Predict the loss of the quorum disk or arbiter, with any nodes.")
    private boolean disk;

    @Option(names = "--clean", description = "The nodes do not fail, but leave one after the other.")
    private boolean clean;

    @Option(names = "--draft", paramLabel = "FILE", description = "Predict as if this cluster.conf were applied first.")
    private Path draft;

    @Option(names = "--offline", description = "Predict as if all nodes had just started.")
    private boolean offline;

    /** For picocli. */
    public IfDownOptions() {}

    /** Whether any of them is given. */
    public boolean isAsked() {
        return nodes != null || disk || clean || draft != null || offline;
    }

    /** Prints the prediction, and returns the exit status. */
    public int run(PrintWriter out, PrintWriter err, boolean json, boolean verbose, Duration daemonLimit)
            throws IOException {
        try {
            var question = question();
            if (draft != null) {
                warnOfPacemaker(ClusterFile.parse(question.draft()), draft, err);
            } else if (offline) {
                Path own = Paths.ofSystem().clusterConf();
                warnOfPacemaker(ClusterFile.read(own), own, err);
            }
            var forecast = new PredictorProcess(Paths.ofSystem(), daemonLimit).in(json ? Wording.RHCS : Wording.QUORATE)
                    .ask(question);
            var report = new PredictionReport(forecast.predictions().getFirst());
            out.println(json ? report.json() : report.text(verbose));
            return report.exitStatus();
        } catch (IOException failed) {
            out.println(PredictionReport.failure(Errno.inWords(failed), json));
            return Prediction.VERDICTS.indexOf(Prediction.UNKNOWN);
        } finally {
            out.flush();
        }
    }

    /** The prediction for such a file would be one of a cluster without services. */
    private static void warnOfPacemaker(ClusterFile file, Path name, PrintWriter err) {
        file.root().flatMap(PacemakerRedirect::warning).ifPresent(one -> err.println(one.line(name.toString())));
        err.flush();
    }

    private Question question() throws IOException {
        if (nodes == null ? clean : nodes.isEmpty()) {
            throw new IOException("no node is named; use --if-down NODE");
        }
        byte[] document = new byte[0];
        if (draft != null) {
            document = ClusterFile.bytes(draft);
            ClusterConfig.read(document).orRefuse(draft.toString());
        }
        return new Question(List.of(new Scenario(nodes == null ? List.of() : nodes, disk, clean)), document, offline,
                false);
    }
}
