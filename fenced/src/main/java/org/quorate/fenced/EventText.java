package org.quorate.fenced;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.fence.MethodTime;

/** Describes the fence domain's events for {@code fence_tool dump} and the debug log. */
final class EventText {
    private EventText() {}

    static String of(FenceEvent event) {
        return switch (event) {
            case FenceEvent.EpochInstalled(var epoch) -> "epoch " + epoch.number()
                    + (epoch.quorate() ? ", quorate" : ", inquorate") + takeover(epoch.takeover())
                    + "; victims: " + list(epoch.victims().stream().map(Victim::name).toList())
                    + "; members: " + list(epoch.names());
            case FenceEvent.PolicyRead(var policy) -> "configuration read: " + policy.nodes().size()
                    + " nodes, post_join_delay " + policy.postJoinDelay().toSeconds()
                    + ", post_fail_delay " + policy.postFailDelay().toSeconds();
            case FenceEvent.Heard(var epoch, var from, var message) ->
                "message from node " + from.number() + " in epoch " + epoch + ": " + message.line();
            case FenceEvent.TimePassed() -> "timer expired";
            case FenceEvent.MethodEnded(var attempt, var success, var result) ->
                "attempt " + attempt + " " + outcome(success) + ": " + result;
            case FenceEvent.MethodDisproved(var victim, _) -> victim + " has outlived the success of a fence method";
            case FenceEvent.Settled settled -> "failures of " + settled.name() + " up to epoch " + settled.through()
                    + " settled by node " + settled.by().number() + " (" + settled.how() + ")";
            case FenceEvent.Acknowledged ack -> request(ack.ask(), ack.by() + " confirms " + ack.node() + " is off");
            case FenceEvent.AskerGone(var ask) -> request(ask, "the client disconnected");
            case FenceEvent.FellSilent(var node) -> node + " stopped sending heartbeats";
            case FenceEvent.PowerTold(var attempt, var power) ->
                "attempt " + attempt + ": power is " + power.name().toLowerCase(Locale.ROOT);
            case FenceEvent.DevicesChecked(var orders) -> "devices checked; estimated times until the order: "
                    + list(orders.stream().map(EventText::time).toList());
            case FenceEvent.MethodTimed(var time) -> "time until the node was off: " + time(time);
            case FenceEvent.MethodChecked(var node, _, var power) ->
                "first fence method of " + node + " checked: power is " + power.name().toLowerCase(Locale.ROOT);
            case FenceEvent.Recalled(var count, var confirmed, var times, var unheard) ->
                "earlier fencings of a peer that this node had not met: " + count
                        + "; first fence methods that said on: " + list(List.copyOf(confirmed.keySet()))
                        + "; timed fencings: " + list(times.stream().map(EventText::time).toList())
                        + "; may have been running before their fencing: " + list(unheard);
            case FenceEvent.OperationAsked(var ask, var node) -> request(ask, "fence_node " + node);
            case FenceEvent.OperationOver(var ask, var success) -> request(ask, "fence_node " + outcome(success));
            case FenceEvent.JoinAsked(var ask) -> request(ask, "join the fence domain");
            case FenceEvent.LeaveAsked(var ask) -> request(ask, "leave the fence domain");
            case FenceEvent.DomainAsked(var ask) -> request(ask, "show the fence domain");
            case FenceEvent.ServicesCounted(var count) -> "services on this node: " + count;
            case FenceEvent.ShutdownAsked _ -> "cmand asks whether this node may leave the cluster";
        };
    }

    private static String time(MethodTime time) {
        return time.node() + " " + time.millis() + " ms";
    }

    private static String takeover(Takeover takeover) {
        return !takeover.underWay() ? ""
                : "; takeover: " + takeover.kind().name().toLowerCase(Locale.ROOT) + ", off: " + list(takeover.off());
    }

    private static String request(long number, String text) {
        return "request " + number + ": " + text;
    }

    private static String outcome(boolean success) {
        return success ? "succeeded" : "failed";
    }

    private static String list(List<?> items) {
        return items.isEmpty() ? "none" : items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
