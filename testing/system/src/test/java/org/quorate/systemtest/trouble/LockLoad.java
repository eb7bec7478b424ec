package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockSession;
import org.quorate.system.Paths;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;

/** A program on a host that takes locks without end, and prints how many milliseconds each request has waited. */
final class LockLoad {
    private static final int WARM_UP = 20;

    private final NamespaceHosts.Running running;
    private int read;

    /** Starts it, and waits until it has had its first locks. */
    LockLoad(Host host) throws IOException {
        running = host.begin(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-Xmx32m",
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
                LockLoad.class.getName());
        longestWait();
    }

    /** Every other name is contended. The rest are new, so that all nodes are asked as their directory. */
    public static void main(String[] args) throws Exception {
        try (var session = LockSession.open(Paths.ofSystem().socket("dlmd"), "load", 0, _ -> { })) {
            for (long count = 0; session.isOpen(); count++) {
                long began = System.nanoTime();
                session.acquire(count % 2 == 0 ? "shared" : "name-" + count, LockMode.EX).close();
                System.out.println(Duration.ofNanos(System.nanoTime() - began).toMillis());
                Thread.sleep(10);
            }
        }
    }

    /** Waits for some more grants; the longest wait since the last call. */
    Duration longestWait() throws IOException {
        int before = waits().size();
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() ->
                assertThat(waits().size()).as(Files.readString(running.err())).isGreaterThan(before + WARM_UP));
        var waits = waits();
        long longest = waits.subList(read, waits.size()).stream().mapToLong(Long::parseLong).max().orElseThrow();
        read = waits.size();
        return Duration.ofMillis(longest);
    }

    private List<String> waits() throws IOException {
        String text = Files.readString(running.out());
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }
}
