package org.quorate.rgmanager;

import java.util.List;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.quorate.wording.MarkedLayout;

/** The numbers and wire forms of the managers' messages to each other. */
final class GroupWire {
    static final Messages<GroupMessage> ALL = new Messages<GroupMessage>()
            .with(1, GroupMessage.Report.class)
            .with(2, GroupMessage.Write.class, new WriteLayout())
            .with(3, GroupMessage.Ask.class, new AskLayout())
            .with(4, GroupMessage.Reply.class, new MarkedLayout<>(GroupMessage.Reply.class))
            .with(5, GroupMessage.LockStarts.class)
            .with(6, GroupMessage.Exiting.class)
            .with(7, GroupMessage.Handled.class)
            .with(8, GroupMessage.Decided.class, new MarkedLayout<>(GroupMessage.Decided.class))
            .with(9, GroupMessage.Maintained.class)
            .with(10, GroupMessage.SetAttribute.class)
            .with(11, GroupMessage.AttributesStored.class)
            .with(12, GroupMessage.ForceAttributes.class)
            .with(13, GroupMessage.Summary.class)
            .with(14, GroupMessage.Supplement.class)
            .with(15, GroupMessage.Probe.class)
            .with(16, GroupMessage.Probed.class)
            .with(17, GroupMessage.ShutDown.class);

    private GroupWire() {}

    /** Builds the encoders of a move. They would otherwise be built while the first moved service is down. */
    static void prepare() throws MalformedFrameException {
        var service = ServiceName.parse("any");
        ALL.unpack(ALL.pack(new GroupMessage.Ask(1, 1, 1, ServiceRequest.RELOCATE, service, 0,
                RequestPurpose.PLAIN, false, "")));
        ALL.unpack(ALL.pack(new GroupMessage.Write(ServiceRecord.unwritten(service), 1, false, false, List.of())));
        ALL.unpack(ALL.pack(new GroupMessage.Reply(1, 1, 1, ServiceResult.SUCCESS, 0, "")));
    }
}
