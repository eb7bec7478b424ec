package org.quorate.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.fence.DeviceAnswer;
import org.quorate.protocol.fence.FenceProtocol;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.system.Paths;
import org.quorate.wire.Asks;
import org.quorate.wire.RefusedException;

/** The answers that a program has got from fence devices. It hands them to fenced, so that they reach the verdict. */
public final class TestReport {
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final List<DeviceAnswer> answers = new ArrayList<>();

    /** Has no answer yet. */
    public TestReport() {}

    /** Adds a device's answer about a node. */
    public void add(String node, StatusCheck.Answer answer) {
        answers.add(new DeviceAnswer(node, answer.device().name(), settingsOf(answer.device()), answer.state().name(),
                answer.why()));
    }

    /** Like {@link #add(String, StatusCheck.Answer)}, but leaves out an "off" that is about to be out of date. */
    public void add(String node, StatusCheck.Answer answer, OffVerdict verdict) {
        if (verdict != OffVerdict.UNFENCING_DUE) {
            add(node, answer);
        }
    }

    /** The answers so far. */
    public List<DeviceAnswer> answers() {
        return List.copyOf(answers);
    }

    /** Tells this node's fenced, and says whether it has listened. */
    public boolean send(Paths paths, String program) {
        return tell(paths, program, new FenceRequest.FencingTested(answers()));
    }

    /** The same for any news of the devices. */
    public static boolean tell(Paths paths, String program, Asks<FenceReply.FenceTests> news) {
        try {
            return new LocalDaemon<>(paths.socket("fenced"), FenceProtocol.LOCAL, program).ask(news, LIMIT).isPresent();
        } catch (IOException | RefusedException absent) {
            // Devices are also tested before there is a cluster.
            return false;
        }
    }

    /** The answers about a node that were got with its settings. */
    public static List<StatusCheck.Answer> about(NodeConfig node, List<DeviceAnswer> answers) {
        return plugsOf(node).stream().flatMap(plug -> answers.stream()
                .filter(one -> one.node().equals(node.name()) && one.device().equals(plug.name())
                        && one.settings().equals(settingsOf(plug)))
                .map(one -> new StatusCheck.Answer(plug, StatusCheck.State.valueOf(one.state()), Duration.ZERO,
                        one.why()))).toList();
    }

    /** The devices of all of a node's methods, each once. */
    public static List<FenceDevice> plugsOf(NodeConfig node) {
        return node.methods().stream().flatMap(method -> method.devices().stream()).map(FenceDevice::plug).distinct()
                .toList();
    }

    private static String settingsOf(FenceDevice device) {
        return device.agent() + " " + new FenceMethod("", List.of(device)).fingerprint();
    }
}
