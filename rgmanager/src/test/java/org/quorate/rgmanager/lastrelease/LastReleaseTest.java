package org.quorate.rgmanager.lastrelease;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;
import org.quorate.wording.Phrase;

/** Each request that is translated at the wire has the bytes in {@code group-wire.txt}, and is read back from them. */
class LastReleaseTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final Messages<GroupMessage> FORMS = LastRelease.addTo(new Messages<>());

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        enable                     | ENABLE        | PLAIN
        enable-by-domain           | ENABLE        | DOMAIN_CHOOSES
        relocate-by-domain         | RELOCATE      | DOMAIN_CHOOSES
        start-by-reconciler        | START         | RECONCILER_CHOSE
        disable                    | DISABLE       | PLAIN
        disable-vouched            | DISABLE       | VOUCHED_STOPPED
        stop-by-administrator      | STOP          | ADMINISTRATOR_STOPS
        user-stop-by-administrator | STOP_USER     | ADMINISTRATOR_STOPS
        remote-start-enabling      | START_REMOTE  | ENABLING
        recovery-enabling          | START_RECOVER | ENABLING
        """)
    void aPurposeTravelsAsAFlag(String form, ServiceRequest request, RequestPurpose purpose) throws Exception {
        assertForm(form, new GroupMessage.Ask(2, 7, 9, request, WEB, 0, purpose, false, "why"));
    }

    @Test
    void aRequestWithMarkedWordsTravelsInBothWordings() throws Exception {
        assertForm("for-the-master", new GroupMessage.Ask(2, 7, 9, ServiceRequest.ENABLE, WEB, 3,
                RequestPurpose.DOMAIN_CHOOSES, true, "see " + Phrase.WHY.mark(WEB)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        apply-updates    | APPLY_UPDATES | ''          | 0
        restart-resource | RESTART       | ip:10.0.0.1 | 0
        run-checks       | RUN_CHECKS    | ''          | 0
        check-settled    | CHECK_SETTLED | ''          | 4
        flush            | FLUSH         | ''          | 0
        end-bans         | END_BANS      | ''          | 1000
        """)
    void anOrderTravelsAsAKindThatOlderManagersKnow(String form, OrderCall.Kind kind, String resource, long number)
            throws Exception {
        var ask = new GroupMessage.Ask(2, 7, 9, ServiceRequest.STATUS_INQUIRY, WEB, 0, RequestPurpose.PLAIN,
                false, "why", List.of(), List.of(new OrderCall(kind, resource, number)));

        assertForm(form + "-with-text", ask);
        assertThat(FORMS.unpack(HexFormat.of().parseHex(hexOf(form)))).isEqualTo(ask);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"starting, false", "failed-start, true"})
    void onlyAFailedStartTravelsAsStarted(String form, boolean failed) throws Exception {
        var starting = ServiceRecord.unwritten(WEB).ownedBy(1).in(ServiceState.STARTING, 5);
        var write = new GroupMessage.Write(starting, 2, false, false, List.of(), Intent.RUN, failed, 0);

        assertForm(form + "-with-successor", write);
        assertThat(FORMS.unpack(HexFormat.of().parseHex(hexOf(form)))).isEqualTo(write);
    }

    @Test
    void aWriteKeepsItsSuccessor() throws MalformedFrameException {
        var stopping = ServiceRecord.unwritten(WEB).ownedBy(1).in(ServiceState.STOPPING, 5);
        var write = new GroupMessage.Write(stopping, 2, false, false, List.of(), Intent.RUN, false, 3);

        byte[] sent = new WriteLayout().write(write);

        assertThat(new WriteLayout().read(sent)).isEqualTo(write);
    }

    @ParameterizedTest
    @EnumSource
    void theFlagIsPassedOnBesideEveryVerb(ServiceRequest request) throws MalformedFrameException {
        var layout = new AskLayout();
        byte[] flagged = sent(request);

        assertThat(layout.write(layout.read(flagged))).isEqualTo(flagged);
    }

    @Test
    void aFlagWithoutAVerbIsMalformed() {
        record FlagAlone(boolean domain) {}

        assertThatThrownBy(() -> new AskLayout().read(Cbor.write(new FlagAlone(true))))
                .isInstanceOf(MalformedFrameException.class).hasMessageContaining("no request");
    }

    @Test
    void anOlderNeighbourReadsWordsAndANewOneMarks() throws MalformedFrameException {
        var layout = new MarkedLayout<>(RgReply.Ended.class);
        var marked = new RgReply.Ended(ServiceResult.FROZEN, 2, "run " + Phrase.RESUME.mark("service:web"));
        var plain = new RgReply.Ended(ServiceResult.FROZEN, 2, "run clusvcadm -U service:web");

        assertThat(Cbor.read(layout.write(marked), RgReply.Ended.class)).isEqualTo(plain);
        assertThat(layout.read(layout.write(marked))).isEqualTo(marked);
        assertThat(layout.read(Cbor.write(plain))).isEqualTo(plain);
    }

    @Test
    void aRoundOfReadinessTravelsAsAttributes() {
        var asked = new GroupMessage.ReadinessAsked("4.1.2", List.of(WEB, ServiceName.parse("db")));
        var answered = new GroupMessage.ReadinessAnswered("4.1.2");
        var question = NodeAttribute.of(1, "#ready-question", false, Optional.of("4.1.2\nservice:web\nservice:db"));
        var answer = NodeAttribute.of(2, "#ready-answer", false, Optional.of("4.1.2"));

        assertThat(LastRelease.attributeFor(1, asked)).isEqualTo(question);
        assertThat(LastRelease.attributeFor(2, answered)).isEqualTo(answer);
        assertThat(LastRelease.messageIn(question)).contains(asked);
        assertThat(LastRelease.messageIn(answer)).contains(answered);
        assertThat(LastRelease.messageIn(NodeAttribute.of(2, "#ready-answer", false, Optional.empty()))).isEmpty();
    }

    private static byte[] sent(ServiceRequest request) {
        return Cbor.write(new AskLayout.SentAsk(2, 7, 9, request, WEB, 0, true, false, "", List.of(), List.of()));
    }

    private static void assertForm(String form, GroupMessage message) throws IOException, MalformedFrameException {
        String hex = hexOf(form);
        assertThat(HexFormat.of().formatHex(FORMS.pack(message))).isEqualTo(hex);
        assertThat(FORMS.unpack(HexFormat.of().parseHex(hex))).isEqualTo(message);
    }

    private static String hexOf(String form) throws IOException {
        try (var table = LastReleaseTest.class.getResourceAsStream("group-wire.txt")) {
            return new String(table.readAllBytes(), UTF_8).lines().filter(line -> line.startsWith(form + " "))
                    .findFirst().orElseThrow().substring(form.length() + 1);
        }
    }
}
