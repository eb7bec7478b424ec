package org.quorate.rgmanager;

import java.util.List;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.lastrelease.LastRelease;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;

/** The numbers and wire forms of the managers' messages to each other. */
final class GroupWire {
    /** Reads every form, and writes today's. */
    static final Messages<GroupMessage> ALL = addTo(LastRelease.addTo(new Messages<>()));
    private static final Messages<GroupMessage> BESIDE_LAST_RELEASE = LastRelease.addTo(addTo(new Messages<>()));

    private GroupWire() {}

    private static Messages<GroupMessage> addTo(Messages<GroupMessage> messages) {
        return messages.with(1, GroupMessage.Report.class)
                .with(5, GroupMessage.LockStarts.class)
                .with(6, GroupMessage.Exiting.class)
                .with(7, GroupMessage.Handled.class)
                .with(9, GroupMessage.Maintained.class)
                .with(10, GroupMessage.SetAttribute.class)
                .with(11, GroupMessage.AttributesStored.class)
                .with(12, GroupMessage.ForceAttributes.class)
                .with(13, GroupMessage.Summary.class)
                .with(14, GroupMessage.Supplement.class)
                .with(15, GroupMessage.Probe.class)
                .with(16, GroupMessage.Probed.class)
                .with(17, GroupMessage.ShutDown.class)
                .with(18, GroupMessage.Write.class)
                .with(19, GroupMessage.Ask.class)
                .with(20, GroupMessage.Reply.class)
                .with(21, GroupMessage.Decided.class)
                .with(22, GroupMessage.ReadinessAsked.class)
                .with(23, GroupMessage.ReadinessAnswered.class)
                .with(24, GroupMessage.TurnAsked.class)
                .with(25, GroupMessage.TurnAnswered.class)
                .with(26, GroupMessage.OrderWaits.class);
    }

    /** The forms that all members of this epoch read. */
    static Messages<GroupMessage> in(Epoch epoch) {
        return LastRelease.isIn(epoch) ? BESIDE_LAST_RELEASE : ALL;
    }

    /** Builds the encoders of a move. They would otherwise be built while the first moved service is down. */
    static void prepare() throws MalformedFrameException {
        var service = ServiceName.parse("any");
        ALL.unpack(ALL.pack(new GroupMessage.Ask(1, 1, 1, ServiceRequest.RELOCATE, service, 0,
                RequestPurpose.PLAIN, false, "")));
        ALL.unpack(ALL.pack(new GroupMessage.Write(ServiceRecord.unwritten(service), 1, false, false, List.of())));
        ALL.unpack(ALL.pack(new GroupMessage.Reply(1, 1, 1, ServiceResult.SUCCESS, 0, "")));
    }
}
