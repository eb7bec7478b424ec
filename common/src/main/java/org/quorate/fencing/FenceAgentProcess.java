package org.quorate.fencing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.system.ChildProcess;
import org.quorate.system.Shortage;

/**
 * One running agent. It cannot hold anybody up: its output is read while it runs and kept only as far as it is of use,
 * an agent that reads no input blocks nobody, and after its time it is killed with all its children.
 */
public final class FenceAgentProcess {
    /** Bytes of output that are kept, the last ones. */
    static final int KEPT_BYTES = 256 * 1024;

    /** The exit status of {@code status} for a node that is off; 0 is on. */
    private static final int OFF = 2;

    private final ChildProcess child;
    private final Tail output = new Tail();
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

    private FenceAgentProcess(ChildProcess child) {
        this.child = child;
        child.copyOutputTo(output);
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
        try {
            // If it does not read its input, its exit status says whether that was a failure.
            child.feed(input, _ -> { });
        } catch (OutOfMemoryError refused) {
            // Without its input, it has done nothing.
            child.kill();
            throw new Shortage(refused);
        }
        return new FenceAgentProcess(child);
    }

    /**
     * Waits for its end; kills it when it takes longer than the limit. An agent that hangs in the kernel must not keep
     * the next method from being tried: it can complete one system call at most, and its result is never counted.
     */
    public End await(Duration limit) throws InterruptedException {
        var status = child.await(limit);
        if (stopped) {
            return new End(-1, output.bytes(), "stopped");
        }
        if (status.isEmpty()) {
            return new End(-1, output.bytes(), "timed out after " + limit.toSeconds() + " s, killed"
                    + (child.survivors().isEmpty() ? "" : ", but it hangs in the kernel"));
        }
        var said = output.lastLine().map(line -> ": " + line).orElse("");
        return new End(status.getAsInt(), output.bytes(), "exit status " + status.getAsInt() + said);
    }

    /** Keeps it from doing more, or lets it go on. */
    void freeze(boolean frozen) {
        child.freeze(frozen);
    }

    /** Ends it and its children at once, from any thread. */
    public void stop() {
        stopped = true;
        if (child.process().isAlive()) {
            child.kill();
        }
    }

    /** The last bytes of much. */
    private static final class Tail extends OutputStream {
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (kept.size() + length > 2 * KEPT_BYTES) {
                var all = kept.toByteArray();
                kept.reset();
                kept.write(all, all.length - KEPT_BYTES, KEPT_BYTES);
            }
            kept.write(bytes, offset, length);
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
