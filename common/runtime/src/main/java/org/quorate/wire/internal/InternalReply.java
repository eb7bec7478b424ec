package org.quorate.wire.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.margin.Limit;
import org.quorate.margin.Margins;
import org.quorate.protocol.ccs.NodeState;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.MemberState;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.wire.pulse.SilentDaemon;

/** The reply to an {@link InternalRequest}. */
public sealed interface InternalReply {
    /** The probes of each member whose ccsd takes part. */
    record Probes(List<MemberProbes> members) implements InternalReply {
        public Probes {
            members = List.copyOf(members);
        }
    }

    /** One member's probes, and the state of its cluster.conf. */
    record OwnProbes(NodeState state, MemberProbes probes) implements InternalReply {}

    /** Why the configured watchdog cannot be used; empty if it can, or none is configured. */
    record Watchdog(String problem) implements InternalReply {}

    /** The daemon has received a report. */
    record Noted() implements InternalReply {}

    /** Whether the old cmand of a victim still answers. */
    record VictimRuns(boolean answers) implements InternalReply {}

    /** The daemons of all members that do not answer. */
    record Silences(List<SilentDaemon> all) implements InternalReply {
        public Silences {
            all = List.copyOf(all);
        }
    }

    /** What fenced knows of the devices, as in {@link MemberProbes}. */
    record FenceTests(long testedMillis, Map<String, String> untestable, List<PassedTest> passed,
            List<MissingUnfence> notUnfenced, List<HeadStart> headStarts) implements InternalReply {}

    /** Why a member has not tested the fence devices, by its name; fenced gives its own reason under the empty one. */
    record Untested(Map<String, String> why) implements InternalReply {}

    /** The tests of a draft. */
    record DraftTests(List<DraftTest> members) implements InternalReply {
        public DraftTests {
            members = List.copyOf(members);
        }
    }

    /** Whether the services of a change have settled, after a wait of a few seconds at most. */
    record ChangeState(RgReply.Ended ended) implements InternalReply {}

    /** The value of an attribute; empty if it is not set. */
    record Value(String text) implements InternalReply {}

    /** The margins of the last days. */
    record MarginsKept(Margins margins) implements InternalReply {}

    /** The limits by this version of cluster.conf, in the order of the question. */
    record Limits(int version, List<Limit> all) implements InternalReply {}

    /**
     * The nodes' records of events, that of the answering node first.
     *
     * @param clockMillis that node's wall clock when it answered
     */
    record Events(long clockMillis, List<NodeEvents> nodes) implements InternalReply {
        public Events {
            nodes = List.copyOf(nodes);
        }
    }

    /** The resources of the services, parents first. */
    record Resources(List<ResourceFact> all) implements InternalReply {
        public Resources {
            all = List.copyOf(all);
        }
    }

    /** What rgmanager knows. It waits for managers that are about to agree, and knows nothing without quorum. */
    record Facts(ServiceFacts facts) implements InternalReply {}

    /** The nodes that an override has left out, and those that one would leave out now; at most one of each stage. */
    record Exclusions(List<Exclusion> all) implements InternalReply {
        /** No override is a risk, or cmand is too old to tell. */
        public static final Exclusions NONE = new Exclusions(List.of());

        public Exclusions {
            all = List.copyOf(all);
        }

        /** The exclusion of this stage, if there is one. */
        public Optional<Exclusion> of(Exclusion.Stage stage) {
            return all.stream().filter(one -> one.stage() == stage).findFirst();
        }

        /** Whether cmand need be asked at all: only a node that is absent can be left out. */
        public static boolean arePossible(List<CmanReply.Node> nodes) {
            return nodes.stream().anyMatch(node -> node.id() > 0 && node.is(MemberState.DEAD));
        }
    }
}
