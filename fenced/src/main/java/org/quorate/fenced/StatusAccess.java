package org.quorate.fenced;

import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.redaction.Withheld;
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
