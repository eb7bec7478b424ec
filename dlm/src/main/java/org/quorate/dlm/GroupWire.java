package org.quorate.dlm;

import java.util.Optional;
import org.quorate.dlm.core.message.GroupMessage;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What dlmds say to each other through cmand, as bytes. */
final class GroupWire {
    private static final Logger LOG = LoggerFactory.getLogger(GroupWire.class);
    private static final Messages<GroupMessage> ALL =
            new Messages<GroupMessage>().with(1, GroupMessage.Present.class);

    private GroupWire() {}

    static byte[] write(GroupMessage message) {
        return ALL.pack(message);
    }

    /** The message; nothing where a newer dlmd says what this one does not know. */
    static Optional<GroupMessage> read(byte[] payload) {
        try {
            return Optional.of(ALL.unpack(payload));
        } catch (MalformedFrameException unknown) {
            LOG.debug("passing over what another dlmd says: {}", unknown.getMessage());
            return Optional.empty();
        }
    }
}
