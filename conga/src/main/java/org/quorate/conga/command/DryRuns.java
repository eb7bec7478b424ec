package org.quorate.conga.command;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.quorate.conga.http.ApiException;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;

/** This node's runs of {@code quorate} with {@code --dry-run}. Each is two Java processes, so few run at once. */
public final class DryRuns {
    private static final int WAIT_SECONDS = 20;
    /** With that wait, it is less than luci waits for an answer. */
    private static final Duration LIMIT = Duration.ofSeconds(125);

    private final Paths paths;
    private final Semaphore turn = new Semaphore(2, true);

    public DryRuns(Paths paths) {
        this.paths = paths;
    }

    public CommandReport predict(CommandOrder order) throws IOException, InterruptedException {
        if (!turn.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw ApiException.conflict("other predictions are running; try again");
        }
        try {
            return run(order);
        } finally {
            turn.release();
        }
    }

    private CommandReport run(CommandOrder order) throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("quorate-dry-run");
        var files = new CommandFiles(folder.resolve("command"));
        try {
            // env searches the child's PATH; Java would search its own.
            var command = Stream.concat(Stream.of("env"), order.call().dryRun().stream());
            var status = ChildProcess.start(files.process(paths, command.toList(), order)).await(LIMIT);
            return files.report(status.isPresent() ? files.output()
                    : "quorate has made no prediction within " + LIMIT.toSeconds() + " s; try it in a shell");
        } finally {
            files.delete();
            Files.delete(folder);
        }
    }
}
