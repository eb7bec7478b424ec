package org.quorate.dlm;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.daemon.StartFailure;
import org.quorate.dlm.core.Tuning;
import org.quorate.dlm.net.Transport;
import org.quorate.system.Paths;
import org.quorate.testing.Loopback;
import org.quorate.wire.peer.PeerSockets;

/** Three real dlmds in this process, under a {@link FakeCluster}. */
final class ThreeDaemons implements Closeable {
    private final FakeCluster cluster = new FakeCluster();
    private final Map<Integer, Closeable> daemons = new TreeMap<>();
    private final Path directory;

    ThreeDaemons(Path directory) throws IOException, StartFailure {
        this.directory = directory;
        for (int node = 1; node <= 3; node++) {
            daemons.put(node, open(cluster.boot(node, directory)));
        }
    }

    /** Runs one such dlmd as a process, until its input ends. Its argument is the root directory. */
    public static void main(String[] words) throws IOException, StartFailure {
        try (var _ = open(new Paths(Path.of(words[0])))) {
            System.in.readAllBytes();
        }
    }

    private static Closeable open(Paths paths) throws StartFailure {
        return Dlmd.open(paths, "c", Tuning.of(Duration.ofMinutes(1)), Transport.available(), PeerSockets.open(),
                Loopback.PORT, _ -> { });
    }

    Path root(int node) {
        return directory.resolve("n" + node);
    }

    Path socket(int node) {
        return new Paths(root(node)).socket("dlmd");
    }

    void stop(int node) throws IOException {
        daemons.remove(node).close();
    }

    @Override
    public void close() throws IOException {
        for (var daemon : daemons.values()) {
            daemon.close();
        }
        cluster.close();
    }
}
