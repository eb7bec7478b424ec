package org.quorate.systemtest.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.arbiter.Arbiter;
import org.quorate.system.Paths;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;
import org.quorate.testing.Loopback;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Messages;
import org.quorate.wire.arbiter.NodeEnd;

/** The memory of the installed arbiter while 100 clusters of two nodes write once a second. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class ArbiterMemoryTest {
    private static final int CLUSTERS = 100;
    private static final int SECONDS = Integer.getInteger("quorate.seconds", 60);
    /** More than a block with the voting records of two nodes. */
    private static final int BLOCK_BYTES = 800;
    /** The peak in docs/dev/arbiter.md, and a margin for the compiler's timing. */
    private static final int LIMIT_KIBIBYTES = 46 * 1024;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path root;

    @Test
    void servesAHundredClustersInThePublishedMemory() throws Exception {
        Needs.tree();
        var address = Loopback.claim().socket(1);
        var log = root.resolve("log");
        var builder = new ProcessBuilder(Build.TREE + "/usr/sbin/quorate-arbiter", "serve", "-b",
                address.getHostString(), "-p", Integer.toString(address.getPort())).redirectError(log.toFile());
        builder.environment().put(Paths.ENVIRONMENT, root.toString());
        var server = builder.start();
        try {
            await().atMost(LIMIT).until(() -> Files.readString(log).contains(" serves "));
            var nodes = connectAll(address);
            var cpuBefore = server.info().totalCpuDuration().orElseThrow();
            long start = System.nanoTime();
            long alone = 0;
            for (int write = 0; write < SECONDS * nodes.size(); write++) {
                LockSupport.parkNanos(start + TimeUnit.SECONDS.toNanos(write) / nodes.size() - System.nanoTime());
                nodes.get(write % nodes.size()).ask(new Messages.Request(0, ByteBuffer.allocate(BLOCK_BYTES)));
                alone = write % 50 == 0 ? Math.max(alone, kibibytesAlone(server)) : alone;
            }
            System.out.printf("arbiter: at most %.1f MiB PSS as the only Java, %d ms CPU in %d s%n", alone / 1024.0,
                    server.info().totalCpuDuration().orElseThrow().minus(cpuBefore).toMillis(),
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
            assertThat(alone).isLessThanOrEqualTo(LIMIT_KIBIBYTES);
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    private List<NodeEnd> connectAll(InetSocketAddress address) throws IOException {
        var nodes = new ArrayList<NodeEnd>();
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            var key = new ByteArrayOutputStream();
            new Arbiter(new Paths(root), new PrintStream(key), System.err).run(List.of("add", "cluster" + cluster));
            for (int node = 1; node <= 2; node++) {
                nodes.add(NodeEnd.connect(address, ArbiterKey.parse(key.toString(UTF_8)).orElseThrow(), node, LIMIT));
                nodes.getLast().ask(new Messages.Request(0, ByteBuffer.allocate(0)));
            }
        }
        return nodes;
    }

    /** The PSS, but with the JDK's files counted in full: on an arbiter's machine, no other Java shares them. */
    private static long kibibytesAlone(Process server) throws IOException {
        long sum = 0;
        String counted = "";
        for (String line : Files.readAllLines(Path.of("/proc/" + server.pid() + "/smaps"))) {
            if (!Character.isUpperCase(line.charAt(0))) {
                counted = line.matches(".*/(libc|libm|ld-linux[\\w-]*)\\.so.*") ? "Pss:" : "Rss:";
            } else if (line.startsWith(counted)) {
                sum += Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        return sum;
    }
}
