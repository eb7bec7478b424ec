package org.quorate.fencing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.system.ChildProcess;

/**
 * One running agent. It cannot hold anybody up: its output is read while it runs and kept only as far as it is of use,
 * an agent that reads no input blocks nobody, and after its time it is killed with all its children.
 */
public final class FenceAgentProcess {
    /** Bytes of output that are kept, the last ones. */
    static final int KEPT_BYTES = 256 * 1024;

    /** The exit status of {@code status} for a node that is off; 0 is on. */
    private static final int OFF = 2;
    /** What is left in the pipe after an agent has ended is there at once; children that keep it open do not count. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    private final ChildProcess child;
    private final Tail output = new Tail();
    private final Thread reader;
    private volatile boolean stopped;

    /**
     * How an agent ended.
     *
     * @param status its exit status; -1 when it was killed
     * @param output the last of what it wrote, on both of its outputs
     * @param why    one line about a failure
     */
    public record End(int status, byte[] output, String why) {
        /** Whether it did what it was told. */
        public boolean success() {
            return status == 0;
        }

        /** Whether this is the answer "off" to {@code status}. Shells, Python and Perl also fail with status 2. */
        public boolean isStatusOff() {
            return status == OFF && printed("Status: OFF");
        }

        /** Whether it may mean "off": as an answer to {@code status}, or because {@code off} had nothing to do. */
        boolean hintsAtOff() {
            return status == OFF || printed("Success: Already OFF");
        }

        /** Whether {@code off} found the node running, in the words of fence-agents. */
        boolean cutThePower() {
            return printed("Success: Powered OFF");
        }

        private boolean printed(String line) {
            return new String(output, StandardCharsets.UTF_8).lines().map(String::strip)
                    .anyMatch(line::equalsIgnoreCase);
        }
    }

    private FenceAgentProcess(ChildProcess child, String name) {
        this.child = child;
        this.reader = Thread.ofVirtual().name("agent-output-" + name).start(this::readOutput);
    }

    /**
     * Starts an agent.
     *
     * @param agent     the program
     * @param arguments of its command line; usually none
     * @param input     what it reads
     * @throws IOException when it cannot be started
     */
    public static FenceAgentProcess start(Path agent, List<String> arguments, String input) throws IOException {
        var command = new ArrayList<String>();
        command.add(agent.toString());
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).redirectErrorStream(true).directory(Path.of("/").toFile());
        builder.environment().put("LC_ALL", "C");
        var child = ChildProcess.start(builder);
        // If it does not read its input, its exit status says whether that was a failure.
        child.feed(input, _ -> { });
        return new FenceAgentProcess(child, agent.getFileName().toString());
    }

    private void readOutput() {
        var buffer = new byte[8192];
        try (InputStream out = child.process().getInputStream()) {
            for (int read = out.read(buffer); read >= 0; read = out.read(buffer)) {
                output.add(buffer, read);
            }
        } catch (IOException closed) {
            // The agent was killed. Its exit status reports that.
        }
    }

    /** Waits for its end; kills it when it takes longer than the limit. */
    public End await(Duration limit) throws InterruptedException {
        boolean ended = child.await(limit).isPresent();
        // Without a limit: the next attempt must not begin while this agent can still switch the device.
        int status = child.process().waitFor();
        reader.join(LAST_WORDS);
        if (stopped) {
            return new End(-1, output.bytes(), "stopped");
        }
        if (!ended) {
            return new End(-1, output.bytes(), "timed out after " + limit.toSeconds() + " s, killed");
        }
        var said = output.lastLine().map(line -> ": " + line).orElse("");
        return new End(status, output.bytes(), "exit status " + status + said);
    }

    /** Ends it and its children at once, from any thread. */
    public void stop() {
        stopped = true;
        if (child.process().isAlive()) {
            child.kill();
        }
    }

    /** The last bytes of much. */
    private static final class Tail {
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

        synchronized void add(byte[] bytes, int length) {
            if (kept.size() + length > 2 * KEPT_BYTES) {
                var all = kept.toByteArray();
                kept.reset();
                kept.write(all, all.length - KEPT_BYTES, KEPT_BYTES);
            }
            kept.write(bytes, 0, length);
        }

        synchronized byte[] bytes() {
            return kept.toByteArray();
        }

        Optional<String> lastLine() {
            var text = new String(bytes(), StandardCharsets.UTF_8);
            return text.lines().map(String::strip).filter(line -> !line.isEmpty()).reduce((_, last) -> last)
                    .map(line -> line.replaceAll("\\p{Cntrl}", "?"))
                    .map(line -> line.length() > 200 ? line.substring(0, 200) + "..." : line);
        }
    }
}
