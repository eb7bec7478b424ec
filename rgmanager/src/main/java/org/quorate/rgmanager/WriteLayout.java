package org.quorate.rgmanager;

import java.util.List;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage.Write;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.quorate.wire.internal.TypedDecision;
import org.quorate.wording.MarkedLayout;

/**
 * The wire form of a write to a service record. After a failed start the record stays <i>starting</i> in the core, but
 * release 0.5.0 sends and expects <i>started</i>, so the state is translated here in both directions. That release
 * ignores the successor, which is sent only if there is one.
 */
final class WriteLayout implements Messages.Layout<Write> {
    private final MarkedLayout<Write> layout = new MarkedLayout<>(Write.class);
    private final MarkedLayout<PlainWrite> plain = new MarkedLayout<>(PlainWrite.class);

    /** The fields on the wire of a write without a successor. The layout needs it public. */
    public record PlainWrite(ServiceRecord record, long version, boolean event, boolean forChange,
            List<TypedDecision> decided, Intent intent, boolean failedStart) {}

    @Override
    public byte[] write(Write write) {
        var sent = withFailedStartAs(ServiceState.STARTED, write);
        return sent.successor() != 0 ? layout.write(sent) : plain.write(new PlainWrite(sent.record(), sent.version(),
                sent.event(), sent.forChange(), sent.decided(), sent.intent(), sent.failedStart()));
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
