package org.quorate.prediction;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.votes.PredictionVotes;

/**
 * The effect of a {@link Plan}.
 *
 * @param votes    the members' count by the votes of the draft; at most one, and none without a draft or quorum
 * @param services in the order of the running configuration, then those that are new
 * @param remarks  lines for people
 * @param unknown  why nothing is known of the services; else empty
 * @param pauses   those that begin or end
 * @param fails    whether one of the orders would fail; a remark says why
 * @param postponed the changes of the draft that wait for the end of a pause
 * @param risks    the sentences of its {@link #hazards}
 * @param losses   those of the databases that get another primary
 * @param riskKinds the kind of each risk; apart from the sentences, since nodes of release 0.6.0 read and send those
 */
public record Preview(List<PredictionVotes> votes, List<ServiceChange> services, List<String> remarks,
        String unknown, List<Supervision> pauses, boolean fails, List<Postponed> postponed, List<String> risks,
        List<SwitchoverLoss> losses, List<Hazard.Kind> riskKinds) {
    /** A node of release 0.6.0 sends no kinds. */
    public Preview {
        riskKinds = riskKinds == null ? List.of() : riskKinds;
        losses = losses == null ? List.of() : losses;
    }

    /** A finding that stands against a plan, with its sentence. */
    public record Hazard(Kind kind, String text) {
        /** The kinds of finding. */
        public enum Kind {
            /** A new resource is active where the cluster would not have started it, or its probe has failed. */
            STRAY_COPY,
            /** The agent of an instance has found that a switchover would break something. */
            UNREADY_INSTANCE,
            /** A paused service would run on without one that it needs. */
            PAUSED_DEPENDENT,
            /** The predictor is of release 0.6.0, and has not said which. */
            UNNAMED
        }
    }

    /**
     * A service that goes on by its old definition.
     *
     * @param pausedNode the node whose pause is the reason; empty if only the service was paused
     * @param abandoned  its running resources that the draft removes without a replacement
     */
    public record Postponed(ServiceName service, String pausedNode, List<String> abandoned) {
        /** A sentence for people. */
        public String line() {
            return service + " keeps its old definition: the change waits for 'quorate "
                    + (pausedNode.isEmpty() ? "service resume " + service : "resume " + pausedNode) + "'.";
        }
    }

    /** A preview with these hazards. */
    public Preview(List<PredictionVotes> votes, List<ServiceChange> services, List<String> remarks, String unknown,
            List<Supervision> pauses, boolean fails, List<Postponed> postponed, List<Hazard> hazards,
            List<SwitchoverLoss> losses) {
        this(votes, services, remarks, unknown, pauses, fails, postponed, hazards.stream().map(Hazard::text).toList(),
                losses, hazards.stream().map(Hazard::kind).toList());
    }

    /** A preview in which no pause begins or ends, and no order fails. */
    public Preview(List<PredictionVotes> votes, List<ServiceChange> services, List<String> remarks, String unknown) {
        this(votes, services, remarks, unknown, List.of(), false, List.of(), List.of(), List.of());
    }

    /** The preview of a plan that could not be predicted. */
    public static Preview unknown(String why) {
        return new Preview(List.of(), List.of(), List.of(), why);
    }

    /** The findings of probes and agents that stand against the plan. */
    public List<Hazard> hazards() {
        return IntStream.range(0, risks.size()).mapToObj(at ->
                new Hazard(at < riskKinds.size() ? riskKinds.get(at) : Hazard.Kind.UNNAMED, risks.get(at))).toList();
    }

    /** The remarks, and a line for each change that waits. */
    public List<String> notes() {
        return Stream.concat(remarks.stream(), postponed.stream().map(Postponed::line)).distinct().toList();
    }

    /** Whether a service runs now and not afterwards, although cluster.conf keeps it. */
    public static boolean strands(ServiceChange change) {
        return change.interrupts() && change.kind() == ServiceChange.Kind.STOPPED;
    }
}
