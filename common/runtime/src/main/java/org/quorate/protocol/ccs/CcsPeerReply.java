package org.quorate.protocol.ccs;

import java.util.List;
import java.util.Objects;

/** A reply to another node's ccsd. */
public sealed interface CcsPeerReply permits CcsPeerReply.Held, CcsPeerReply.Staged, CcsPeerReply.State,
        CcsPeerReply.Keys, CcsPeerReply.OwnProbes, MemberReply {
    /**
     * What it has in force.
     *
     * @param quorate  whether its node is a member of a quorate cluster
     * @param version  config_version
     * @param document all bytes of cluster.conf
     * @param change   how it came to be in force there
     * @param epoch    in which a quorate cluster agreed on it, or on what it took the place of; 0 when not known
     * @param agreed   whether a quorate cluster agreed on this very configuration
     * @param ring     all bytes of the cluster.conf by which the members hear each other, where that is another one;
     *                 else empty
     */
    record Held(boolean quorate, int version, byte[] document, Change change, long epoch, boolean agreed, byte[] ring)
            implements CcsPeerReply {
        public Held {
            ring = ring == null ? new byte[0] : ring;
            change = Objects.requireNonNullElse(change, new Change(version, "", 0, 0, "", "", ""));
        }
    }

    /**
     * The new configuration is checked and on the disk, or could be.
     *
     * @param lacks what the configuration needs and the node does not have, such as an agent, a line each
     */
    record Staged(List<String> lacks) implements CcsPeerReply {
        public Staged {
            lacks = lacks == null ? List.of() : List.copyOf(lacks);
        }

        /** By a node that lacks nothing, or does not say what. */
        public Staged() {
            this(List.of());
        }
    }

    /** What its node has. */
    record State(NodeState state) implements CcsPeerReply {}

    /** The cluster keys that all daemons of its node use. */
    record Keys(KeyState state) implements CcsPeerReply {}

    /** One member's probes, and the state of its cluster.conf. */
    record OwnProbes(NodeState state, MemberProbes probes) implements CcsPeerReply {}
}
