package org.quorate.tools.admin.fence;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.TestReport;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Effect;

/**
 * The answer of a fence device to this node's question about one node.
 *
 * @param wrongPlug whether it calls a running member off, and no other device calls that on
 */
record DeviceStatus(String node, StatusCheck.Answer answer, boolean wrongPlug) {
    /** Asks about the nodes in turn, since many devices allow one login only. It switches nothing. */
    static List<DeviceStatus> ask(Paths paths, ClusterConfig config, Predicate<String> isMember,
            BiPredicate<String, FenceDevice> wanted) throws InterruptedException {
        var catalogue = AgentCatalogue.of(paths);
        var all = new ArrayList<DeviceStatus>();
        for (var node : ReservationKey.complete(config)) {
            var check = new StatusCheck(catalogue, node.name());
            var plugs = TestReport.plugsOf(node).stream()
                    .collect(Collectors.partitioningBy(plug -> wanted.test(node.name(), plug)));
            var answers = check.ask(new FenceMethod("", plugs.get(true)));
            // With one method for each hypervisor, all but one are right to say "off".
            boolean denied = isMember.test(node.name()) && StatusCheck.deniesRunning(answers)
                    && StatusCheck.together(check.ask(new FenceMethod("", plugs.get(false)))) != StatusCheck.State.ON;
            answers.forEach(answer -> all.add(
                    new DeviceStatus(node.name(), answer, denied && answer.state() == StatusCheck.State.OFF)));
        }
        return all;
    }

    boolean passed() {
        return answer.isKnown() && !wrongPlug;
    }

    boolean failed() {
        return !passed() && answer.state() != StatusCheck.State.UNASKED;
    }

    String result() {
        return passed() ? "passed" : failed() ? "failed" : "untested";
    }

    String detail() {
        return wrongPlug ? "it calls the node off, but the node runs" : !answer.isKnown() ? answer.why()
                : answer.state() == StatusCheck.State.ON ? "the node is on" : "the node is off";
    }

    /** Its part in the preview of a change. */
    Effect effect() {
        String line = "the test of " + answer.device().name() + " for " + node + " "
                + (passed() || failed() ? result() : "is not possible") + ": " + detail();
        return failed() ? Effect.NONE.risking(line) : Effect.NONE.noting("Note: " + line);
    }
}
