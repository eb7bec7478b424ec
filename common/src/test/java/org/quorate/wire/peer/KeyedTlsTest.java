package org.quorate.wire.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyedTlsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}, as client: {1}")
    @CsvSource({"x25519, true", "x25519, false", "secp256r1, true", "secp256r1, false"})
    void connectsToAPeerThatAllowsOneGroup(String group, boolean client) throws Exception {
        var sockets = PeerSockets.keyed(ClusterKey.read(Files.write(folder.resolve("authkey"), new byte[32])));
        var ours = sockets.engine(client).orElseThrow();
        var peer = sockets.engine(!client).orElseThrow();
        var restricted = peer.getSSLParameters();
        restricted.setNamedGroups(new String[] {group});
        peer.setSSLParameters(restricted);

        for (int round = 0; round < 20; round++) {
            transfer(ours, peer);
            transfer(peer, ours);
        }

        assertThat(ours.getSession().getPeerCertificates()).isEqualTo(peer.getSession().getLocalCertificates());
    }

    private static void transfer(SSLEngine from, SSLEngine to) throws SSLException {
        var packet = ByteBuffer.allocate(1 << 16);
        from.wrap(ByteBuffer.allocate(0), packet);
        while (from.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            from.wrap(ByteBuffer.allocate(0), packet);
        }
        packet.flip();
        while (packet.hasRemaining()) {
            if (to.unwrap(packet, ByteBuffer.allocate(1 << 16)).bytesConsumed() == 0) {
                transfer(to, from);
            }
            for (var task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
                task.run();
            }
        }
    }
}
