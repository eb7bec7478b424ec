package org.quorate.rgmanager.agent;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.process.AgentMark;
import org.quorate.system.ChildProcess;

/**
 * One call of an agent as a process of its own, leader of a session of its own, with the environment that the call
 * names, its {@link AgentMark}, and nothing else.
 */
public final class ResourceAgentProcess {
    /** The exit code of an agent that was killed. */
    public static final int FAILED = 1;
    /** The exit code of an agent that is not there, as agents say it of what they need. */
    public static final int NOT_INSTALLED = 5;
    /** As a shell says it: found, but not to be run. */
    public static final int CANNOT_RUN = 126;

    private final ChildProcess child;

    private ResourceAgentProcess(ChildProcess child) {
        this.child = child;
    }

    /**
     * Starts an agent.
     *
     * @param folder where agents are; a call may also name one by its full path
     * @param output where both of its outputs go
     * @throws NoSuchFileException if there is no such agent
     * @throws IOException         if it cannot be run
     */
    public static ResourceAgentProcess start(Path folder, RunAgent call, ProcessBuilder.Redirect output)
            throws IOException {
        return start(folder, List.of(), call, output);
    }

    /** The same behind the words of a program that runs its remaining arguments. */
    static ResourceAgentProcess start(Path folder, List<String> wrapper, RunAgent call, ProcessBuilder.Redirect output)
            throws IOException {
        Path agent = folder.resolve(call.agent()).toAbsolutePath();
        if (!Files.isExecutable(agent)) {
            throw Files.exists(agent) ? new IOException(agent + " is not executable")
                    : new NoSuchFileException(agent.toString());
        }
        List<String> command = new ArrayList<>(wrapper);
        command.add(agent.toString());
        command.add(call.operation());
        command.addAll(call.arguments());
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(new File("/dev/null"));
        if (output == ProcessBuilder.Redirect.INHERIT) {
            builder.redirectOutput(output).redirectError(output);
        } else {
            builder.redirectErrorStream(true).redirectOutput(output);
        }
        // Where OCF agents keep what they have to remember; the system makes it at boot where it knows of them.
        String remembered = call.environment().get("HA_RSCTMP");
        if (remembered != null) {
            Files.createDirectories(Path.of(remembered));
        }
        builder.environment().clear();
        builder.environment().putAll(call.environment());
        builder.environment().put(AgentMark.VARIABLE, AgentMark.of(call).text());
        return new ResourceAgentProcess(output == ProcessBuilder.Redirect.INHERIT ? ChildProcess.start(builder)
                : ChildProcess.spawn(builder));
    }

    /** Passes on the first lines that it writes, if its output is a pipe. */
    public void logOutput(Consumer<String> log) {
        copyOutputTo(new OutputExcerpt(log));
    }

    /** Passes on all that it writes, if its output is a pipe. */
    void copyOutputTo(OutputStream sink) {
        child.copyOutputTo(sink);
    }

    /** Its processes that were killed and still exist. */
    List<ProcessHandle> survivors() {
        return child.survivors();
    }

    /**
     * Waits for its end.
     *
     * @param limit after which it is killed with everything that it started; zero is never
     * @return its exit code; empty if it was killed
     * @throws InterruptedException if the caller is; the agent is killed then
     */
    public OptionalInt await(Duration limit) throws InterruptedException {
        return await(TimeLimit.of(limit));
    }

    /** The same with a limit that may be renewed. */
    OptionalInt await(TimeLimit limit) throws InterruptedException {
        var left = limit.left();
        return child.await(left.isZero() ? ChronoUnit.FOREVER.getDuration() : left,
                () -> limit.hasPassed() ? Duration.ZERO : limit.left());
    }
}
