package org.quorate.fencing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.cause.DeviceRemedy;
import org.quorate.cause.FailureCause;
import org.quorate.cause.OutputTail;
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
    private final String name;
    private final String input;
    private final OutputTail output = new OutputTail(KEPT_BYTES);
    private volatile boolean stopped;

    /**
     * How an agent ended.
     *
     * @param status its exit status; -1 when it was killed
     * @param output the last of what it wrote, on both of its outputs
     * @param why    one line about a failure: how it ended, the cause in its own words, and the remedy if one is known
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

        /** Whether the hypervisor has no such machine, in the words of fence_virsh and fence_vbox. */
        boolean foundNoMachine() {
            return !success() && new String(output, StandardCharsets.UTF_8)
                    .contains("You have to enter existing name/UUID of virtual machine");
        }

        /** Whether a reboot has left the node off. fence-agents call that a success, since the node is fenced. */
        boolean missedPowerOn() {
            return new String(output, StandardCharsets.UTF_8).contains("Timed out waiting to power ON");
        }

        private boolean printed(String line) {
            return new String(output, StandardCharsets.UTF_8).lines().map(String::strip)
                    .anyMatch(line::equalsIgnoreCase);
        }
    }

    private FenceAgentProcess(ChildProcess child, String name, String input) {
        this.child = child;
        this.name = name;
        this.input = input;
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
        return new FenceAgentProcess(child, String.valueOf(agent.getFileName()), input);
    }

    /** Like {@link #await(Duration, UnaryOperator)}, for an agent that was told no secret. */
    public End await(Duration limit) throws InterruptedException {
        return await(limit, UnaryOperator.identity());
    }

    /**
     * Waits for its end; kills it when it takes longer than the limit. An agent that hangs in the kernel must not keep
     * the next method from being tried: it can complete one system call at most, and its result is never counted.
     *
     * @param withoutSecrets hides the secrets of its input in a line, so that {@link End#why} has none
     */
    public End await(Duration limit, UnaryOperator<String> withoutSecrets) throws InterruptedException {
        var status = child.await(limit);
        if (stopped) {
            return new End(-1, output.bytes(), "stopped");
        }
        if (status.isEmpty()) {
            var cause = FailureCause.of(output.text(true), withoutSecrets);
            return new End(-1, output.bytes(), "timed out after " + limit.toSeconds() + " s, killed"
                    + (child.survivors().isEmpty() ? "" : ", but it hangs in the kernel")
                    + (cause.isEmpty() ? "" : "; it had said: " + remedy().explain(cause)));
        }
        var end = new End(status.getAsInt(), output.bytes(), "exit status " + status.getAsInt());
        // A failover waits for these two answers, and they need no explanation.
        String said = end.success() ? "" : end.isStatusOff() ? "Status: OFF"
                : remedy().explain(FailureCause.of(output.text(false), withoutSecrets));
        return said.isEmpty() ? end : new End(end.status(), end.output(), end.why() + ": " + said);
    }

    private DeviceRemedy remedy() {
        // A switch that is turned off counts as not given.
        return new DeviceRemedy(name, input.lines().filter(line -> !line.matches("(?i)[^=]*=(0|no|off|false|)"))
                .map(line -> line.split("=", 2)[0]).collect(Collectors.toSet()));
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
}
