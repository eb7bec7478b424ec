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

    /** The files of a service on the members that may run it. The answer to a copy has none. */
    record FileLists(List<FileList> members) implements MemberReply {
        public FileLists {
            members = List.copyOf(members);
        }
    }

    /**
     * The files of a service on one member, each folder before its content.
     *
     * @param problem why they are not known; else empty
     * @param links   words for each path of the service that a symbolic link leads elsewhere
     */
    record FileList(String node, String problem, List<ServiceFile> files, List<String> links) {
        public FileList {
            files = List.copyOf(files);
            links = List.copyOf(links);
        }

        /** The files of a member are not known, or cannot be replaced. */
        public static FileList leftOut(String node, String problem) {
            return new FileList(node, problem, List.of(), List.of());
        }
    }
}
