package org.quorate.rgmanager;

import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.redaction.Withheld;
import org.quorate.wire.server.ReadOnlyServer;

/** The part of rgmanager's protocol that is open to all local users. */
final class StatusAccess implements ReadOnlyServer.Access<RgRequest, RgReply> {
    @Override
    public boolean allows(RgRequest request) {
        return request instanceof RgRequest.ServicesQuery || request instanceof RgRequest.ManagersQuery
                || request instanceof RgRequest.LockQuery || request instanceof RgRequest.InstancesQuery
                || request instanceof RgRequest.SnapshotQuery || request instanceof RgRequest.FactsQuery
                || request instanceof RgRequest.ExplainQuery(var service) && service != null;
    }

    /** The handler withholds the agents' words from the facts itself. */
    @Override
    public RgReply redact(RgReply reply) {
        if (reply instanceof RgReply.Instances(var all)) {
            return new RgReply.Instances(all.stream().map(Withheld::from).toList());
        }
        return reply instanceof RgReply.Explained(var why) ? new RgReply.Explained(Withheld.from(why)) : reply;
    }
}
