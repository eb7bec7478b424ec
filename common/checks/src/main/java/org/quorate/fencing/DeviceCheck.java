package org.quorate.fencing;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceDeviceConfig;

/**
 * The result of an agent's action {@code monitor}, which tests a device without naming a node. As in
 * {@link StatusCheck}, only an agent that lists the action is run.
 *
 * @param why one line about a failure, without passwords
 */
public record DeviceCheck(State state, String why) {
    /** How the test ended. */
    public enum State {
        /** The device works. */
        ANSWERED,
        /** The agent failed. */
        UNKNOWN,
        /** The agent has no such test. */
        UNASKED
    }

    /** Tests a device. Nothing is switched. */
    public static DeviceCheck of(AgentCatalogue catalogue, FenceDeviceConfig config) throws InterruptedException {
        String agent = config.agent();
        try {
            var program = catalogue.find(agent)
                    .orElseThrow(() -> new IOException("not found in " + catalogue.places()));
            var metadata = catalogue.read(program);
            if (!metadata.knowsStatus() || !metadata.actions().contains("monitor")) {
                return new DeviceCheck(State.UNASKED, agent + ": cannot test a device that no node uses");
            }
            var device = new FenceDevice(config.name(), agent, List.of(), config.settings());
            var input = AgentInput.of(device, "", Optional.of("monitor"), metadata);
            var end = new AgentSequence().run(AgentCall.of(program, input, metadata, Pace.PATIENT));
            return end.success() ? new DeviceCheck(State.ANSWERED, "")
                    : new DeviceCheck(State.UNKNOWN, agent + ": " + end.why());
        } catch (IOException unanswered) {
            return new DeviceCheck(State.UNKNOWN, agent + ": " + unanswered.getMessage());
        }
    }
}
