package org.quorate.prediction;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cause.FailureCause;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import org.quorate.wire.Cbor;
import org.quorate.wording.Wording;

/**
 * The program {@code what-if}, run for one question. A process of its own has the cores of all daemons on its class
 * path, and takes neither time nor memory from a daemon.
 *
 * @param daemonLimit how long each daemon may take to answer the program
 * @param limit       how long the program may take
 * @param wording     that of the answers
 */
public record PredictorProcess(Paths paths, Duration daemonLimit, Duration limit, Wording wording) {
    /** The argument for a {@link Plan}. */
    public static final String PLAN = "plan";
    /** The argument for {@link Risks}. */
    public static final String RISKS = "risks";
    /** The argument for a {@link NodePlan}. */
    public static final String NODES = "nodes";
    /** The argument for a {@link DraftProbe.Request}. */
    public static final String PROBE = "probe";
    /** The argument for a {@link DraftLimits.Request}. */
    public static final String LIMITS = "limits";
    /** The program's place below the root of a node. */
    public static final String INSTALLED = "usr/lib/quorate/what-if";
    /** A time for the daemons that a busy node does not exceed. */
    public static final Duration PATIENT = Duration.ofSeconds(5);
    /** The exit status with which the program refuses a question; its output is then the reason. */
    public static final int REFUSED = 2;

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final int MOST_BYTES = 32 << 20;

    /** One that may take two minutes. */
    public PredictorProcess(Paths paths, Duration daemonLimit) {
        this(paths, daemonLimit, LIMIT, Wording.RHCS);
    }

    /** The same with another wording. */
    public PredictorProcess in(Wording other) {
        return new PredictorProcess(paths, daemonLimit, limit, other);
    }

    /** One for a command that only warns, and must not be held up for long. */
    public static PredictorProcess beforeAction(Paths paths) {
        return new PredictorProcess(paths, Duration.ofSeconds(2), Duration.ofSeconds(10), Wording.RHCS);
    }

    /** A question or a forecast as the text that goes through the pipes. */
    public static String encode(Record message) {
        return Base64.getEncoder().encodeToString(Cbor.write(message));
    }

    /** The reverse of {@link #encode}. */
    public static <T> T decode(String text, Class<T> type) throws IOException {
        try {
            return Cbor.read(Base64.getDecoder().decode(text.strip()), type);
        } catch (IllegalArgumentException garbled) {
            throw new IOException("what-if: unreadable message; use 'quorate check --if-down'", garbled);
        }
    }

    /**
     * Runs it at a low priority.
     *
     * @throws IOException with one line, if the question cannot be answered
     */
    public Forecast ask(Question question) throws IOException {
        return run(List.of(), question, Forecast.class);
    }

    /** The effect of starting and stopping nodes, or why it is unknown. Its votes are those after the stops. */
    public Preview preview(NodePlan plan) {
        try {
            return run(List.of(NODES), plan, Preview.class);
        } catch (IOException failed) {
            return Preview.unknown(failed.getMessage());
        }
    }

    /** The effect of a plan on the running cluster, or why it is unknown. */
    public Preview preview(Plan plan) {
        try {
            return run(List.of(PLAN), plan, Preview.class);
        } catch (IOException failed) {
            return Preview.unknown(failed.getMessage());
        }
    }

    /** Runs the agents of the resources that a draft adds. Only root may cause this. */
    public List<DraftProbe> probe(DraftProbe.Request request) throws IOException {
        return run(List.of(PROBE), request, DraftProbe.Results.class).probes();
    }

    /** Asks for the limits of agents' calls under a draft. */
    public DraftLimits limits(DraftLimits.Request request) throws IOException {
        return run(List.of(LIMITS), request, DraftLimits.class);
    }

    /**
     * Starts the prediction of each member's failure, so that it runs while the caller reads the status.
     *
     * @throws IOException if the program cannot be started
     */
    Running beginRisks() throws IOException {
        return start(List.of(RISKS));
    }

    private <T> T run(List<String> mode, Record question, Class<T> answer) throws IOException {
        return start(mode).answer(question, answer);
    }

    private Running start(List<String> mode) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of("nice", program().toString(),
                Long.toString(daemonLimit.toSeconds())), mode.stream()).toList());
        builder.environment().put(Paths.ENVIRONMENT, paths.root().toString());
        return new Running(ChildProcess.start(builder), limit, wording);
    }

    /** The program, which waits for its question. */
    record Running(ChildProcess child, Duration limit, Wording wording) {
        <T> T answer(Record question, Class<T> type) throws IOException {
            var out = new CapturedOutput(MOST_BYTES);
            var errors = new CapturedOutput(MOST_BYTES);
            child.copyOutputTo(out);
            child.copyErrorsTo(errors);
            child.feed(encode(question), _ -> { });
            try {
                int status = child.await(limit).orElseThrow(() -> new IOException("the prediction took more than "
                        + limit.toSeconds() + " s; try it on a node with less load"));
                if (status != 0) {
                    throw new IOException(status == REFUSED ? out.text(UTF_8).strip() : "the prediction failed: "
                            + FailureCause.of(errors.text(UTF_8)).textOr("exit status " + status));
                }
                return wording.all(type, decode(out.text(UTF_8), type));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }

    /** The installed one, or else the one beside the jars of a tree that is run in place. */
    private Path program() {
        var installed = paths.at(INSTALLED);
        return Files.exists(installed) ? installed
                : Path.of(System.getProperty("java.class.path").split(":", 2)[0]).resolveSibling("what-if");
    }
}
