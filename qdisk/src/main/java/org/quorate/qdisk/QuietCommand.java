package org.quorate.qdisk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.quorate.system.ChildProcess;

/** A command of which only the exit status matters. */
final class QuietCommand {
    private QuietCommand() {}

    /** Runs it and returns its exit status; empty if it had to be killed, together with its children. */
    static OptionalInt run(List<String> command, Duration limit) throws IOException {
        return await(start(command), limit);
    }

    static ChildProcess start(List<String> command) throws IOException {
        return ChildProcess.start(new ProcessBuilder(command).redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD));
    }

    static OptionalInt await(ChildProcess child, Duration limit) {
        try {
            return child.await(limit);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }
}
