package org.quorate.tools.admin.fence;

import static org.quorate.fencing.OffVerdict.WRONG_PLUG;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.OffVerdict;
import org.quorate.fencing.OffVerdict.Presence;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.TestReport;
import org.quorate.protocol.cman.Epoch;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.fence.Cman;

/**
 * The answer of a fence device to this node's question about one node.
 *
 * @param verdict the meaning of the answer, if that is "off"
 */
record DeviceStatus(String node, StatusCheck.Answer answer, OffVerdict verdict) {
    /** Asks about the nodes in turn, since many devices allow one login only. It switches nothing. */
    static List<DeviceStatus> ask(Paths paths, ClusterConfig config, BiPredicate<String, FenceDevice> wanted)
            throws IOException, InterruptedException {
        var epoch = epoch(paths);
        var catalogue = AgentCatalogue.of(paths);
        var all = new ArrayList<DeviceStatus>();
        for (var node : ReservationKey.complete(config)) {
            var check = new StatusCheck(catalogue, node.name());
            var plugs = TestReport.plugsOf(node).stream()
                    .collect(Collectors.partitioningBy(plug -> wanted.test(node.name(), plug)));
            var answers = check.ask(new FenceMethod("", plugs.get(true)));
            var presence = Presence.of(epoch, node.name());
            var known = new ArrayList<>(answers);
            if (answers.stream().anyMatch(one -> OffVerdict.of(one, answers, node, presence) == WRONG_PLUG)) {
                // One of the other devices may call the node on.
                known.addAll(check.ask(new FenceMethod("", plugs.get(false))));
            }
            answers.forEach(answer -> all.add(
                    new DeviceStatus(node.name(), answer, OffVerdict.of(answer, known, node, presence))));
        }
        return all;
    }

    private static Epoch epoch(Paths paths) throws IOException {
        var cman = Cman.find(paths, ActiveConfig.PROGRAM);
        try {
            return cman.isPresent() ? cman.get().status().present() : Epoch.NONE;
        } finally {
            cman.ifPresent(Cman::close);
        }
    }

    boolean passed() {
        return answer.isKnown() && !verdict.isFault();
    }

    boolean failed() {
        return !passed() && answer.state() != StatusCheck.State.UNASKED;
    }

    /** Whether all have passed, apart from the devices that only listen and so have nothing to test. */
    static boolean allPassed(List<DeviceStatus> results) {
        return results.stream().anyMatch(DeviceStatus::passed) && results.stream()
                .allMatch(one -> one.passed() || one.answer.device().onlyListens() && !one.failed());
    }

    String result() {
        return passed() ? "passed" : failed() ? "failed" : "untested";
    }

    String detail() {
        return switch (verdict) {
            case WRONG_PLUG -> "it calls the node off, but the node runs";
            case NOT_UNFENCED -> OffVerdict.notUnfenced(node);
            case UNFENCING_DUE -> "the node is starting, and has not unfenced itself yet";
            case NONE, OUTVOTED -> !answer.isKnown() ? answer.why()
                    : answer.state() == StatusCheck.State.ON ? "the node is on" : "the node is off";
        };
    }

    /** Its part in the preview of a change. */
    Effect effect() {
        String line = "the test of " + answer.device().name() + " for " + node + " "
                + (passed() || failed() ? result() : "is not possible") + ": " + detail();
        return failed() ? Effect.NONE.risking(Key.FENCE_DEVICE, line) : Effect.NONE.noting("Note: " + line);
    }
}
