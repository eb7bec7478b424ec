package org.quorate.dlm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.quorate.dlm.kernel.KernelMessage;
import org.quorate.dlm.kernel.MountId;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.MalformedFrameException;

class KernelLinkTest {
    private static final MountId MOUNT = new MountId(new NodeId(2), Long.MAX_VALUE, -3);
    static final List<KernelMessage> MESSAGES = List.of(new KernelMessage.Report(1, List.of()),
            new KernelMessage.Report(1, List.of(new KernelMessage.Membership("a", MOUNT, List.of(MOUNT)),
                    new KernelMessage.Membership("b", MOUNT, List.of()))),
            new KernelMessage.Join("a", MOUNT), new KernelMessage.Reaches("a", MOUNT, new NodeId(1), true),
            new KernelMessage.Leave("a", MOUNT), new KernelMessage.Stopped("a", 5));

    @ParameterizedTest
    @FieldSource("MESSAGES")
    void aMessageOfTheControllersSurvivesTheWire(KernelMessage message) throws MalformedFrameException {
        assertThat(KernelLink.WIRE.unpack(KernelLink.WIRE.pack(message))).isEqualTo(message);
    }
}
