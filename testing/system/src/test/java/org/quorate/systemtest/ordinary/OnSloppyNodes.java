package org.quorate.systemtest.ordinary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Share;

/** The nodes of the {@link CarelessAdministrator}: they differ, and also have the sloppy scripts. */
abstract class OnSloppyNodes extends OnDifferingNodes {
    static final Path SITES = Build.HOME.resolve("testing/system/src/test/site");
    /** The commands of all shares of the nightly, with or without systemd. */
    private static final int COMMANDS = 200;

    OnSloppyNodes(String name) {
        super(name);
    }

    @Override
    void prepare(Path disk) throws IOException {
        copy(SITES.resolve("careless/disk"), disk);
        Files.writeString(disk.resolve("etc/cluster/cluster.conf"), CarelessAdministrator.configuration());
    }

    /** Copies a file, or merges a folder into another. */
    static void copy(Path source, Path target) {
        Output.of(Duration.ofSeconds(30), List.of("cp", "-aT", source.toString(), target.toString())).text();
    }

    void stormWithFreshSeed() throws IOException {
        long seed = Long.getLong("quorate.seed", System.currentTimeMillis());
        new CarelessAdministrator(cluster, differences, workloads, seed)
                .storm(Integer.getInteger("quorate.commands", COMMANDS / Share.ofThisRun().count()));
    }
}
