package org.quorate.conga.command;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;

/**
 * This node's runs of {@code quorate} whose answer the caller waits for: predictions, and the orders that the cluster
 * then carries out by itself. Each is two Java processes, so few run at once.
 */
public final class AwaitedCalls {
    private static final int WAIT_SECONDS = 20;
    /** With that wait, it is less than luci waits for an answer. */
    private static final Duration LIMIT = Duration.ofSeconds(125);
    private static final ConfigText NO_INPUT = new ConfigText("");

    private final Paths paths;
    private final Semaphore turn = new Semaphore(2, true);
    /** An abort must not wait for predictions. */
    private final Semaphore abortTurn = new Semaphore(1, true);

    private interface Reader<T> {
        /** {@code otherwise} says why the command has left no report. */
        T read(CommandFiles files, String otherwise) throws IOException;
    }

    public AwaitedCalls(Paths paths) {
        this.paths = paths;
    }

    public CommandReport predict(CommandOrder order) throws IOException, InterruptedException {
        return run(turn, order.call().dryRun(), order.by(), order.input(), CommandFiles::report);
    }

    /** Plans a drill, or gives it to the cluster. */
    public DrillReport drill(DrillCall.Order order) throws IOException, InterruptedException {
        return run(turn, order.arguments(), order.by(), NO_INPUT, CommandFiles::drillReport);
    }

    /** Orders the open drill or patch to end. */
    public DrillReport abort(String by) throws IOException, InterruptedException {
        CommandOrder.requireUser(by);
        return run(abortTurn, List.of("quorate", "drill", "--abort", "--no-wait", "--json"), by, NO_INPUT,
                CommandFiles::drillReport);
    }

    private <T> T run(Semaphore place, List<String> arguments, String by, ConfigText input, Reader<T> reader)
            throws IOException, InterruptedException {
        if (!place.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw ApiException.conflict("other predictions or orders are running; try again");
        }
        try {
            return run(arguments, by, input, reader);
        } finally {
            place.release();
        }
    }

    private <T> T run(List<String> arguments, String by, ConfigText input, Reader<T> reader)
            throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("quorate-call");
        var files = new CommandFiles(folder.resolve("command"));
        try {
            // env searches the child's PATH; Java would search its own.
            var command = Stream.concat(Stream.of("env"), arguments.stream()).toList();
            var status = ChildProcess.start(files.process(paths, command, by, input)).await(LIMIT);
            return reader.read(files, status.isPresent() ? files.output()
                    : "quorate has not answered within " + LIMIT.toSeconds() + " s; try it in a shell");
        } finally {
            files.delete();
            Files.delete(folder);
        }
    }
}
