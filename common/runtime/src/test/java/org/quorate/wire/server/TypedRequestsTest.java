package org.quorate.wire.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.LocalDaemon;
import org.quorate.system.Paths;
import org.quorate.wire.Asks;
import org.quorate.wire.Declining;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;

/** Requests with typed replies on the two sockets of a daemon, also from a program of a later release. */
@Timeout(60)
class TypedRequestsTest {
    private static final Messages<Record> REPLIES = new Messages<Record>().with(1, Text.class).with(2, Busy.class)
            .with(3, Other.class);
    private static final Protocol<Record, Record, Void> OWN = new Protocol<>(
            new Messages<Record>().with(1, Echo.class), REPLIES, new Messages<>());
    private static final Protocol<Record, Record, Void> LATER = new Protocol<>(
            new Messages<Record>().with(1, Echo.class).with(2, Novel.class), REPLIES, new Messages<>());
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private Paths paths;

    record Echo(String text) implements Asks<Text> {}

    record Novel() implements Asks<Text> {}

    record Text(String text) {}

    record Other() {}

    record Busy() implements Declining {
        @Override
        public Refused refusal() {
            return new Refused("EBUSY", "not now");
        }
    }

    private record OpenToAll() implements ReadOnlyServer.Access<Record, Record> {
        @Override
        public boolean allows(Record request) {
            return true;
        }

        @Override
        public Record redact(Record reply) {
            return reply;
        }
    }

    @BeforeEach
    void choosePaths(@TempDir Path root) {
        paths = new Paths(root);
    }

    private Closeable serve(Function<Echo, Record> answers) throws IOException {
        return ReadOnlyServer.openBoth(paths, OWN, Hello.of("d"),
                (session, id, request) -> session.reply(id, answers.apply((Echo) request)), new OpenToAll());
    }

    private LocalDaemon<Record> daemon() {
        return new LocalDaemon<>(paths.socket("d"), LATER, "test");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnknownOneIsRefusedAndTheConnectionStays(boolean readOnly) throws Exception {
        try (var _ = serve(echo -> new Text(echo.text()));
                var client = FrameClient.local(readOnly ? paths.readOnlySocket("d") : paths.socket("d"), LATER,
                        Hello.of("test"), FrameClient.Listener.none())) {
            assertThatThrownBy(() -> client.ask(new Novel(), LIMIT)).isInstanceOfSatisfying(RefusedException.class,
                    refused -> assertThat(refused.refused()).isEqualTo(Refused.UNKNOWN));

            assertThat(client.ask(new Echo("old"), LIMIT).text()).isEqualTo("old");
        }
    }

    @Test
    void anUnknownOneHasNoReplyAsASingleQuestion() throws Exception {
        try (var _ = serve(echo -> new Text(echo.text()))) {
            assertThat(daemon().ask(new Novel())).isEmpty();
            assertThat(daemon().ask(new Echo("old"))).contains(new Text("old"));
        }
    }

    @Test
    void aReplyOfAnotherTypeIsARefusalOrAnError() throws Exception {
        try (var _ = serve(echo -> echo.text().isEmpty() ? new Other() : new Busy())) {
            assertThatThrownBy(() -> daemon().ask(new Echo("x"))).isInstanceOf(RefusedException.class)
                    .hasMessageContaining("not now");
            assertThatThrownBy(() -> daemon().ask(new Echo(""))).isInstanceOf(IOException.class)
                    .hasMessage("unexpected reply from d");
        }
    }

    @Test
    void failWithoutADaemon() {
        assertThatThrownBy(() -> daemon().ask(new Echo(""))).isInstanceOf(IOException.class);
    }
}
