package org.quorate.systemtest.qdisk;

import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.quorate.systemtest.kit.Host;

/** The third host of a {@link DiskCluster} of two, which runs quorate-arbiter. */
record ArbiterHost(Host host) {
    static final String QUORUMD = "<quorumd arbiter='10.77.0.3' status_file='/run/cluster/status'/>";

    /** Enrols the cluster, and gives its nodes the key. */
    void enrol(List<Host> nodes) throws Exception {
        String key = host.run("quorate-arbiter", "add", "disk").well().out();
        for (var node : nodes) {
            Files.writeString(node.root().resolve("etc/cluster/arbiter.key"), key);
        }
    }

    void start() throws Exception {
        var log = host.root().resolve("log");
        host.run("sh", "-c", "quorate-arbiter serve > $0 2>&1 & echo $! > $QUORATE_ROOT/pid", log.toString()).well();
        await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(log) && Files.readString(log).contains("port"));
    }

    void kill() throws Exception {
        host.run("sh", "-c", "cd $QUORATE_ROOT && kill -KILL $(cat pid) && rm pid log").well();
    }
}
