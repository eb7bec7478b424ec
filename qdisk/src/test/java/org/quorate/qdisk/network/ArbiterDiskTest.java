package org.quorate.qdisk.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.quorate.testing.Loopback.PORT;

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
import org.quorate.arbiter.Arbiter;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.protocol.cman.NodeId;
import org.quorate.qdisk.core.DiskState;
import org.quorate.qdisk.core.NetworkView;
import org.quorate.qdisk.core.NodeSet;
import org.quorate.qdisk.core.PackedText;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.qdisk.core.RecordArea;
import org.quorate.qdisk.core.StatusBlock;
import org.quorate.system.Paths;
import org.quorate.testing.Loopback;
import org.quorate.time.Moment;
import org.quorate.wire.arbiter.ArbiterKey;

/** Cycles on arbiters that are processes of their own, each at a loopback address. */
class ArbiterDiskTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId LAST = new NodeId(16);
    private static final RecordArea AREA = new RecordArea(0, 1, List.of(), PackedText.of("records").orElseThrow());

    private final Loopback network = Loopback.claim();
    private final String first = network.text(1);
    private final String second = network.text(2);
    @TempDir
    private Path folder;
    private final List<Process> processes = new ArrayList<>();
    /** What the arbiter's name resolves to. */
    private List<String> addresses = List.of(first);
    private ArbiterKey key;

    @BeforeEach
    void enrol() throws IOException {
        key = enrolAt(first);
    }

    @AfterEach
    void killAll() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void blocksAndRecordsOutlastAKilledArbiterWithoutAFailedCycle() throws IOException {
        serve(first);
        var disk = disk(ONE);
        write(disk, ONE, 1);
        killAll();
        serve(first);
        addresses = List.of();

        var read = disk.cycle(Optional.empty(), RecordArea.EMPTY, Moment.START);
        assertThat(read.blocks()).hasSize(16).containsEntry(ONE, block(ONE, 1))
                .containsEntry(LAST, StatusBlock.unused(LAST));
        assertThat(read.areas()).containsEntry(ONE, List.of(AREA, AREA))
                .containsEntry(LAST, List.of(RecordArea.EMPTY, RecordArea.EMPTY));
        addresses = List.of(first);
        assertThat(write(disk(LAST), LAST, 7).blocks()).containsValues(block(ONE, 1), block(LAST, 7));
    }

    @Test
    void anUnreachableArbiterGetsOneLine() throws IOException {
        assertFails(disk(ONE), "arbiter third:" + PORT + " (" + first + ") is unreachable (Connection refused");
        // The words in between differ from one JDK to the next.
        assertFails(disk(ONE), "); start quorate-arbiter there, and open TCP port " + PORT + " to it");
        try (var _ = new ServerSocket(PORT, 1, network.address(1))) {
            assertFails(disk(ONE, Duration.ofMillis(50)), "is unreachable (no answer within 50 ms)");
        }
        addresses = List.of();
        assertFails(disk(ONE), "the name of arbiter third does not resolve");
    }

    @Test
    void ofTwoArbitersBehindOneNameOnlyTheEnrolledOneCounts() throws IOException {
        var enrolled = serve(first);
        serve(second);
        addresses = List.of(second, first);
        var disk = disk(ONE);
        write(disk, ONE, 1);

        enrolled.destroyForcibly().onExit().join();
        assertFails(disk, second + ") does not know cluster shop; if two arbiters answer to this name, give each");
        enrolAt(second);
        assertFails(disk, second + ") has another key than this node's arbiter.key; if two arbiters answer");
        serve(first);
        assertThat(write(disk, ONE, 2).blocks()).containsValue(block(ONE, 2));
    }

    @Test
    void anOlderSnapshotCountsForNoNode() throws IOException {
        var store = folder.resolve(first).resolve("var/lib/quorate-arbiter/shop.store");
        serve(first);
        var disk = disk(ONE);
        write(disk, ONE, 1);
        var snapshot = Files.readAllBytes(store);
        write(disk, ONE, 2);
        killAll();
        Files.write(store, snapshot);
        serve(first);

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
        return new ArbiterDisk(new ArbiterLink(new ArbiterAddress("third", PORT), key, node, limit, host -> {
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
                Arbiter.class.getName(), "serve", "-b", address, "-p", Integer.toString(PORT)).start();
        processes.add(process);
        assertThat(process.errorReader().readLine()).contains(" serves ");
        return process;
    }
}
