package org.quorate.protocol.fence;

import java.util.List;
import org.quorate.margin.Timed;
import org.quorate.wire.Asks;

/** A request to fenced. All wants root, but {@link DomainQuery}. */
public sealed interface FenceRequest {
    /** Enter the fence domain ({@code fence_tool join}); answered at once, {@link DomainQuery} tells when it is so. */
    record Join() implements FenceRequest, Asks<FenceReply.Done> {}

    /** Leave the fence domain ({@code fence_tool leave}); refused with {@code EBUSY} while something depends on it. */
    record Leave() implements FenceRequest, Asks<FenceReply.Done> {}

    /** Asks for {@link FenceReply.Domain}; refused with {@code ENOENT} while this node is not in the domain. */
    record DomainQuery() implements FenceRequest, Asks<FenceReply.Domain> {}

    /**
     * A person vouches that a victim is off ({@code fence_ack_manual}). Refused with {@code not-victim} for a node
     * that need not be fenced, which may change.
     *
     * @param node its name in cluster.conf
     * @param by   who says so, for the log
     */
    record Acknowledge(String node, String by) implements FenceRequest, Asks<FenceReply.Done> {}

    /**
     * The client wants to cut a node off itself ({@code fence_node}). Answered with {@link FenceReply.Granted} once
     * nobody else operates on the node, or {@link FenceReply.AlreadyFenced} when somebody else was faster. The
     * client says {@link EndOperation} when it is done; the connection's end counts as one without success.
     */
    record BeginOperation(String node) implements FenceRequest, Asks<FenceReply.Turn> {}

    /** The client is done with the operation that it began on this connection. */
    record EndOperation(boolean success) implements FenceRequest, Asks<FenceReply.Done> {}

    /**
     * rgmanager says how many services run on this node; told, not asked. Of two nodes that lost each other the one
     * with more services fences first.
     *
     * @param count 0 or more
     */
    record ServicesRunning(int count) implements FenceRequest {}

    /** Asks for the last decisions and their reasons ({@code fence_tool dump}). */
    record Dump() implements FenceRequest, Asks<FenceReply.Decisions> {}

    /** Asks for {@link FenceReply.Failures}. */
    record FailuresQuery() implements FenceRequest, Asks<FenceReply.Failures> {}

    /** Asks what is known of the devices. */
    record FenceTestsQuery() implements FenceRequest, Asks<FenceReply.FenceTests> {}

    /** Tells the results of another program's test. */
    record FencingTested(List<DeviceAnswer> answers) implements FenceRequest, Asks<FenceReply.FenceTests> {
        public FencingTested {
            answers = List.copyOf(answers);
        }
    }

    /** Tells how long another program took to switch a node off. */
    record FencingTimed(MethodTime time) implements FenceRequest, Asks<FenceReply.FenceTests> {}

    /** Asks, after a method's success, whether the victim still runs. */
    record VictimQuery(String node) implements FenceRequest, Asks<FenceReply.VictimRuns> {}

    /** From now on it does not count that a victim's cmand still answers. */
    record IgnoreAnswers(String node) implements FenceRequest, Asks<FenceReply.VictimRuns> {}

    /** Has the devices tested from this node now, and is answered after that. */
    record TestFencing() implements FenceRequest, Asks<FenceReply.Untested> {}

    /** Asks for the limits that these calls would get now. */
    record LimitsQuery(List<Timed> calls) implements FenceRequest, Asks<FenceReply.Limits> {}
}
