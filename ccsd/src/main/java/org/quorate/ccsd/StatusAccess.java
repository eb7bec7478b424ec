package org.quorate.ccsd;

import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.redaction.Withheld;
import org.quorate.wire.internal.InternalRequest;
import org.quorate.wire.server.ReadOnlyServer;

/** The part of ccsd's protocol that is open to all local users. */
final class StatusAccess implements ReadOnlyServer.Access<CcsRequest, CcsReply> {
    @Override
    public boolean allows(CcsRequest request) {
        return request instanceof CcsRequest.OutlineQuery || request instanceof CcsRequest.ReadinessQuery;
    }

    /** Its handler withholds the agents' words itself. */
    @Override
    public boolean allowsInternal(InternalRequest request) {
        return request instanceof InternalRequest.EventsQuery
                || request instanceof InternalRequest.MarginsQuery
                || request instanceof InternalRequest.ProbesQuery || request instanceof InternalRequest.ResourcesQuery;
    }

    @Override
    public CcsReply redact(CcsReply reply) {
        return reply instanceof CcsReply.Readiness(var nodes)
                ? new CcsReply.Readiness(nodes.stream().map(Withheld::from).toList()) : reply;
    }
}
