package org.quorate.wire.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.system.Paths;
import org.quorate.wire.Cbor;
import org.quorate.wire.Connection;
import org.quorate.wire.Frame;
import org.quorate.wire.Greeting;
import org.quorate.wire.Hello;
import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;
import org.quorate.wire.Refused;
import org.quorate.wire.internal.Exclusion;
import org.quorate.wire.internal.InternalClient;
import org.quorate.wire.internal.InternalProtocol;
import org.quorate.wire.internal.InternalReply;
import org.quorate.wire.internal.InternalRequest;

/** Internal requests on the two sockets of a daemon whose own protocol knows nothing of them. */
@Timeout(60)
class InternalRequestsTest {
    private static final Protocol<Text, Text, Void> OWN = new Protocol<>(new Messages<Text>().with(1, Text.class),
            new Messages<Text>().with(1, Text.class), new Messages<>());
    private static final InternalReply.Exclusions RISK = new InternalReply.Exclusions(
            List.of(new Exclusion(Exclusion.Stage.IN_FORCE, Exclusion.Harm.RUN_TWICE, List.of("n2", "n3"))));

    private Paths paths;

    record Text(String text) {}

    private record Access(boolean isOpen) implements ReadOnlyServer.Access<Text, Text> {
        @Override
        public boolean allows(Text request) {
            return true;
        }

        @Override
        public boolean allowsInternal(InternalRequest request) {
            return isOpen;
        }

        @Override
        public Text redact(Text reply) {
            return reply;
        }
    }

    private static final class Answering implements FrameServer.Handler<Text, Text, Void> {
        @Override
        public void received(Session<Text, Void> session, long id, Text request) {
            session.reply(id, request);
        }

        @Override
        public void receivedInternal(Session<Text, Void> session, long id, InternalRequest request) {
            session.replyInternal(id, RISK);
        }
    }

    @BeforeEach
    void choosePaths(@TempDir Path root) {
        paths = new Paths(root);
    }

    private Closeable serve(FrameServer.Handler<Text, Text, Void> handler, boolean isOpen) throws IOException {
        return ReadOnlyServer.openBoth(paths, OWN, Hello.of("d"), handler, new Access(isOpen));
    }

    private static InternalReply.Exclusions ask(Path socket) throws Exception {
        return new InternalClient(socket, "test").exclusions();
    }

    @Test
    void areAnsweredOnBothSockets() throws Exception {
        try (var _ = serve(new Answering(), true)) {
            assertThat(ask(paths.socket("d"))).isEqualTo(RISK);
            assertThat(ask(paths.readOnlySocket("d"))).isEqualTo(RISK);
        }
    }

    @Test
    void needRootUnlessTheDaemonOpensThemToAll() throws Exception {
        try (var _ = serve(new Answering(), false)) {
            assertThat(ask(paths.socket("d"))).isEqualTo(RISK);
            assertThatThrownBy(() -> ask(paths.readOnlySocket("d"))).hasMessageContaining("Permission denied");
        }
    }

    @Test
    void haveNoAnswerFromADaemonThatTheyAreNotFor() throws Exception {
        try (var _ = serve(Session::reply, false)) {
            assertThat(ask(paths.socket("d"))).isEqualTo(InternalReply.Exclusions.NONE);
        }
    }

    @Test
    void failWithoutADaemon() {
        assertThatThrownBy(() -> ask(paths.socket("d"))).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ofALaterReleaseAreRefusedAndTheConnectionStays(boolean readOnly) throws Exception {
        var socket = UnixDomainSocketAddress.of(readOnly ? paths.readOnlySocket("d") : paths.socket("d"));
        try (var _ = serve(new Answering(), true); var connection = Connection.over(SocketChannel.open(socket))) {
            Greeting.exchange(connection, Hello.of("test"));
            connection.send(new Frame(Frame.Kind.REQUEST, 0xffff, 1, Cbor.write(new Text("new"))));
            assertThat(Cbor.read(connection.receive().orElseThrow().payload(), Refused.class))
                    .isEqualTo(InternalProtocol.UNKNOWN);

            connection.send(OWN.requests().frame(Frame.Kind.REQUEST, 2, new Text("old")));
            assertThat(OWN.replies().message(connection.receive().orElseThrow())).isEqualTo(new Text("old"));
        }
    }
}
