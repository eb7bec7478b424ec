package org.quorate.fenced;

import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.wire.Messages;

/** The numbers of the domain's words on the wire. */
final class GroupWire {
    static final Messages<FenceMessage> ALL = new Messages<FenceMessage>()
            .with(1, FenceMessage.Present.class)
            .with(2, FenceMessage.Services.class)
            .with(3, FenceMessage.Confirmed.class)
            .with(4, FenceMessage.Claim.class)
            .with(5, FenceMessage.Release.class)
            .with(6, FenceMessage.Disproved.class);

    private GroupWire() {}
}
