package org.quorate.arbiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.quorate.arbiter.RunningServer.PATIENCE;
import static org.quorate.arbiter.RunningServer.request;
import static org.quorate.arbiter.RunningServer.write;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Messages;
import org.quorate.wire.arbiter.NodeEnd;
import org.quorate.wire.arbiter.Refusal;

/** The order of writes, bad requests and the limits. {@link StoreTest} has the files. */
class ServerTest {
    private static final Limits SMALL = new Limits(2, 3, 2, Duration.ofSeconds(5), Duration.ofSeconds(60));

    @TempDir
    private Path path;
    private StoreFolder folder;
    private ArbiterKey shop;
    private RunningServer server;

    @BeforeEach
    void start() throws IOException {
        folder = new StoreFolder(path);
        shop = folder.add("shop", 9);
        server = new RunningServer(folder, SMALL);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void showsAWriteToTheNodesOfItsClusterOnly() throws IOException {
        write(server.login(shop, 1), "one");
        assertThat(write(server.login(shop, 2), "two")).containsExactly("one", "two");
        assertThat(write(server.login(folder.add("bank", 9), 2), "other")).containsExactly("", "other");
    }

    /** The election rests on this. */
    @Test
    void ofTwoNodesThatWriteAtOnceOneSeesTheOther() throws Exception {
        var first = server.login(shop, 1);
        var second = server.login(shop, 2);
        for (int round = 0; round < 100; round++) {
            String claim = "claim " + round;
            var other = new FutureTask<>(() -> write(second, claim));
            Thread.startVirtualThread(other);
            assertThat(new String[] {write(first, claim).getLast(), other.get().getFirst()}).contains(claim);
        }
    }

    @Test
    void aLateWriteOfAnAbandonedConnectionChangesNothing() throws IOException {
        var abandoned = server.login(shop, 1);
        var greeted = server.greet(shop, 1);
        var current = server.login(shop, 1);
        write(current, "new");

        assertThatIOException().isThrownBy(() -> write(abandoned, "late"));
        assertRefused(Refusal.Reason.MALFORMED, () -> write(greeted, "late"));
        assertThat(write(current, "")).containsExactly("new", "");
    }

    /** Closing the socket is not enough: the request may have been read already, and wait for its turn. */
    @Test
    void aLateWriteThatHasArrivedAlreadyChangesNothing() throws IOException {
        try (var store = new ClusterStore(folder.open("shop", true)); var abandoned = new Socket();
                var current = new Socket()) {
            store.admit(1, abandoned);
            store.admit(1, current);
            assertThatIOException().isThrownBy(() -> store.serve(1, abandoned, request(0, "late")));
            assertThat(store.serve(1, current, request(0, "")).writes()).isZero();
        }
    }

    @Test
    void aChangedOrReplayedRequestChangesNothing() throws Exception {
        var conversation = writeThroughRelay(-1, false);
        assertThat(write(server.login(shop, 1), "new")).containsExactly("new", "");
        var before = Files.readAllBytes(path.resolve("shop.store"));

        assertThat(answerTo(conversation)).isEqualTo(Refusal.Reason.WRONG_SEAL);
        for (int position = 0; position < conversation.length; position++) {
            writeThroughRelay(position, false);
        }
        assertThat(Files.readAllBytes(path.resolve("shop.store"))).isEqualTo(before);
    }

    @Test
    void aRequestThatIsRepeatedInItsConnectionCountsOnce() throws Exception {
        writeThroughRelay(-1, true);
        assertThat(server.login(shop, 1).ask(request(0, "")).writes()).isOne();
        assertThat(server.log).anyMatch(line -> line.contains("replayed"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # what             | bytes; N is a nonce                   | refusal
        HTTP               | 47455420                              | MALFORMED
        a negative length  | ffffffff                              | MALFORMED
        an empty frame     | 00000000                              | MALFORMED
        a later version    | 0000001a 51415242 02 01 N 73686f70    | MALFORMED
        node 0             | 0000001a 51415242 01 00 N 73686f70    | MALFORMED
        node 17            | 0000001a 51415242 01 11 N 73686f70    | MALFORMED
        a slash in a name  | 0000001a 51415242 01 01 N 2e2e2f70    | MALFORMED
        a line in a name   | 0000001a 51415242 01 01 N 730a6f70    | MALFORMED
        another cluster    | 0000001a 51415242 01 01 N 62616e6b    | UNKNOWN_CLUSTER
        no seal            | 0000001a 51415242 01 01 N 73686f70 00000000 | WRONG_SEAL
        too large a block  | 0000001a 51415242 01 01 N 73686f70 00001029 | MALFORMED
        """)
    void refusesBadInputAndGoesOn(String what, String bytes, Refusal.Reason reason) throws IOException {
        var node = server.login(shop, 1);
        var input = HexFormat.of().parseHex(bytes.replace("N", "00".repeat(Messages.NONCE_BYTES)).replace(" ", ""));
        assertThat(answerTo(input)).as(what).isEqualTo(reason);
        assertThat(answerTo(input)).isEqualTo(reason);

        assertThat(server.log).filteredOn(line -> line.startsWith("refused")).hasSize(1);
        assertThat(write(node, "x".repeat(Messages.BLOCK_BYTES)).getFirst()).hasSize(Messages.BLOCK_BYTES);
    }

    @Test
    void theKeyOfAnotherClusterDisturbsNoNode() throws IOException {
        var node = server.login(shop, 1);
        var forged = new ArbiterKey("shop", folder.add("bank", 9).secret());
        assertRefused(Refusal.Reason.WRONG_SEAL, () -> server.login(forged, 1));
        assertThat(write(node, "one")).containsExactly("one", "");
    }

    @Test
    void limitsTheSessionsButLetsANodeReplaceItsOwn() throws IOException {
        for (int node = 1; node <= SMALL.sessions(); node++) {
            server.login(shop, node);
        }
        assertRefused(Refusal.Reason.FULL, () -> server.login(shop, 4));
        assertThat(write(server.login(shop, 1), "one")).containsExactly("one", "");
    }

    @Test
    void limitsTheClusters() throws IOException {
        server.login(shop, 1);
        server.login(folder.add("bank", 9), 1);
        assertThatIOException().isThrownBy(() -> folder.add("mail", 2)).withMessageContaining("which is the limit");
        var mail = folder.add("mail", 9);
        assertRefused(Refusal.Reason.FULL, () -> server.login(mail, 1));

        folder.remove("bank");
        assertThat(write(server.login(mail, 1), "one")).containsExactly("one", "");
    }

    @Test
    void silentConnectionsMakeWayAndEndInTime() throws IOException {
        try (var oldest = connect(); var _ = connect(); var newest = connect()) {
            assertThat(oldest.getInputStream().read()).isNegative();
            var node = server.login(shop, 1);

            server.advanceTo(SMALL.login());
            assertThat(newest.getInputStream().read()).isNegative();
            assertThat(write(node, "one")).containsExactly("one", "");

            try (var witness = connect()) {
                server.greet(shop, 2);
                server.advanceTo(SMALL.login().plus(SMALL.idle()));
                assertThat(witness.getInputStream().read()).isNegative();
            }
            assertThatIOException().isThrownBy(() -> write(node, "idle for too long"));
        }
    }

    /** Something that a node does. */
    interface Step {
        void run() throws IOException;
    }

    static void assertRefused(Refusal.Reason reason, Step step) {
        assertThatIOException().isThrownBy(step::run)
                .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(refusal.reason()).isEqualTo(reason));
    }

    private Socket connect() throws IOException {
        var socket = new Socket();
        socket.connect(server.address());
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    /** The refusal that ends the server's answer to these bytes. */
    private Refusal.Reason answerTo(byte[] bytes) throws IOException {
        try (var socket = connect()) {
            socket.getOutputStream().write(bytes);
            var in = socket.getInputStream();
            int length = ByteBuffer.wrap(in.readNBytes(Integer.BYTES)).getInt();
            while (length >= 0) {
                in.skipNBytes(length);
                length = ByteBuffer.wrap(in.readNBytes(Integer.BYTES)).getInt();
            }
            return Refusal.Reason.values()[-1 - length];
        }
    }

    /** Lets node 1 write through a relay that changes one byte or repeats the write. Returns what the node sent. */
    private byte[] writeThroughRelay(int changed, boolean repeats) throws Exception {
        var sent = new ByteArrayOutputStream();
        try (var relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()); var arbiter = connect()) {
            var node = Thread.startVirtualThread(() -> writeOnce((InetSocketAddress) relay.getLocalSocketAddress()));
            try (var accepted = relay.accept()) {
                var back = Thread.startVirtualThread(() -> copy(arbiter, accepted));
                boolean intact = true;
                for (int frames = 0; frames < 3 && intact; frames++) {
                    var frame = nextFrame(accepted);
                    int at = changed - sent.size();
                    sent.write(frame);
                    if (at >= 0 && at < frame.length) {
                        frame[at] ^= 2;
                        // After a changed length, the arbiter may wait for more.
                        intact = at >= Integer.BYTES;
                    }
                    arbiter.getOutputStream().write(frame);
                    if (repeats && frames == 2) {
                        arbiter.getOutputStream().write(frame);
                    }
                }
                arbiter.shutdownOutput();
                back.join();
            } catch (SocketException refused) {
                assertThat(changed).as("%s", refused).isNotNegative();
            }
            node.join();
        }
        return sent.toByteArray();
    }

    private static byte[] nextFrame(Socket from) throws IOException {
        var head = from.getInputStream().readNBytes(Integer.BYTES);
        if (head.length == 0) {
            throw new SocketException("the node has given up");
        }
        int length = ByteBuffer.wrap(head).getInt();
        return ByteBuffer.allocate(head.length + length).put(head).put(from.getInputStream().readNBytes(length))
                .array();
    }

    private void writeOnce(InetSocketAddress address) {
        try (var end = NodeEnd.connect(address, shop, 1, PATIENCE)) {
            write(end, "");
            write(end, "old");
        } catch (IOException refused) {
            // The test looks at the store.
            return;
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException ended) {
            return;
        }
    }
}
