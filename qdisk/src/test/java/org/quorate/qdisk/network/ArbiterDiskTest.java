package org.quorate.qdisk.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.api.cman.NodeId;
import org.quorate.arbiter.Arbiter;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.qdisk.core.DiskState;
import org.quorate.qdisk.core.NetworkView;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.PackedText;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.system.Paths;
import org.quorate.time.Moment;
import org.quorate.wire.arbiter.ArbiterKey;

/** Cycles on arbiters that are processes of their own, each at a loopback address. */
class ArbiterDiskTest {
    /** No other test uses these addresses, so a port that is free on one is free on both, and stays free. */
    private static final String FIRST = "127.0.54.1";
    private static final String SECOND = "127.0.54.2";
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId LAST = new NodeId(16);
    private static final RecordArea AREA = new RecordArea(0, 1, List.of(), PackedText.of("records").orElseThrow());

    @TempDir
    private Path folder;
    private final List<Process> processes = new ArrayList<>();
    /** What the arbiter's name resolves to. */
    private List<String> addresses = List.of(FIRST);
    private int port;
    private ArbiterKey key;

    @BeforeEach
    void enrol() throws IOException {
        try (var free = new ServerSocket(0, 1, InetAddress.ofLiteral(FIRST))) {
            port = free.getLocalPort();
        }
        key = enrolAt(FIRST);
    }

    @AfterEach
    void killAll() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void blocksAndRecordsOutlastAKilledArbiterWithoutAFailedCycle() throws IOException {
        serve(FIRST);
        var disk = disk(ONE);
        write(disk, ONE, 1);
        killAll();
        serve(FIRST);
        addresses = List.of();

        var read = disk.cycle(Optional.empty(), RecordArea.EMPTY, Moment.START);
        assertThat(read.blocks()).hasSize(16).containsEntry(ONE, block(ONE, 1))
                .containsEntry(LAST, StatusBlock.unused(LAST));
        assertThat(read.areas()).containsEntry(ONE, List.of(AREA, AREA))
                .containsEntry(LAST, List.of(RecordArea.EMPTY, RecordArea.EMPTY));
        addresses = List.of(FIRST);
        assertThat(write(disk(LAST), LAST, 7).blocks()).containsValues(block(ONE, 1), block(LAST, 7));
    }

    @Test
    void anUnreachableArbiterGetsOneLine() throws IOException {
        assertFails(disk(ONE), "arbiter third:" + port + " (127.0.54.1) is unreachable (Connection refused); start"
                + " quorate-arbiter there, and open TCP port " + port + " to it");
        try (var _ = new ServerSocket(port, 1, InetAddress.ofLiteral(FIRST))) {
            assertFails(disk(ONE, Duration.ofMillis(50)), "is unreachable (no answer within 50 ms)");
        }
        addresses = List.of();
        assertFails(disk(ONE), "the name of arbiter third does not resolve");
    }

    @Test
    void ofTwoArbitersBehindOneNameOnlyTheEnrolledOneCounts() throws IOException {
        var first = serve(FIRST);
        serve(SECOND);
        addresses = List.of(SECOND, FIRST);
        var disk = disk(ONE);
        write(disk, ONE, 1);

        first.destroyForcibly().onExit().join();
        assertFails(disk, "(127.0.54.2) does not know cluster shop; if two arbiters answer to this name, give each");
        enrolAt(SECOND);
        assertFails(disk, "(127.0.54.2) has another key than this node's arbiter.key; if two arbiters answer");
        serve(FIRST);
        assertThat(write(disk, ONE, 2).blocks()).containsValue(block(ONE, 2));
    }

    @Test
    void anOlderSnapshotCountsForNoNode() throws IOException {
        var store = folder.resolve(FIRST).resolve("var/lib/quorate-arbiter/shop.store");
        serve(FIRST);
        var disk = disk(ONE);
        write(disk, ONE, 1);
        var snapshot = Files.readAllBytes(store);
        write(disk, ONE, 2);
        killAll();
        Files.write(store, snapshot);
        serve(FIRST);

        assertFails(disk, "has only a copy or an old snapshot of this cluster's store");
        assertFails(disk(LAST), "has only a copy or an old snapshot of this cluster's store");
    }

    private static void assertFails(ArbiterDisk disk, String message) {
        assertThatIOException().isThrownBy(() -> write(disk, ONE, 99)).withMessageContaining(message);
    }

    private static QdiskEvent.DiskRead write(ArbiterDisk disk, NodeId node, long counter) throws IOException {
        return disk.cycle(Optional.of(block(node, counter)), AREA, Moment.START);
    }

    private static StatusBlock block(NodeId node, long counter) {
        return new StatusBlock(node, 5, counter, Duration.ofSeconds(4), DiskState.MASTER, true, 1, 1, NetworkView.NONE,
                NodeSet.EMPTY, new TreeMap<>());
    }

    private ArbiterDisk disk(NodeId node) {
        return disk(node, Duration.ofSeconds(20));
    }

    private ArbiterDisk disk(NodeId node, Duration limit) {
        return new ArbiterDisk(new ArbiterLink(new ArbiterAddress("third", port), key, node, limit, host -> {
            if (addresses.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return addresses.stream().map(InetAddress::ofLiteral).toList();
        }));
    }

    private ArbiterKey enrolAt(String address) {
        var out = new ByteArrayOutputStream();
        new Arbiter(new Paths(folder.resolve(address)), new PrintStream(out), System.err).run(List.of("add", "shop"));
        return ArbiterKey.parse(out.toString(UTF_8)).orElseThrow();
    }

    private Process serve(String address) throws IOException {
        var process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1",
                "-D" + Paths.PROPERTY + "=" + folder.resolve(address), "-cp", System.getProperty("java.class.path"),
                Arbiter.class.getName(), "serve", "-b", address, "-p", Integer.toString(port)).start();
        processes.add(process);
        assertThat(process.errorReader().readLine()).contains(" serves ");
        return process;
    }
}
