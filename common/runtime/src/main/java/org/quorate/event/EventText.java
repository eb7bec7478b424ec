package org.quorate.event;

import java.util.Locale;
import org.quorate.cause.FailedStart;
import org.quorate.event.ClusterEvent.FenceTried;
import org.quorate.event.ClusterEvent.NodeFenced;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.Power;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.ClusterEvent.WalkChanged;

/** Events as lines for people. The wording is no interface. A line may quote an agent, control characters included. */
public final class EventText {
    private EventText() {}

    /** One line, without the time and the node that has recorded the event. */
    public static String of(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.DaemonStarted(var daemon, var release, _) -> daemon + " " + release + " started";
            case ClusterEvent.GaveUp(var daemon, _, var why) -> daemon + " gave up this node" + after(": ", why);
            case ClusterEvent.NodeJoined(var node, _) -> node + " joined";
            case ClusterEvent.NodeLeft(var node, _) -> node + " left";
            case ClusterEvent.NodeLost(var node, _, _) -> node + " was lost";
            case NodeSuspected sign -> sign(sign);
            case ClusterEvent.HostProbed(var node, var answer, _) -> switch (answer) {
                case NONE -> node + " is silent, and its kernel does not answer";
                case REFUSED -> node + " is silent, and refuses connections";
                case KERNEL_ONLY -> node + " is silent; its kernel answers, but its programs do not";
                case CCSD -> node + " is silent, but its ccsd answers";
            };
            case ClusterEvent.Noticed noticed -> TraceText.of(noticed) + after(": ", noticed.detail());
            case ClusterEvent.QuorumChanged(var quorate, var votes, var quorum, var members, _) ->
                    (quorate ? "quorate" : "not quorate") + " with " + votes + (votes == 1 ? " vote, " : " votes, ")
                            + quorum + " needed; " + (members.size() > 5 ? members.size() + " members"
                            : "members: " + String.join(", ", members));
            case ClusterEvent.PowerAsked(var node, var power, _) -> "the fence device of " + node
                    + (power == Power.UNKNOWN ? " gave no answer" : " said that it is " + EventKinds.nameOf(power));
            case FenceTried tried -> attempt(tried);
            case NodeFenced fenced -> fencing(fenced);
            case ServiceChanged change -> step(change) + after(": ", change.step() != ServiceChanged.Step.START_FAILED
                    ? change.why() : FailedStart.errorIn(change.why(), change.node()).orElse(change.why()));
            case ClusterEvent.CheckTimedOut(var name, long millis) ->
                    "a check of " + service(name) + " has not passed within " + time(millis);
            case ClusterEvent.ConfigChanged(var version, var node, var by, var how, _) ->
                    "cluster.conf version " + version + " is active" + after(": ", how) + after(", by ", by)
                            + after(" on ", node);
            case Ordered order -> "order to " + order(order) + after(", by ", order.by())
                    + after(" through ", order.program());
            case ClusterEvent.CommandGiven(var command, var by) -> "command '" + command + "'" + after(", by ", by);
            case WalkChanged change -> stage(change);
        };
    }

    /** The name of a service as {@code quorate} shows it. */
    public static String service(String name) {
        return name.replaceFirst("^service:(?!-)", "");
    }

    /** A length of time, such as {@code 4.2 s} or {@code 3 h}. */
    public static String time(long millis) {
        long minutes = millis / 60_000;
        return minutes < 2 ? String.format(Locale.ROOT, "%.1f s", millis / 1000.0)
                : minutes < 120 ? minutes + " min" : minutes < 2880 ? minutes / 60 + " h" : minutes / 1440 + " days";
    }

    private static String sign(NodeSuspected sign) {
        String silent = sign.silentMillis() > 0 ? " for " + time(sign.silentMillis()) : "";
        return switch (sign.sign()) {
            case SILENT -> sign.node() + " has been silent" + silent;
            case PROCESS_GONE -> "the cmand of " + sign.node() + " is gone, and its kernel still answers";
            case POWER_OFF -> sign.node() + " has been silent" + silent + ", and is off";
            case COMPLAINT -> sign.node() + " is to be removed";
            case KILLED -> sign.node() + " was told to end its cmand";
            case STOP_FAILED -> sign.node() + " could not stop a service, and is to be fenced";
            case EVICTED -> sign.node() + " has stopped writing to the quorum disk, and is evicted";
        } + after(": ", sign.detail());
    }

    private static String attempt(FenceTried tried) {
        String method = "method " + tried.level()
                + (tried.devices().isEmpty() ? "" : " (" + String.join(", ", tried.devices()) + ")");
        if (tried.stopped()) {
            return method + " was stopped after " + time(tried.tookMillis()) + ", and may have switched " + tried.node()
                    + " by then";
        }
        return method + (tried.success() ? " fenced " : " failed to fence ") + tried.node() + " in "
                + time(tried.tookMillis()) + (tried.before() == Power.UNKNOWN ? ""
                        : "; it was " + EventKinds.nameOf(tried.before()) + " before")
                + after(": ", tried.error());
    }

    private static String fencing(NodeFenced fenced) {
        return fenced.node() + switch (fenced.how()) {
            case NodeFenced.REJOINED -> " needs no fencing any more";
            case "override" -> " counts as fenced, by an administrator's word" + after(" on ", fenced.by());
            case "external" -> " is fenced, by a command" + after(" on ", fenced.by());
            case "agent" -> " is fenced" + after(", by ", fenced.by());
            default -> " is fenced (" + fenced.how() + ")";
        };
    }

    private static String step(ServiceChanged change) {
        String on = after(" on ", change.node());
        return (change.instance() ? "the instance of " : "") + service(change.service()) + switch (change.step()) {
            case STARTING -> " is starting" + on;
            case STARTED -> " runs" + on;
            case STOPPING -> " is stopping" + on;
            case STOPPED -> " has stopped" + (change.instance() ? on : "");
            case DISABLED -> " stays stopped" + (change.instance() ? on : "");
            case FAILED -> " failed" + on;
            case START_FAILED -> " failed to start" + on;
            case STOP_FAILED -> " failed to stop" + on;
            case PART_FAILED -> " failed in part" + on;
            case LOST -> " was lost with " + change.node();
            case FROZEN -> " is paused";
            case THAWED -> " is resumed";
        };
    }

    /** What an order asks for, such as {@code move web to node2}. */
    public static String order(Ordered order) {
        String subject = service(order.subject());
        String target = order.target();
        String nodes = subject.isEmpty() ? "all nodes" : subject;
        return switch (order.verb()) {
            case ENABLE -> "start " + subject + after(" on ", target);
            case DISABLE -> "stop " + subject;
            case STOP -> "stop " + subject + " for the time being";
            case RESTART -> "restart " + (target.isEmpty() ? "" : target + " of ") + subject;
            case RELOCATE -> "move " + subject + after(" to ", target);
            case MIGRATE -> "migrate " + subject + after(" to ", target);
            case FREEZE -> "pause " + subject;
            case THAW -> "resume " + subject;
            case CONVALESCE -> "repair " + subject + after(" on ", target);
            case BAN -> "keep " + subject + " off " + target;
            case LIFT_BAN -> "lift the ban of " + subject + after(" from ", target);
            case RESET_FAILURES -> "forget the failures of " + subject;
            case OVERRULE -> "overrule the probes of " + subject + after(" on ", target);
            case MANAGE -> "resume the checks of " + target + " in " + subject;
            case UNMANAGE -> "end the checks of " + target + " in " + subject;
            case APPLY_UPDATE -> "apply the missed updates to " + nodes;
            case LOCK -> "lock all starts";
            case UNLOCK -> "unlock all starts";
            case HANDS_OFF -> "pause the services of " + nodes;
            case HANDS_ON -> "resume the services of " + nodes;
            case SHUT_DOWN -> "end the rgmanager of " + subject;
            case LEAVE -> "take " + subject + " out of the cluster";
            case KILL -> "end the cmand of " + subject;
            case FENCE -> "fence " + subject;
            case CONFIRM_OFF -> "count " + subject + " as off";
            case SET_EXPECTED_VOTES -> "set the expected votes to " + target;
            case SET_VOTES -> "set the votes of " + subject + " to " + target;
        };
    }

    private static String stage(WalkChanged change) {
        return switch (change.stage()) {
            case BEGAN -> "a " + change.walk() + " began" + after(", by ", change.by());
            case STEP -> change.walk() + after(" of ", change.node());
            case FINISHED -> "the " + change.walk() + (change.aborted() ? " was aborted" : " finished");
            case FAILED -> "the " + change.walk() + " failed" + after(" at ", change.node());
        } + after(": ", change.text());
    }

    /** A value behind its introduction; nothing if the value is empty. */
    private static String after(String introduction, String value) {
        return value.isEmpty() ? "" : introduction + value;
    }
}
