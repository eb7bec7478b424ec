package org.quorate.protocol.fence;

import java.util.List;
import java.util.Map;
import org.quorate.margin.Limit;
import org.quorate.margin.LimitsInForce;

/** A reply from fenced. */
public sealed interface FenceReply {
    /** It is done, or accepted. */
    record Done() implements FenceReply {}

    /** The end of the wait for a node. */
    sealed interface Turn extends FenceReply {}

    /** The client has the node for itself now. */
    record Granted() implements Turn {}

    /**
     * The node has been cut off while the client waited for it.
     *
     * @param how as in {@link Node}
     */
    record AlreadyFenced(String how) implements Turn {}

    /**
     * What {@code fence_tool ls -n} shows.
     *
     * @param members   of the domain, ascending
     * @param victims   how many nodes wait to be fenced
     * @param victimNow node id being fenced, 0 for none
     * @param master    node id of the member that fences
     * @param waitState {@code none}, {@code quorum}, {@code messages} or {@code fencing}
     * @param nodes     all nodes of the cluster, ascending
     */
    record Domain(List<Integer> members, int victims, int victimNow, int master, String waitState, List<Node> nodes)
            implements FenceReply {
        public Domain {
            members = members == null ? List.of() : List.copyOf(members);
            nodes = nodes == null ? List.of() : List.copyOf(nodes);
        }
    }

    /** What was decided lately, the oldest first; each line begins with the second since 1970 and a blank. */
    record Decisions(List<String> lines) implements FenceReply {
        public Decisions {
            lines = lines == null ? List.of() : List.copyOf(lines);
        }
    }

    /**
     * What does not work from this node.
     *
     * @param checks   the devices that failed their latest routine check
     * @param attempts the victims that this node is to fence and has not fenced yet
     * @param faults   the fence settings that would hit the wrong node, or lack a required parameter
     */
    record Failures(List<FailedCheck> checks, List<Attempt> attempts, List<String> faults) implements FenceReply {
        /** Nothing has failed. */
        public static final Failures NONE = new Failures(List.of(), List.of());

        public Failures {
            checks = checks == null ? List.of() : List.copyOf(checks);
            attempts = attempts == null ? List.of() : List.copyOf(attempts);
            faults = faults == null ? List.of() : List.copyOf(faults);
        }

        /** With settings that are right. */
        public Failures(List<FailedCheck> checks, List<Attempt> attempts) {
            this(checks, attempts, List.of());
        }
    }

    /**
     * A device that could not fence a node.
     *
     * @param calledOff   whether it answered, but called a running member off that no other device calls on
     * @param why         the agent's error, without passwords
     * @param sinceMillis wall-clock time of the first check in a row that failed
     */
    record FailedCheck(String node, String device, boolean calledOff, String why, long sinceMillis) {}

    /**
     * How far the fencing of a victim has come.
     *
     * @param step    what fenced does or waits for now
     * @param failure the last method that failed, with the agent's error; empty if none has
     */
    record Attempt(String node, String step, String failure) {}

    /**
     * A node as the fence domain sees it.
     *
     * @param id         its number
     * @param member     whether it is in the domain
     * @param victim     whether it waits to be fenced
     * @param lastMaster who fenced it last, 0 for nobody
     * @param how        {@code none}, {@code agent}, {@code member}, {@code override} or {@code external}
     * @param atMillis   wall-clock time of that, 0 for never
     */
    record Node(int id, boolean member, boolean victim, int lastMaster, String how, long atMillis) {}

    /** What is known of the devices. */
    record FenceTests(long testedMillis, Map<String, String> untestable, List<PassedTest> passed,
            List<MissingUnfence> notUnfenced, List<HeadStart> headStarts) implements FenceReply {}

    /** Whether the old cmand of a victim still answers. */
    record VictimRuns(boolean answers) implements FenceReply {}

    /** Why the devices were not tested, under the empty key; no entry if they were. */
    record Untested(Map<String, String> why) implements FenceReply {}

    /** The limits of the methods. */
    record Limits(int version, List<Limit> all) implements FenceReply, LimitsInForce {}
}
