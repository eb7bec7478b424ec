package org.quorate.whatif;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;
import org.quorate.wire.Cbor;

/**
 * The program {@code what-if}, run for one question. A process of its own has the cores of all daemons on its class
 * path, and takes neither time nor memory from a daemon.
 */
public record PredictorProcess(Paths paths, Duration daemonLimit) {
    /** The exit status with which the program refuses a question; its output is then the reason. */
    public static final int REFUSED = 2;

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final int MOST_BYTES = 32 << 20;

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
        var builder = new ProcessBuilder("nice", program().toString(), Long.toString(daemonLimit.toSeconds()));
        builder.environment().put(Paths.ENVIRONMENT, paths.root().toString());
        var child = ChildProcess.start(builder);
        var out = new CapturedOutput(MOST_BYTES);
        var errors = new CapturedOutput(MOST_BYTES);
        child.copyOutputTo(out);
        child.copyErrorsTo(errors);
        child.feed(encode(question), _ -> { });
        try {
            int status = child.await(LIMIT).orElseThrow(() -> new IOException("the prediction took more than "
                    + LIMIT.toSeconds() + " s; try it on a node with less load"));
            if (status != 0) {
                throw new IOException(status == REFUSED ? out.text(UTF_8).strip() : "the prediction failed: "
                        + errors.text(UTF_8).lines().findFirst().orElse("exit status " + status));
            }
            return decode(out.text(UTF_8), Forecast.class);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** The installed one, or else the one beside the jars of a tree that is run in place. */
    private Path program() {
        var installed = paths.at("usr/lib/quorate/what-if");
        return Files.exists(installed) ? installed
                : Path.of(System.getProperty("java.class.path").split(":", 2)[0]).resolveSibling("what-if");
    }
}
