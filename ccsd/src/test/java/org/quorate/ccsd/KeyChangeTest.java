package org.quorate.ccsd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.VersionHistory;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.daemon.KeySocket;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;
import org.quorate.testing.Loopback;
import org.quorate.wire.Hello;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.HeldKeys;
import org.quorate.wire.peer.KeyFiles;
import org.quorate.wire.peer.Keyring;
import org.quorate.wire.peer.PeerSockets;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;

/** Changes of the cluster key among ccsds with real files, sockets and TLS. The third node is a member where said. */
class KeyChangeTest {
    private static final Loopback NETWORK = Loopback.claim();
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final HeldKeys OLD = HeldKeys.of(ClusterKey.of(ClusterKey.generate()));
    private static final String CONFIGURATION = """
            <cluster name="alpha" config_version="1">
              <clusternodes>
                <clusternode name="n1" nodeid="1"/>
                <clusternode name="n2" nodeid="2"/>
                <clusternode name="n3" nodeid="3"/>
              </clusternodes>
            </cluster>
            """;

    @TempDir
    private Path folder;
    private final OrderedGroup cman = new OrderedGroup(1);
    private final List<Closeable> running = new ArrayList<>(List.of(cman));
    /** By daemon and node, such as {@code cmand2}. */
    private final Map<String, Keyring> keyrings = new HashMap<>();

    @AfterEach
    void stopAll() throws Exception {
        for (var one : running.reversed()) {
            one.close();
        }
    }

    @Test
    void replacesTheKeyOnAllMembersAndInAllDaemons() throws Exception {
        startMembers(2);

        var changed = rekey(2);

        assertThat(changed).isEqualTo(new CcsReply.KeyChanged(stored(1).newest().id(), false, List.of("n1", "n2"),
                List.of("n3")));
        assertAllHaveOnlyTheNewKey(2);
        assertThat(Files.getPosixFilePermissions(root(2).authKey())).hasToString("[OWNER_READ]");
        assertThat(Files.size(root(2).authKey())).isEqualTo(ClusterKey.BYTES);
    }

    @Test
    void aRerunOnAnotherNodeFinishesAnInterruptedChange() throws Exception {
        startMembers(3);
        var keylessDaemon = new ArrayList<Closeable>();
        keyrings.get("cmand3").follow(keys -> {
            if (keys.all().size() == 2 && keylessDaemon.isEmpty()) {
                keylessDaemon.add(listenWithoutKeySocket(3));
            }
        });

        assertThatThrownBy(() -> rekey(1)).hasMessageStartingWith("n3: dlmd was started with secauth off")
                .hasMessageEndingWith("run 'ccs_tool rekey' again");
        var begun = stored(1).newest();
        assertThat(stored(2)).isEqualTo(new HeldKeys(OLD.oldest(), begun, false));
        keylessDaemon.getFirst().close();

        assertThat(rekey(2)).isEqualTo(new CcsReply.KeyChanged(begun.id(), true, List.of("n1", "n2", "n3"), List.of()));
        assertAllHaveOnlyTheNewKey(3);
    }

    @Test
    void keepsTheOldKeyWhileAMemberNeedsIt() throws Exception {
        startMembers(2);
        var asked = new AtomicInteger();
        var keys = keyrings.get("cmand2");
        keys.oldKeyNeededWhile(() -> keys.held().switched() && keys.held().all().size() == 2
                && asked.incrementAndGet() < 8);

        rekey(1);

        assertThat(asked).hasValueGreaterThanOrEqualTo(8);
        assertAllHaveOnlyTheNewKey(2);
    }

    @Test
    void changesNothingWhileADaemonCannotFollow() throws Exception {
        startMembers(2);
        running.add(listenWithoutKeySocket(2));

        assertThatThrownBy(() -> rekey(1)).hasMessageStartingWith("n2: dlmd was started with secauth off");
        assertThat(List.of(stored(1), stored(2))).containsOnly(OLD);
    }

    @Test
    void aNodeThatCrashedDuringTheChangeFinishesItAtItsStart() throws Exception {
        startMembers(2);
        rekey(1);
        configure(3);
        new KeyFiles(root(3).authKey()).store(OLD, new HeldKeys(OLD.oldest(), stored(1).newest(), false));

        start(3);

        await().atMost(LIMIT).untilAsserted(() -> assertAllHaveOnlyTheNewKey(3));
    }

    @Test
    void aNodeOutsideTheClusterUsesACopiedKey() throws Exception {
        startMembers(2);
        configure(3);
        start(3);
        rekey(1);
        try (var client = CcsClient.connect(root(3), "test")) {
            assertThat(client.nodes().getFirst().silence()).contains("different cluster key");

            Files.write(root(3).authKey(), Files.readAllBytes(root(1).authKey()));

            await().atMost(LIMIT).until(() -> client.nodes().getFirst().answered());
        }
    }

    private void assertAllHaveOnlyTheNewKey(int nodes) throws Exception {
        var only = HeldKeys.of(stored(1).newest());
        assertThat(only).isNotEqualTo(OLD);
        assertThat(keyrings.values()).extracting(Keyring::held).containsOnly(only);
        for (int node = 1; node <= nodes; node++) {
            assertThat(stored(node)).isEqualTo(only);
            assertThat(root(node).configFolder().toFile().list()).containsOnly("authkey", "cluster.conf");
        }
    }

    private Closeable listenWithoutKeySocket(int node) {
        try {
            return LocalAcceptor.at(root(node).socket("dlmd"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private CcsReply.KeyChanged rekey(int node) throws Exception {
        try (var client = CcsClient.connect(root(node), "test")) {
            return client.changeKey();
        }
    }

    private void startMembers(int count) throws Exception {
        for (int node = 1; node <= count; node++) {
            configure(node);
            follow("cmand", node);
            cman.serve(new NodeId(node), new NodeName("n" + node), root(node));
            start(node);
        }
        for (int node = 1; node <= count; node++) {
            try (var client = CcsClient.connect(root(node), "test")) {
                await().atMost(LIMIT).until(() -> client.status().members().size() == count);
            }
        }
    }

    private void configure(int node) throws Exception {
        Files.createDirectories(root(node).configFolder());
        Files.writeString(root(node).clusterConf(), CONFIGURATION);
        Files.write(root(node).authKey(), OLD.current().bytes());
    }

    private Keyring follow(String daemon, int node) throws Exception {
        var keys = new Keyring(stored(node));
        running.add(KeySocket.open(root(node), daemon, keys));
        keyrings.put(daemon + node, keys);
        return keys;
    }

    private void start(int node) throws Exception {
        var paths = root(node);
        String name = "n" + node;
        var sockets = PeerSockets.keyed(follow("ccsd", node));
        var store = new ConfigStore(paths);
        var history = new VersionHistory(paths);
        var self = new Hello(Hello.PROTOCOL, "alpha", name, "ccsd");
        var loop = new CcsdLoop(new NodeId(node), name, StartupChoice.alone(StartupChoice.local(store), Basis.UNKNOWN,
                name, history), store, history, new PeerClient(sockets, self, KeyChangeTest::address), paths);
        running.add(FrameServer.open(sockets.listen(new InetSocketAddress(address(name), CcsProtocol.PORT)),
                CcsProtocol.PEER, self, loop.peers()));
        running.add(FrameServer.open(LocalAcceptor.at(paths.socket("ccsd")), CcsProtocol.LOCAL, self, loop.programs()));
        running.add(loop.start());
    }

    private HeldKeys stored(int node) throws Exception {
        return new KeyFiles(root(node).authKey()).read();
    }

    private Paths root(int node) {
        return new Paths(folder.resolve("node" + node));
    }

    private static InetAddress address(String node) {
        return NETWORK.address(Integer.parseInt(node.substring(1)));
    }
}
