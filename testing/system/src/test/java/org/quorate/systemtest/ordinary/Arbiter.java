package org.quorate.systemtest.ordinary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;
import org.quorate.demo.site.Station;
import org.quorate.systemtest.kit.Build;

/** A quorate-arbiter whose stores are in this folder. */
record Arbiter(Path folder) {
    private static final Duration COMMAND = Duration.ofSeconds(30);
    private static final String PROGRAM = Build.TREE + "/usr/sbin/quorate-arbiter";

    /** Enrols the cluster, and puts its key on the nodes' disk. */
    void enrol(Path disk) throws IOException {
        Files.writeString(disk.resolve("etc/cluster/arbiter.key"),
                Output.of(COMMAND, List.of("env", "QUORATE_ROOT=" + folder, PROGRAM, "add", "ordinary")).text());
    }

    void start(Station host) {
        try {
            // The shell stays: nsenter would stop together with its child, and nobody would wake it.
            host.start("sh", "-c", "QUORATE_ROOT=$0 $1 serve >> $0/log 2>&1 & echo $! > $0/pid; wait",
                    folder.toString(), PROGRAM);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void signal(Station host, String signal) {
        host.run(COMMAND, "sh", "-c", "kill -$1 $(cat $0/pid)", folder.toString(), signal).text();
    }
}
