package org.quorate.benchmarks.lock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.quorate.api.dlm.DlmClient;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.Victim;

/**
 * Measures dlmd with many locks: their memory, the end of a large client, the death of a node, and the limit.
 *
 * <p>{@code LockScale WORK-DIRECTORY scale|limit}
 */
public final class LockScale {
    private static final int LARGE_CLIENT = 100_000;
    private static final int PER_NODE = 333_334;
    private static final int IN_FLIGHT = 2000;

    private final QuorateLocks cluster;

    private LockScale(Path work) {
        cluster = new QuorateLocks(work, 0);
    }

    /** Prints the results. */
    public static void main(String[] words) throws Exception {
        var scale = new LockScale(Path.of(words[0]));
        if (words[1].equals("limit")) {
            scale.limit();
        } else {
            scale.largeClient();
            scale.nodeDeath();
        }
    }

    private void limit() throws Exception {
        int count = 1 << 20;
        var client = hold(1, "limit-", count, LockMode.EX);
        var refusal = client.lock(LockResource.of("bench", "more"), _ -> { }).request(LockMode.EX)
                .handle((granted, refused) -> refused == null ? granted.toString() : refused.getMessage()).get();
        System.out.println(count + " locks on one node, " + (heapBytes(1) >> 20) + " MiB; one more: " + refusal);
    }

    private void largeClient() throws Exception {
        longestPairMillis(1, () -> { });
        long master = heapBytes(2);
        long holder = heapBytes(1);
        var first = hold(2, "large-", LARGE_CLIENT, LockMode.NL);
        var large = hold(1, "large-", LARGE_CLIENT, LockMode.EX);
        long usual = longestPairMillis(2, () -> { });
        long local = longestPairMillis(2, first);
        System.out.println("heap per lock, with the directory share: " + (heapBytes(2) - master) / LARGE_CLIENT
                + " bytes on the master, " + (heapBytes(1) - holder) / LARGE_CLIENT + " on the holder's node");
        System.out.println("a client ends with 100,000 locks; longest pair of another: " + longestPairMillis(1, large)
                + " ms (remote master), " + local + " ms (local master), " + usual + " ms when nobody ends");
    }

    /** Over four seconds, at the start of which another client is closed. */
    private long longestPairMillis(int node, AutoCloseable ending) throws Exception {
        // A collection of the locks that this process holds would count as a delay of dlmd.
        System.gc();
        try (var client = cluster.connect(node); var closer = Executors.newSingleThreadScheduledExecutor()) {
            var closed = closer.schedule(() -> {
                ending.close();
                return null;
            }, 100, TimeUnit.MILLISECONDS);
            long start = System.nanoTime();
            long longest = 0;
            for (long last = start; last - start < Duration.ofSeconds(4).toNanos(); last = System.nanoTime()) {
                client.withLock("probe-" + node, () -> { });
                longest = Math.max(longest, System.nanoTime() - last);
            }
            closed.get();
            return Duration.ofNanos(longest).toMillis();
        }
    }

    private void nodeDeath() throws Exception {
        var survivor = hold(1, "one-", PER_NODE, LockMode.EX);
        hold(2, "two-", PER_NODE, LockMode.EX);
        hold(3, "three-", PER_NODE, LockMode.EX);
        var waiting = survivor.lock(LockResource.of("bench", "three-0"), _ -> { }).request(LockMode.EX);
        var failure = new CompletableFuture<Victim>();
        try (var cman = CmanClient.connect(cluster.paths(1), "benchmark", event -> {
            if (event instanceof CmanEvent.EpochInstalled(var epoch)) {
                epoch.victims().forEach(failure::complete);
            }
        })) {
            cman.subscribe(false);
            for (var daemon : List.of("dlmd", "cmand")) {
                ProcessHandle.of(pid(3, daemon)).ifPresent(ProcessHandle::destroyForcibly);
            }
            var victim = failure.get(1, TimeUnit.MINUTES);
            long fenced = System.nanoTime();
            cman.reportFenced(victim.id(), victim.failedAt(), "benchmark");
            var status = waiting.get(1, TimeUnit.MINUTES).status();
            System.out.println("a node dies, a million locks on three, fenced at once: its lock is " + status
                    + " after " + Duration.ofNanos(System.nanoTime() - fenced).toMillis() + " ms");
        }
    }

    private DlmClient hold(int node, String prefix, int count, LockMode mode) throws Exception {
        var client = DlmClient.connect(cluster.paths(node).socket("dlmd"), "benchmark", _ -> { });
        client.openLockspace("bench");
        for (int from = 0; from < count; from += IN_FLIGHT) {
            var batch = IntStream.range(from, Math.min(count, from + IN_FLIGHT))
                    .mapToObj(i -> client.lock(LockResource.of("bench", prefix + i), _ -> { }).request(mode)).toList();
            for (var request : batch) {
                if (request.get(1, TimeUnit.MINUTES).status() != LockStatus.GRANTED) {
                    throw new IOException("not granted: " + request.get());
                }
            }
        }
        return client;
    }

    private long pid(int node, String daemon) throws IOException {
        return Long.parseLong(Files.readString(cluster.paths(node).socket(daemon).resolveSibling(daemon + ".pid"))
                .strip());
    }

    /** The size of the live objects of a dlmd, from its class histogram. Fillers are gaps left by dead ones. */
    private long heapBytes(int node) throws IOException {
        var jcmd = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd", Long.toString(pid(node, "dlmd")),
                "GC.class_histogram").start();
        return jcmd.inputReader().lines().map(line -> line.strip().split(" +"))
                .filter(row -> row.length > 3 && row[0].endsWith(":") && !row[3].contains("jdk.internal.vm.Filler"))
                .mapToLong(row -> Long.parseLong(row[2])).sum();
    }
}
