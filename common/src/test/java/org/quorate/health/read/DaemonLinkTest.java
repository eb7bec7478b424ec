package org.quorate.health.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.api.fence.FenceProtocol;
import org.quorate.api.fence.FenceReply;
import org.quorate.api.fence.FenceRequest;
import org.quorate.wire.Hello;
import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;

class DaemonLinkTest {
    @TempDir
    Path folder;

    @Test
    void asksAnOlderDaemonOnceAndItsSuccessorAgain() throws IOException {
        var socket = folder.resolve("fenced.sock");
        var older = new Protocol<FenceRequest, FenceReply, Void>(new Messages<>(), new Messages<>(), new Messages<>());
        var options = new StatusReader.Options("test", Duration.ofSeconds(30), Optional.empty());
        try (var link = new DaemonLink<>(socket, FenceProtocol.LOCAL, options, Optional.empty())) {
            try (var _ = serve(socket, older)) {
                Files.setLastModifiedTime(socket, FileTime.fromMillis(1000));
                assertThat(ask(link)).isEmpty();
            }
            try (var _ = serve(socket, FenceProtocol.LOCAL)) {
                Files.setLastModifiedTime(socket, FileTime.fromMillis(1000));
                assertThat(ask(link)).as("taken for the same daemon").isEmpty();
                Files.setLastModifiedTime(socket, FileTime.fromMillis(2000));
                assertThat(ask(link)).contains(FenceReply.Failures.NONE);
            }
        }
    }

    private static Optional<FenceReply.Failures> ask(DaemonLink<FenceRequest, FenceReply, Void> link)
            throws IOException {
        return link.askUnlessOlder(new FenceRequest.FailuresQuery(), FenceReply.Failures.class);
    }

    private static Closeable serve(Path socket, Protocol<FenceRequest, FenceReply, Void> protocol) throws IOException {
        return FrameServer.open(LocalAcceptor.at(socket), protocol, Hello.of("fenced"),
                (session, id, _) -> session.reply(id, FenceReply.Failures.NONE));
    }
}
