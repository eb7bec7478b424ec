package org.quorate.rgmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.wire.Frame;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wording.Phrase;

/** The lowest release of an epoch decides in which form a message travels, and every form is read. */
class GroupWireTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final String WHY = "see " + Phrase.WHY.mark(WEB);

    static Stream<Arguments> messages() {
        var starting = ServiceRecord.unwritten(WEB).ownedBy(1).in(ServiceState.STARTING, 5);
        return Stream.of(
                Arguments.of(new GroupMessage.Write(starting, 2, false, false, List.of(), Intent.RUN, true, 0), 2, 18),
                Arguments.of(new GroupMessage.Ask(2, 7, 9, ServiceRequest.ENABLE, WEB, 3,
                        RequestPurpose.DOMAIN_CHOOSES, true, WHY), 3, 19),
                Arguments.of(new GroupMessage.Ask(2, 7, 9, ServiceRequest.STATUS_INQUIRY, WEB, 0, RequestPurpose.PLAIN,
                        false, "", List.of(), List.of(OrderCall.RUN_CHECKS)), 3, 19),
                Arguments.of(new GroupMessage.Reply(1, 1, 1, ServiceResult.FROZEN, 0, WHY), 4, 20),
                Arguments.of(new GroupMessage.Decided(WEB, 3, List.of()), 8, 21));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void aMessageTravelsInTheFormOfTheLowestRelease(GroupMessage message, int former, int present)
            throws MalformedFrameException {
        for (int release : List.of(0, 6, 7, 8)) {
            var frame = GroupWire.in(new Epoch(1, null, true, 1, 1, null, null, null, null, null, release))
                    .frame(Frame.Kind.EVENT, 0, message);

            assertThat(frame.type()).as("release %d", release).isEqualTo(release < 7 ? former : present);
            assertThat(GroupWire.ALL.message(frame)).isEqualTo(message);
        }
    }
}
