package org.quorate.dlm;

import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.wire.Messages;

/** The wire numbers of the messages that dlmds exchange through cmand. */
final class GroupWire {
    static final Messages<GroupMessage> ALL = new Messages<GroupMessage>().with(1, GroupMessage.Present.class);

    private GroupWire() {}
}
