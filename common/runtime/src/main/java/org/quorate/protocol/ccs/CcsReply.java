package org.quorate.protocol.ccs;

import java.util.List;
import java.util.Map;

/** A reply from ccsd. */
public sealed interface CcsReply permits CcsReply.Reloaded, CcsReply.Status, CcsReply.DryRunEnded, CcsReply.Nodes,
        CcsReply.History, CcsReply.KeyChanged, CcsReply.Probes, CcsReply.Lacks, MemberReply {
    /** What is in force after a reload, or the update that it has made. */
    sealed interface Reloaded extends CcsReply {}

    /**
     * The configuration in force.
     *
     * @param version  config_version
     * @param document all bytes of cluster.conf
     */
    record Document(int version, byte[] document) implements Reloaded {}

    /**
     * An update is in force on all members.
     *
     * @param from  the version before
     * @param to    the version now
     * @param nodes names of the members that have it
     * @param troubles what members say that could not write it to their disks, a line each
     * @param lacks what it needs and members do not have, such as an agent, a line each with the member's name
     */
    record Updated(int from, int to, List<String> nodes, List<String> troubles, List<String> lacks)
            implements Reloaded {
        public Updated {
            nodes = nodes == null ? List.of() : List.copyOf(nodes);
            troubles = troubles == null ? List.of() : List.copyOf(troubles);
            lacks = lacks == null ? List.of() : List.copyOf(lacks);
        }

        /** An update for which every member has what it needs. */
        public Updated(int from, int to, List<String> nodes, List<String> troubles) {
            this(from, to, nodes, troubles, List.of());
        }

        /** An update without trouble. */
        public Updated(int from, int to, List<String> nodes) {
            this(from, to, nodes, List.of());
        }
    }

    /**
     * What ccsd knows of the configuration's versions.
     *
     * @param cluster name of the cluster
     * @param active  the version in force here
     * @param onDisk  the version in the file, which somebody may be editing; -1 when it cannot be read
     * @param members what each member has in force
     */
    record Status(String cluster, int active, int onDisk, List<MemberVersion> members) implements CcsReply {}

    /**
     * A member's version.
     *
     * @param node    its name
     * @param version what it has in force; -1 as long as it has not said
     */
    record MemberVersion(String node, int version) {}

    /**
     * What would become of an update.
     *
     * @param from     the version in force
     * @param to       the version that was given
     * @param verdicts of each member
     */
    record DryRunEnded(int from, int to, List<Verdict> verdicts) implements CcsReply {
        public DryRunEnded {
            verdicts = verdicts == null ? List.of() : List.copyOf(verdicts);
        }
    }

    /**
     * Whether a member would take a configuration.
     *
     * @param node    its name
     * @param refusal why not; empty when it would
     * @param lacks   what the configuration needs and the member does not have, such as an agent, a line each
     */
    record Verdict(String node, String refusal, List<String> lacks) {
        public Verdict {
            lacks = lacks == null ? List.of() : List.copyOf(lacks);
        }

        /** Of a member that lacks nothing, or does not say what. */
        public Verdict(String node, String refusal) {
            this(node, refusal, List.of());
        }
    }

    /** What each node of the configuration has, in document order. */
    record Nodes(List<NodeState> nodes) implements CcsReply {
        public Nodes {
            nodes = nodes == null ? List.of() : List.copyOf(nodes);
        }
    }

    /** What was in force on this node, the oldest first. */
    record History(List<Change> changes) implements CcsReply {
        public History {
            changes = changes == null ? List.of() : List.copyOf(changes);
        }
    }

    /**
     * All members use a new cluster key, and no other.
     *
     * @param key     its id
     * @param resumed whether the change had been begun by an earlier request
     * @param members the names of the nodes that have it
     * @param absent  the names of the other configured nodes
     */
    record KeyChanged(String key, boolean resumed, List<String> members, List<String> absent) implements CcsReply {
        public KeyChanged {
            members = members == null ? List.of() : List.copyOf(members);
            absent = absent == null ? List.of() : List.copyOf(absent);
        }
    }

    /** The probes of each member whose ccsd takes part. */
    record Probes(List<MemberProbes> members) implements CcsReply {
        public Probes {
            members = List.copyOf(members);
        }
    }

    /** Why this node is not ready, for each service for which it is not. */
    record Lacks(Map<String, String> why) implements CcsReply {}
}
