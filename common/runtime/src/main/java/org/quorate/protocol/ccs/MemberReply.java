package org.quorate.protocol.ccs;

import java.util.List;
import java.util.Map;
import org.quorate.margin.Margins;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.RgReply;

/** A reply that ccsd gives to local programs and to other nodes alike. */
public sealed interface MemberReply extends CcsReply, CcsPeerReply {
    /** The margins of the last days. */
    record MarginsKept(Margins margins) implements MemberReply {}

    /**
     * The nodes' records of events, that of the answering node first.
     *
     * @param clockMillis that node's wall clock when it answered
     */
    record Events(long clockMillis, List<NodeEvents> nodes) implements MemberReply {
        public Events {
            nodes = List.copyOf(nodes);
        }
    }

    /** Why a member has not tested the fence devices, by its name. */
    record Untested(Map<String, String> why) implements MemberReply {}

    /** The tests of a draft. */
    record DraftTests(List<DraftTest> members) implements MemberReply {
        public DraftTests {
            members = List.copyOf(members);
        }
    }

    /** The resources of the services, parents first. */
    record Resources(List<ResourceFact> all) implements MemberReply {
        public Resources {
            all = List.copyOf(all);
        }
    }

    /** Whether the services of a change have settled, after a wait of a few seconds at most. */
    record ChangeState(RgReply.Ended ended) implements MemberReply {}
}
