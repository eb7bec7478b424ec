package org.quorate.cman;

import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.wire.server.ReadOnlyServer;

/** The part of cmand's protocol that is open to all local users. */
final class StatusAccess implements ReadOnlyServer.Access<CmanRequest, CmanReply> {
    @Override
    public boolean allows(CmanRequest request) {
        return request instanceof CmanRequest.StatusQuery || request instanceof CmanRequest.NodesQuery
                || request instanceof CmanRequest.ExclusionsQuery || request instanceof CmanRequest.WatchdogQuery
                || request instanceof CmanRequest.SilencesQuery;
    }

    @Override
    public CmanReply redact(CmanReply reply) {
        return reply;
    }
}
