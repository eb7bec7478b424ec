package org.quorate.fencing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.config.fence.FenceDevice;
import org.quorate.fencing.DeviceResult.Result;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One method of cutting a node off, device by device in order; all must succeed, the first that does not ends it.
 *
 * <p>Several devices may be the node's redundant power supplies: all are switched off before the first is switched on
 * again, or the node would never lose power.
 */
public final class MethodRun {
    private static final Logger LOG = LoggerFactory.getLogger(MethodRun.class);

    private final AgentCatalogue catalogue;
    private final String victim;
    private final List<FenceDevice> devices;
    private final Optional<String> action;
    private final Consumer<DeviceResult> each;
    /** What the agents say of themselves, each asked once, so that all that is decided here rests on one answer. */
    private final Map<String, Optional<AgentMetadata>> said = new HashMap<>();
    private FenceAgentProcess running;
    private boolean stopped;

    /** One call of an agent; what comes after the node is off must not undo the success. */
    private record Step(int device, Optional<String> action, boolean afterwards) {}

    /**
     * Prepares it.
     *
     * @param victim  as cluster.conf calls it
     * @param devices of the method
     * @param action  what to do instead of what is configured, such as {@code status}
     * @param each    is told of each device when it is done
     */
    public MethodRun(AgentCatalogue catalogue, String victim, List<FenceDevice> devices, Optional<String> action,
            Consumer<DeviceResult> each) {
        this.catalogue = catalogue;
        this.victim = victim;
        this.devices = List.copyOf(devices);
        this.action = action;
        this.each = each;
    }

    /**
     * How a method ended.
     *
     * @param success whether the node is off
     * @param status  exit status of the last agent; -1 if none ended by itself
     * @param why     one line about a failure; empty after success
     */
    public record Outcome(boolean success, int status, String why) {
        /** For the fence domain, without passwords. */
        public String line() {
            return success ? "success" : why;
        }
    }

    /** Runs it to its end. */
    public Outcome run() throws InterruptedException {
        if (devices.isEmpty()) {
            var result = new DeviceResult(0, "", Optional.empty(), Result.NO_DEVICE, "the method has no device");
            each.accept(result);
            return new Outcome(false, -1, result.detail());
        }
        int status = 0;
        for (var step : steps()) {
            if (isStopped()) {
                return new Outcome(false, -1, "stopped");
            }
            var end = call(step);
            status = end.status();
            if (!end.success() && step.afterwards()) {
                LOG.warn("{} is off, but {} failed to switch it on: {}", victim, agentOf(step), end.why());
            } else if (!end.success()) {
                return new Outcome(false, status, agentOf(step) + ": " + end.why());
            }
        }
        return new Outcome(true, status, "");
    }

    /** Does only what the method does after the node is off: gives it its power back, or nothing. */
    public void switchOn() throws InterruptedException {
        for (int device = 0; device < devices.size() && !isStopped(); device++) {
            if (List.of("reboot", "on", "enable").contains(whatDoes(devices.get(device)))) {
                var step = new Step(device, Optional.of("on"), true);
                var end = call(step);
                if (!end.success()) {
                    LOG.warn("{} was found off, and {} failed to switch it on: {}", victim, agentOf(step), end.why());
                }
            }
        }
    }

    private String agentOf(Step step) {
        return devices.get(step.device()).agent();
    }

    /** All that is to be off is off before anything is on again, in whatever order the devices are configured. */
    private List<Step> steps() {
        var off = new ArrayList<Step>();
        var on = new ArrayList<Step>();
        for (int device = 0; device < devices.size(); device++) {
            boolean alone = action.isPresent() || devices.size() == 1;
            switch (alone ? "" : whatDoes(devices.get(device))) {
                case "reboot" -> {
                    off.add(new Step(device, Optional.of("off"), false));
                    on.add(new Step(device, Optional.of("on"), true));
                }
                case "on", "enable" -> on.add(new Step(device, action, true));
                default -> off.add(new Step(device, action, false));
            }
        }
        off.addAll(on);
        return off;
    }

    /** What a device does unless told otherwise; nothing where that is unknown, or a reboot only as a whole. */
    private String whatDoes(FenceDevice device) {
        var metadata = metadata(device).orElse(AgentMetadata.NONE);
        var configured = AgentInput.of(device, victim, Optional.empty(), metadata).value("action");
        var does = configured.orElse(metadata.isKnown() ? metadata.defaultAction() : "").toLowerCase(Locale.ROOT);
        boolean whole = does.equals("reboot") && metadata.isKnown() && !metadata.canSwitch();
        return whole ? "" : does;
    }

    private Optional<AgentMetadata> metadata(FenceDevice device) {
        return said.computeIfAbsent(device.agent(), agent -> catalogue.find(agent).flatMap(catalogue::metadata));
    }

    private FenceAgentProcess.End call(Step step) throws InterruptedException {
        var device = devices.get(step.device());
        var program = catalogue.find(device.agent());
        if (program.isEmpty()) {
            var why = "not found in " + catalogue.places();
            each.accept(new DeviceResult(step.device(), device.agent(), Optional.empty(), Result.FORK, why));
            return new FenceAgentProcess.End(-1, new byte[0], why);
        }
        var metadata = metadata(device).orElse(AgentMetadata.NONE);
        var input = AgentInput.of(device, victim, step.action(), metadata);
        if (devices.size() > 1 && metadata(device).isEmpty() && input.value("action").isEmpty()) {
            // It may reboot: one supply after the other, and the node would never lose power.
            var why = "its metadata timed out, so its default action is unknown; give device " + device.name()
                    + " an action";
            each.accept(new DeviceResult(step.device(), device.agent(), Optional.of(input), Result.AGENT, why));
            return new FenceAgentProcess.End(-1, new byte[0], why);
        }
        input.translations().forEach(translation -> catalogue.tellOnce(device, translation));
        LOG.debug("input for {}: {}", program.get(), input);
        try {
            var process = begin(FenceAgentProcess.start(program.get(), List.of(), input.text()));
            var end = process.await(input.limit(metadata));
            var shown = new FenceAgentProcess.End(end.status(), end.output(), input.withoutSecrets(end.why()));
            each.accept(new DeviceResult(step.device(), device.agent(), Optional.of(input),
                    end.success() ? Result.SUCCESS : Result.AGENT, end.success() ? "" : shown.why()));
            return shown;
        } catch (IOException unstartable) {
            each.accept(new DeviceResult(
                    step.device(), device.agent(), Optional.of(input), Result.FORK, unstartable.getMessage()));
            return new FenceAgentProcess.End(-1, new byte[0], unstartable.getMessage());
        }
    }

    private synchronized FenceAgentProcess begin(FenceAgentProcess process) {
        running = process;
        if (stopped) {
            process.stop();
        }
        return process;
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    /** Ends it at once with the agent that runs, from any thread; {@link #run} returns without success. */
    public synchronized void stop() {
        stopped = true;
        if (running != null) {
            running.stop();
        }
    }
}
