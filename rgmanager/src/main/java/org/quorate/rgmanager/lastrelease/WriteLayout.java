package org.quorate.rgmanager.lastrelease;

import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage.Write;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;

/**
 * The wire form of a write to a service record. After a failed start the record stays <i>starting</i> in the core, but
 * release 0.6.0 sends and expects <i>started</i>, so the state is translated here in both directions.
 */
final class WriteLayout implements Messages.Layout<Write> {
    private final MarkedLayout<Write> layout = new MarkedLayout<>(Write.class);

    @Override
    public byte[] write(Write write) {
        return layout.write(withFailedStartAs(ServiceState.STARTED, write));
    }

    @Override
    public Write read(byte[] payload) throws MalformedFrameException {
        return withFailedStartAs(ServiceState.STARTING, layout.read(payload));
    }

    private static Write withFailedStartAs(ServiceState state, Write write) {
        return !write.failedStart() ? write : new Write(write.record().in(state, write.record().transition()),
                write.version(), write.event(), write.forChange(), write.decided(), write.intent(), true, 0);
    }
}
