package org.quorate.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.PacemakerRedirect;
import org.quorate.config.xml.Setting;
import org.quorate.fencing.DeviceResult.Result;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.margin.Margin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agents of one {@link MethodRun}: their metadata, and their calls, one at a time. */
final class MethodAgents {
    private static final Logger LOG = LoggerFactory.getLogger(MethodAgents.class);

    private final AgentCatalogue catalogue;
    private final String victim;
    private final int deviceCount;
    private final Consumer<DeviceResult> each;
    /** Each agent's metadata, read once, so that all decisions of a run rest on one answer. */
    private final Map<String, AgentMetadata> metadata = new HashMap<>();
    /** Why an agent's metadata is missing, for those that did not answer. */
    private final Map<String, String> unanswered = new HashMap<>();
    private final AgentSequence sequence = new AgentSequence();
    private final List<Margin> times = new ArrayList<>();
    private Pace pace = Pace.PATIENT;

    MethodAgents(AgentCatalogue catalogue, String victim, int deviceCount, Consumer<DeviceResult> each) {
        this.catalogue = catalogue;
        this.victim = victim;
        this.deviceCount = deviceCount;
        this.each = each;
    }

    /** The same agents at the patient pace, which go on after {@link #stop}. */
    MethodAgents unstopped() {
        var twin = new MethodAgents(catalogue, victim, deviceCount, each);
        twin.metadata.putAll(metadata);
        return twin;
    }

    MethodAgents at(Pace wanted) {
        pace = wanted;
        return this;
    }

    Pace pace() {
        return pace;
    }

    /** The times of the calls so far, without the queries. */
    List<Margin> times() {
        return List.copyOf(times);
    }

    void readMetadata(List<FenceDevice> of) throws InterruptedException {
        for (var agent : of.stream().map(FenceDevice::agent).distinct().toList()) {
            var program = catalogue.find(agent);
            try {
                if (program.isPresent() && !metadata.containsKey(agent) && !unanswered.containsKey(agent)) {
                    metadata.put(agent, catalogue.read(program.get()));
                }
            } catch (IOException failed) {
                unanswered.put(agent, failed.getMessage());
            }
        }
    }

    AgentMetadata metadataOf(FenceDevice device) {
        return metadata.getOrDefault(device.agent(), AgentMetadata.NONE);
    }

    /** The configured or default action; empty where that is unknown. */
    String actionOf(FenceDevice device) {
        var agent = metadataOf(device);
        return input(device, Optional.empty()).value("action").orElse(agent.isKnown() ? agent.defaultAction() : "")
                .toLowerCase(Locale.ROOT);
    }

    /** An empty action is the configured one. */
    AgentInput input(FenceDevice device, Optional<String> action) {
        return AgentInput.of(device, victim, action, metadataOf(device));
    }

    State query(FenceDevice device) throws InterruptedException {
        return query(device, pace.queryLimit());
    }

    /** Any hint of "off" counts here, because it only keeps the node off. */
    State query(FenceDevice device, Duration limit) throws InterruptedException {
        var program = catalogue.find(device.agent());
        if (program.isEmpty() || !metadataOf(device).knowsStatus()) {
            return State.UNASKED;
        }
        try {
            var call = AgentCall.of(program.get(), input(device, Optional.of("status")), metadataOf(device), pace);
            var end = sequence.run(call.within(limit));
            return end.success() ? State.ON : end.hintsAtOff() ? State.OFF : State.UNKNOWN;
        } catch (IOException unstartable) {
            return State.UNKNOWN;
        }
    }

    /** Runs the agent of the method's device at this position, and reports its result. */
    FenceAgentProcess.End call(int position, FenceDevice device, Optional<String> action) throws InterruptedException {
        if (device.needsPacemaker()) {
            return refuse(position, device, Optional.empty(), Result.AGENT, PacemakerRedirect.REFUSAL);
        }
        var program = catalogue.find(device.agent());
        if (program.isEmpty()) {
            return refuse(position, device, Optional.empty(), Result.FORK, "not found in " + catalogue.places());
        }
        var input = input(device, action);
        var needed = Optional.ofNullable(unanswered.get(device.agent()))
                .flatMap(why -> needForMetadata(device, input).map(need -> why + ", so " + need));
        if (needed.isPresent()) {
            return refuse(position, device, Optional.of(input), Result.AGENT, needed.get());
        }
        logSpelling(device, input);
        try {
            var end = sequence.run(AgentCall.of(program.get(), input, metadataOf(device), pace), victim, device,
                    metadataOf(device), catalogue.times().andThen(times::add));
            each.accept(new DeviceResult(position, device.agent(), Optional.of(input),
                    end.success() ? Result.SUCCESS : Result.AGENT, end.success() ? "" : end.why()));
            return end;
        } catch (IOException unstartable) {
            return refuse(position, device, Optional.of(input), Result.FORK, unstartable.getMessage());
        }
    }

    /** Why it is not safe to run a device without its agent's metadata; empty if it is. */
    private Optional<String> needForMetadata(FenceDevice device, AgentInput input) {
        if (deviceCount > 1 && input.value("action").isEmpty()) {
            // It may reboot: one supply after the other, and the node would never lose power.
            return Optional.of("its default action is unknown; give device " + device.name() + " an action");
        }
        return input.lines().stream().map(Setting::name).filter(OldSpellings::isObsolete).findFirst()
                .map(old -> "it may ignore " + old + " of device " + device.name() + "; write "
                        + OldSpellings.current(old) + " instead");
    }

    private void logSpelling(FenceDevice device, AgentInput input) {
        var notes = unanswered.containsKey(device.agent()) ? List.of(unanswered.get(device.agent()))
                : metadataOf(device).document().isEmpty()
                        ? List.of("has no metadata; its attributes are passed unchanged") : input.translations();
        notes.stream().map(note -> "fence device " + device.name() + ": " + device.agent() + ": " + note)
                .filter(catalogue::isNews).forEach(line -> LOG.info("{}", line));
    }

    private FenceAgentProcess.End refuse(int position, FenceDevice device, Optional<AgentInput> input, Result result,
            String why) {
        each.accept(new DeviceResult(position, device.agent(), input, result, why));
        return new FenceAgentProcess.End(-1, new byte[0], why);
    }

    /** Reports that the method has no device, and returns that reason. */
    String refuseEmptyMethod() {
        var result = new DeviceResult(0, "", Optional.empty(), Result.NO_DEVICE, "the method has no device");
        each.accept(result);
        return result.detail();
    }

    void freeze(boolean frozen) {
        sequence.freeze(frozen);
    }

    void stop() {
        sequence.stop();
    }

    boolean isStopped() {
        return sequence.isStopped();
    }
}
