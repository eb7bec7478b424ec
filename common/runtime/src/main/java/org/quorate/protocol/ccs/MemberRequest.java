package org.quorate.protocol.ccs;

import java.util.List;
import java.util.Map;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.wire.Asks;

/** A request that the local ccsd answers for all members, and that of another node for its own. */
public sealed interface MemberRequest extends CcsRequest, CcsPeerRequest {
    /** Has the fence devices tested now, by one member after the other. */
    record TestFencing() implements MemberRequest, Asks<MemberReply.Untested> {}

    /**
     * Has a cluster.conf tested that is not in force.
     *
     * @param owners the node of each service that runs whole
     */
    record TestDraft(byte[] document, Map<String, String> owners) implements MemberRequest,
            Asks<MemberReply.DraftTests> {}

    /**
     * Asks for the margins.
     *
     * @param brief whether each has only the days of {@code Margin.brief}
     */
    record MarginsQuery(int mostOfKind, boolean brief) implements MemberRequest, Asks<MemberReply.MarginsKept> {}

    /** Asks for the states of the resources. */
    record ResourcesQuery() implements MemberRequest, Asks<MemberReply.Resources> {}

    /**
     * Asks for the files of a service that can be copied.
     *
     * @param offered samples of the sender's files. A node that could not take them answers with the reason
     */
    record FilesQuery(String service, List<ServiceFile> offered) implements MemberRequest,
            Asks<MemberReply.FileLists> {}

    /** Asks the rgmanager of the named node whether a change has settled. */
    record ChangeQuery(String node, Touched touched, long ageMillis) implements MemberRequest,
            Asks<MemberReply.ChangeState> {}
}
