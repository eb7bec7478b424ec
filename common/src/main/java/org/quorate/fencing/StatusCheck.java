package org.quorate.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;

/**
 * Asks fence devices for a node's state, which changes nothing: to know whether they would do their work, how long that
 * takes, and whether the node is off.
 *
 * <p>Only agents that say of themselves that they know the action {@code status} are asked: another one might do what
 * it does by default, and cut a healthy node off.
 */
public final class StatusCheck {
    /** Longer than any device that is of use takes to say whether it is on. */
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** By which agents tell a node that is off; 0 is one that is on, all else that they do not know. */
    private static final int OFF = 2;

    private final AgentCatalogue catalogue;
    private final String node;
    private FenceAgentProcess running;
    private boolean stopped;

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
     * @param cutsWithin how long cutting the node off by it is going to take at most, by the time that this took
     * @param why        one line about a failure, without passwords; empty where the state is known
     */
    public record Answer(FenceDevice device, State state, Duration cutsWithin, String why) {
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
        Set<FenceDevice> plugs = new LinkedHashSet<>();
        for (var device : method.devices()) {
            plugs.add(new FenceDevice(device.name(), device.agent(), device.own().stream()
                    .filter(own -> !OldSpellings.canonical(own.name()).equals("action")).toList(), device.shared()));
        }
        for (var plug : plugs) {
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

    /** Asks one device. */
    public Answer ask(FenceDevice device) throws InterruptedException {
        var program = catalogue.find(device.agent());
        if (program.isEmpty()) {
            return failed(device, State.UNKNOWN, "not found in " + catalogue.places());
        }
        var metadata = catalogue.metadata(program.get()).orElse(AgentMetadata.NONE);
        if (!metadata.knowsStatus()) {
            return failed(device, State.UNASKED, "does not list the action status in its metadata");
        }
        var input = AgentInput.of(device, node, Optional.of("status"), metadata);
        long began = System.nanoTime();
        FenceAgentProcess.End end;
        try {
            end = begin(FenceAgentProcess.start(program.get(), List.of(), input.text())).await(LIMIT);
        } catch (IOException unstartable) {
            return failed(device, State.UNKNOWN, unstartable.getMessage());
        }
        if (!end.success() && end.status() != OFF) {
            return failed(device, State.UNKNOWN, input.withoutSecrets(end.why()));
        }
        // Cutting off wants a login as this did, the question besides, and what the device is told to wait before.
        var needed = Duration.ofNanos(System.nanoTime() - began).multipliedBy(2).plus(input.delay(metadata));
        return new Answer(device, end.success() ? State.ON : State.OFF, needed, "");
    }

    private static Answer failed(FenceDevice device, State state, String why) {
        return new Answer(device, state, Duration.ZERO, device.agent() + ": " + why);
    }

    private synchronized FenceAgentProcess begin(FenceAgentProcess process) {
        running = process;
        if (stopped) {
            process.stop();
        }
        return process;
    }

    /** Ends it at once with the agent that runs, from any thread. */
    public synchronized void stop() {
        stopped = true;
        if (running != null) {
            running.stop();
        }
    }
}
