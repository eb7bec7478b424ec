package org.quorate.wire.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

        TlsSelfTest.handshake(client ? ours : peer, client ? peer : ours);

        assertThat(ours.getSession().getPeerCertificates()).isEqualTo(peer.getSession().getLocalCertificates());
    }

    @ParameterizedTest(name = "{3}, as client: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        ecdsa_secp256r1_sha256 ed25519 | true  | EdDSA | the order of release 0.4.0
        ecdsa_secp256r1_sha256 ed25519 | false | EdDSA | the order of release 0.4.0
        ecdsa_secp256r1_sha256         | true  | EC    | a FIPS policy
        ecdsa_secp256r1_sha256         | false | EC    | a FIPS policy
        """)
    void usesEd25519UnlessOneSideForbidsIt(String schemes, boolean client, String type, String because)
            throws Exception {
        var ours = KeyedTls.of(key(1)).engine(client);
        var peer = allowing(schemes, KeyedTls.of(key(1)).engine(!client));

        TlsSelfTest.handshake(client ? ours : peer, client ? peer : ours);

        for (var engine : List.of(ours, peer)) {
            assertThat(engine.getSession().getPeerCertificates()[0].getPublicKey().getAlgorithm()).as(because)
                    .isEqualTo(type);
        }
    }

    /** Enough keys for both of the points that a public key can be. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void p256AdmitsOnlyTheSameClusterKey(int number) throws Exception {
        var server = KeyedTls.of(key(number));
        var friend = allowing("ecdsa_secp256r1_sha256", KeyedTls.of(key(number)).engine(true));
        var stranger = allowing("ecdsa_secp256r1_sha256", KeyedTls.of(key(0)).engine(true));

        TlsSelfTest.handshake(friend, server.engine(false));

        assertThat(server.admits(friend.getSession())).isTrue();
        assertThatThrownBy(() -> TlsSelfTest.handshake(stranger, server.engine(false)))
                .hasMessageContaining("different cluster key");
    }

    private static ClusterKey key(int number) {
        return ClusterKey.of(Integer.toString(number).repeat(32).getBytes(UTF_8));
    }

    private static SSLEngine allowing(String schemes, SSLEngine engine) {
        var restricted = engine.getSSLParameters();
        restricted.setSignatureSchemes(schemes.split(" "));
        engine.setSSLParameters(restricted);
        return engine;
    }
}
