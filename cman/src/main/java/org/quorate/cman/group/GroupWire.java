package org.quorate.cman.group;

import org.quorate.cman.core.message.CmanMessage;
import org.quorate.wire.Messages;

/** The numbers of the messages between cmands. 7, 9 and 10 are retired, and must not be used again. */
final class GroupWire {
    static final Messages<CmanMessage> MESSAGES = new Messages<CmanMessage>()
            .with(1, CmanMessage.Info.class)
            .with(2, CmanMessage.AskInfo.class)
            .with(3, CmanMessage.Submit.class)
            .with(4, CmanMessage.Ordered.class)
            .with(5, CmanMessage.Leaving.class)
            .with(6, CmanMessage.LeaveHeard.class)
            .with(8, CmanMessage.Kill.class)
            .with(11, CmanMessage.Activate.class)
            .with(12, CmanMessage.Stored.class)
            .with(13, CmanMessage.AskStored.class)
            .with(14, CmanMessage.AskConfirmation.class)
            .with(15, CmanMessage.Confirmed.class)
            .with(16, CmanMessage.StillStoring.class)
            .with(17, CmanMessage.Summary.class)
            .with(18, CmanMessage.UsesVersion.class)
            .with(19, CmanMessage.Silences.class)
            .with(20, CmanMessage.Awaits.class)
            .with(21, CmanMessage.RemovalAgreed.class);

    private GroupWire() {}
}
