package org.quorate.fenced;

import org.quorate.api.fence.FenceReply;
import org.quorate.api.fence.FenceRequest;
import org.quorate.health.Withheld;
import org.quorate.wire.server.ReadOnlyServer;

/** The part of fenced's protocol that is open to all local users. */
final class StatusAccess implements ReadOnlyServer.Access<FenceRequest, FenceReply> {
    @Override
    public boolean allows(FenceRequest request) {
        return request instanceof FenceRequest.FailuresQuery;
    }

    @Override
    public FenceReply redact(FenceReply reply) {
        return reply instanceof FenceReply.Failures failures ? Withheld.from(failures) : reply;
    }
}
