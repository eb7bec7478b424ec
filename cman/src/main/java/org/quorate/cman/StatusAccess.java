package org.quorate.cman;

import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.wire.internal.InternalRequest;
import org.quorate.wire.server.ReadOnlyServer;

/** The part of cmand's protocol that is open to all local users. */
final class StatusAccess implements ReadOnlyServer.Access<CmanRequest, CmanReply> {
    @Override
    public boolean allows(CmanRequest request) {
        return request instanceof CmanRequest.StatusQuery || request instanceof CmanRequest.NodesQuery;
    }

    @Override
    public boolean allowsInternal(InternalRequest request) {
        return request instanceof InternalRequest.ExclusionsQuery || request instanceof InternalRequest.WatchdogQuery
                || request instanceof InternalRequest.SilencesQuery;
    }

    @Override
    public CmanReply redact(CmanReply reply) {
        return reply;
    }
}
