package org.quorate.ccsd;

import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.wire.server.ReadOnlyServer;

/** The part of ccsd's protocol that is open to all local users. */
final class StatusAccess implements ReadOnlyServer.Access<CcsRequest, CcsReply> {
    @Override
    public boolean allows(CcsRequest request) {
        return request instanceof CcsRequest.OutlineQuery || request instanceof CcsRequest.ProbesQuery
                || request instanceof CcsRequest.EventsQuery || request instanceof MemberRequest.MarginsQuery
                || request instanceof MemberRequest.ResourcesQuery;
    }

    /** The handler withholds the agents' words itself. */
    @Override
    public CcsReply redact(CcsReply reply) {
        return reply;
    }
}
