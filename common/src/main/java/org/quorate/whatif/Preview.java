package org.quorate.whatif;

import java.util.List;
import org.quorate.api.rgmanager.ServiceChange;

/**
 * The effect of a {@link Plan}.
 *
 * @param votes    the members' count by the votes of the draft; at most one, and none without a draft or quorum
 * @param services in the order of the running configuration, then those that are new
 * @param remarks  lines for people
 * @param unknown  why nothing is known of the services; else empty
 * @param pauses   those that begin or end
 * @param fails    whether one of the orders would fail; a remark says why
 */
public record Preview(List<Prediction.Votes> votes, List<ServiceChange> services, List<String> remarks,
        String unknown, List<Supervision> pauses, boolean fails) {
    /** A preview in which no pause begins or ends, and no order fails. */
    public Preview(List<Prediction.Votes> votes, List<ServiceChange> services, List<String> remarks, String unknown) {
        this(votes, services, remarks, unknown, List.of(), false);
    }

    /** The preview of a plan that could not be rehearsed. */
    public static Preview unknown(String why) {
        return new Preview(List.of(), List.of(), List.of(), why);
    }

    /** Whether a service runs now and not afterwards, although cluster.conf keeps it. */
    public static boolean strands(ServiceChange change) {
        return change.interrupts() && change.kind() == ServiceChange.Kind.STOPPED;
    }
}
