package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** Another program has ccsd's port when ccsd starts. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class TakenPortTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    /** Holds the port in the given way until the pipe is opened. It leaves no TIME_WAIT behind. */
    private static final String HOLDER = """
            import socket, struct, sys
            held = socket.socket()
            held.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            held.bind(("10.77.0.1", 50006))
            if sys.argv[1] == "server":
                held.listen()
            else:
                peer = socket.create_server(("10.77.0.1", 0))
                held.connect(peer.getsockname())
            print("held", flush=True)
            open(sys.argv[2]).close()
            """;

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private Host host;

    @BeforeEach
    void open() throws Exception {
        Needs.programs("python3");
        network = NamespaceHosts.open(folder);
        host = network.a().with(Host.good("trouble", 3)).withKey();
    }

    @AfterEach
    void close() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void aServerMakesTheStartFail() throws Exception {
        hold("server");

        host.run("ccsd").refused(1, "cannot listen on", "50006: Address already in use");
    }

    @Test
    void aConnectionOnlyDelaysTheListening() throws Exception {
        var pipe = hold("connection");

        assertThat(host.run("ccsd").status()).isZero();
        assertThat(host.logs()).contains("50006: Address already in use; stop the program that has the port");
        host.run("sh", "-c", ": > $0", pipe).well();
        await().atMost(LIMIT).until(() -> !host.run("ss", "-Hltn", "sport", "50006").out().isEmpty());

        var peer = network.b().with(Host.good("trouble", 2));
        Files.copy(host.key(), peer.key());
        peer.run("ccsd").well();
        assertThat(peer.conf()).hasContent(Host.good("trouble", 3));
    }

    /** Returns the pipe that ends it. */
    private String hold(String how) throws Exception {
        String pipe = folder.resolve("pipe").toString();
        host.run("mkfifo", pipe).well();
        var holder = host.begin("python3", "-c", HOLDER, how, pipe);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(holder.out()).hasContent("held"));
        return pipe;
    }
}
