package org.quorate.rgmanager.agent;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.rgmanager.core.walk.WalkStep.RunAgent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs resource agents, each as leader of a process group of its own, with the environment that it is given and nothing
 * else. One virtual thread waits for each.
 */
public final class AgentRuns {
    private static final Logger LOG = LoggerFactory.getLogger(AgentRuns.class);
    /** How long output is waited for once the agent has ended: a child that it left may keep the pipe open. */
    private static final Duration LAST_WORDS = Duration.ofMillis(200);

    private final Path folder;
    private final Path logs;

    /**
     * Nothing runs.
     *
     * @param folder where the agents are
     * @param logs   where what services say after they were started goes
     */
    public AgentRuns(Path folder, Path logs) {
        this.folder = folder;
        this.logs = logs;
    }

    /**
     * Runs an agent.
     *
     * @param service for the log
     * @param ended   given the exit code and the last lines of output, by a thread of its own
     */
    public void start(String service, RunAgent run, BiConsumer<Integer, String> ended) {
        var tail = new OutputTail();
        Thread.ofVirtual().name("agent-" + run.type() + "-" + run.name() + "-" + run.operation())
                .start(() -> ended.accept(exitCodeOf(service, run, tail), tail.text()));
    }

    private int exitCodeOf(String service, RunAgent run, OutputTail tail) {
        String what = service + ": " + run.type() + ":" + run.name() + " " + run.operation();
        Consumer<String> log = line -> {
            LOG.info("{}: {}", what, line);
            tail.add(line);
        };
        try {
            return leavesChildren(run) ? runIntoFile(what, run, log) : runIntoPipe(what, run, log);
        } catch (NoSuchFileException missing) {
            LOG.error("{}: there is no agent {}", what, missing.getMessage());
            return ResourceAgentProcess.NOT_INSTALLED;
        } catch (IOException failed) {
            LOG.error("{}: cannot be run: {}", what, failed.getMessage());
            return ResourceAgentProcess.CANNOT_RUN;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return ResourceAgentProcess.FAILED;
        }
    }

    /** What these start lives on with their standard output: a pipe would break under it with this daemon. */
    private static boolean leavesChildren(RunAgent run) {
        return run.operation().equals("start") || run.operation().equals("recover");
    }

    private int runIntoPipe(String what, RunAgent run, Consumer<String> log) throws IOException, InterruptedException {
        var process = ResourceAgentProcess.start(folder, run, ProcessBuilder.Redirect.PIPE);
        try (BufferedReader output = process.output()) {
            var reader = Thread.ofVirtual().name("agent-output").start(() -> logLines(what, output, log));
            int code = await(what, process, run.timeout());
            reader.join(LAST_WORDS);
            return code;
        }
    }

    private static void logLines(String what, BufferedReader lines, Consumer<String> log) {
        try {
            OutputExcerpt.of(lines, log);
        } catch (IOException closed) {
            LOG.trace("{}: output ended: {}", what, closed.getMessage());
        }
    }

    private int runIntoFile(String what, RunAgent run, Consumer<String> log) throws IOException, InterruptedException {
        Path file = logs.resolve("agent-" + run.type() + "-" + run.name().replaceAll("[^A-Za-z0-9._-]", "_") + ".log");
        var process = ResourceAgentProcess.start(folder, run, emptied(file));
        int code = await(what, process, run.timeout());
        firstLines(file).forEach(log);
        return code;
    }

    /** What the last run of the service said is of no use any more, and nobody else would ever cut the file. */
    private ProcessBuilder.Redirect emptied(Path file) {
        try {
            Files.createDirectories(logs);
            Files.deleteIfExists(file);
            Files.createFile(file);
            return ProcessBuilder.Redirect.appendTo(file.toFile());
        } catch (IOException unwritable) {
            // A service is worth more than what it says.
            LOG.warn("cannot write {}, so agent output is lost: {}", file, unwritable.toString());
            return ProcessBuilder.Redirect.DISCARD;
        }
    }

    private static List<String> firstLines(Path file) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(OutputExcerpt.MOST), StandardCharsets.UTF_8).lines()
                    .map(OutputExcerpt::plain)
                    .toList();
        } catch (IOException unreadable) {
            LOG.info("{} cannot be read: {}", file, unreadable.toString());
            return List.of();
        }
    }

    private static int await(String what, ResourceAgentProcess process, Duration limit) throws InterruptedException {
        OptionalInt code = process.await(limit);
        if (code.isEmpty()) {
            LOG.warn("{} timed out after {} s: killed", what, limit.toSeconds());
        }
        return code.orElse(ResourceAgentProcess.FAILED);
    }
}
