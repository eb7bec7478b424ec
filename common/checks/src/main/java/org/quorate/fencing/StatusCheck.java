package org.quorate.fencing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.fence.PacemakerRedirect;

/**
 * Asks fence devices for a node's state, which changes nothing: to know whether they would do their work, how long that
 * takes, and whether the node is off.
 *
 * <p>Only agents that say of themselves that they know the action {@code status} are asked: another one might do what
 * it does by default, and cut a healthy node off.
 */
public final class StatusCheck {
    /** Before its order, fencing logs in twice, for the status and for the action. The third is for the order. */
    public static final int QUERIES_PER_ORDER = 3;
    /** The time until an order reaches a device whose query could not be timed. */
    public static final Duration UNTIMED_ORDER = Duration.ofSeconds(6);
    private static final Pattern PYTHON = Pattern.compile("#!.*python");
    private static final int FIRST_LINE_BYTES = 256;

    private final AgentCatalogue catalogue;
    private final String node;
    private final AgentSequence agents = new AgentSequence();

    /** What a device says of its node. */
    public enum State {
        /** The node has power, or access to what nodes share. */
        ON,
        /** It is cut off. */
        OFF,
        /** The device did not tell. */
        UNKNOWN,
        /** The agent does not know how to ask. */
        UNASKED
    }

    /**
     * A device's answer.
     *
     * @param ordersWithin how long fencing would take until the device has its order, by the time that this took. It
     *                     says nothing of how long the device then needs to switch
     * @param why          one line about a failure, without passwords; empty where the state is known
     */
    public record Answer(FenceDevice device, State state, Duration ordersWithin, String why) {
        /** Whether the device works. */
        public boolean isKnown() {
            return state == State.ON || state == State.OFF;
        }
    }

    /** Asks about this node, as cluster.conf calls it. */
    public StatusCheck(AgentCatalogue catalogue, String node) {
        this.catalogue = catalogue;
        this.node = node;
    }

    /** Asks all devices of a method, each once though it may be named for off and for on. */
    public List<Answer> ask(FenceMethod method) throws InterruptedException {
        var answers = new ArrayList<Answer>();
        for (var plug : method.devices().stream().map(FenceDevice::plug).distinct().toList()) {
            answers.add(ask(plug));
        }
        return List.copyOf(answers);
    }

    /** Whether answers of one method's devices together say that the node is off: all of them, as all must be. */
    public static State together(List<Answer> answers) {
        if (answers.stream().anyMatch(answer -> answer.state() == State.ON)) {
            return State.ON;
        }
        return !answers.isEmpty() && answers.stream().allMatch(answer -> answer.state() == State.OFF)
                ? State.OFF : State.UNKNOWN;
    }

    /** Whether no device says "on" and one says "off", given the answers of all methods for a node that runs. */
    public static boolean deniesRunning(List<Answer> answers) {
        return together(answers) != State.ON && answers.stream().anyMatch(answer -> answer.state() == State.OFF);
    }

    /** Asks one device. */
    public Answer ask(FenceDevice device) throws InterruptedException {
        if (device.needsPacemaker()) {
            return failed(device, State.UNASKED, PacemakerRedirect.REFUSAL);
        }
        var program = catalogue.find(device.agent());
        if (program.isEmpty()) {
            return failed(device, State.UNKNOWN, "not found in " + catalogue.places());
        }
        try {
            var metadata = catalogue.read(program.get());
            if (!metadata.isKnown() && isPython(program.get())) {
                return failed(device, State.UNKNOWN, catalogue.whyNoMetadata(program.get()));
            }
            return metadata.knowsStatus() ? ask(device, program.get(), metadata)
                    : failed(device, State.UNASKED, metadata.actions().contains("status")
                            ? "lists no parameter action in its metadata, so it might fence when asked for the status"
                            : "does not list the action status in its metadata");
        } catch (IOException unanswered) {
            return failed(device, State.UNKNOWN, unanswered.getMessage());
        }
    }

    /** Scripts from RHCS's days may have no metadata, but every agent on the Python library of fence-agents has. */
    private static boolean isPython(Path program) throws IOException {
        try (var in = Files.newInputStream(program)) {
            return PYTHON.matcher(new String(in.readNBytes(FIRST_LINE_BYTES), StandardCharsets.ISO_8859_1)).lookingAt();
        }
    }

    private Answer ask(FenceDevice device, Path program, AgentMetadata metadata)
            throws IOException, InterruptedException {
        var input = AgentInput.of(device, node, Optional.of("status"), metadata);
        long began = System.nanoTime();
        var end = agents.run(AgentCall.of(program, input, metadata, Pace.PATIENT), node, device, metadata,
                catalogue.times());
        if (!end.success() && !end.isStatusOff()) {
            return failed(device, State.UNKNOWN, end.why()
                    + (end.hintsAtOff() ? " (not taken for off without the line \"Status: OFF\")" : ""));
        }
        var needed = Duration.ofNanos(System.nanoTime() - began).multipliedBy(QUERIES_PER_ORDER)
                .plus(input.delay(metadata));
        return new Answer(device, end.success() ? State.ON : State.OFF, needed, "");
    }

    private Answer failed(FenceDevice device, State state, String why) {
        var delay = AgentInput.of(device, node, Optional.empty(), AgentMetadata.NONE).delay(AgentMetadata.NONE);
        return new Answer(device, state, UNTIMED_ORDER.plus(delay), device.agent() + ": " + why);
    }

    /** Ends it at once with the agent that runs, from any thread. */
    public void stop() {
        agents.stop();
    }
}
