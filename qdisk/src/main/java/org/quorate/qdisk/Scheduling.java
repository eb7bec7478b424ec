package org.quorate.qdisk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scheduling class and priority of all threads of qdiskd. Set with the tools of util-linux, since Java's native
 * linker would stay in this small daemon's memory for one call.
 */
final class Scheduling {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduling.class);
    private static final String CHRT = "/usr/bin/chrt";
    private static final int HIGHEST_REAL_TIME = 99;
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** The setting last asked for, in words. */
    private String applied = "";

    /** A command that does not inherit real-time priority: a heuristic that spins must not starve the node. */
    static List<String> withoutRealTime(String... command) {
        return Files.isExecutable(Path.of(CHRT))
                ? Stream.concat(Stream.of(CHRT, "--other", "0"), Stream.of(command)).toList() : List.of(command);
    }

    void apply(String scheduler, int priority) {
        var wanted = "scheduler " + scheduler + ", priority " + priority;
        if (wanted.equals(applied)) {
            return;
        }
        applied = wanted;
        try {
            if (scheduler.equals("other") ? setClass(scheduler, 0) && setNice(priority)
                    : setClass(scheduler, Math.clamp(priority, 1, HIGHEST_REAL_TIME))) {
                LOG.info("running with {}", wanted);
            } else {
                LOG.warn("{} is not allowed here, so a busy machine may miss cycles; grant CAP_SYS_NICE", wanted);
            }
        } catch (IOException failed) {
            LOG.warn("cannot set {}: {}", wanted, failed.getMessage());
        }
    }

    private static boolean setClass(String scheduler, int priority) throws IOException {
        return succeeds(List.of(CHRT, "--all-tasks", "--" + scheduler, "--pid", Integer.toString(priority),
                Long.toString(ProcessHandle.current().pid())));
    }

    private static boolean setNice(int nice) throws IOException {
        try (var threads = Files.list(Path.of("/proc/self/task"))) {
            return succeeds(Stream.concat(Stream.of("renice", "--priority", Integer.toString(nice), "--pid"),
                    threads.map(thread -> thread.getFileName().toString())).toList());
        }
    }

    private static boolean succeeds(List<String> command) throws IOException {
        return QuietCommand.run(command, LIMIT).orElse(1) == 0;
    }
}
