package org.quorate.systemtest.ordinary;

import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Needs;

/** Tests that share one cluster. Its logs go to {@code target/NAME}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OneCluster {
    Cluster cluster;
    private final Layout layout;
    private final String name;

    OneCluster(Layout layout, String name) {
        this.layout = layout;
        this.name = name;
    }

    @BeforeAll
    void boot(@TempDir Path folder) throws IOException {
        if (layout.hasWatchdogs()) {
            BladeWatchdog.require();
        } else {
            Needs.packagedFenceAgent();
        }
        Needs.programs("bindfs", "arping");
        Needs.namespaces(false);
        cluster = Cluster.build(layout, folder, this::prepare);
        cluster.boot();
    }

    /** Changes the folder that becomes each node's disk. */
    void prepare(Path disk) throws IOException {}

    @AfterAll
    void close() throws IOException {
        try (var closing = cluster) {
            if (closing != null) {
                closing.report(Path.of("target", name));
            }
        }
    }

    Blade owner() {
        return cluster.owner().orElseThrow();
    }

    /** Writes /tmp/new.conf on the first node, with the version after the one in force. */
    void draft(String conf) {
        sh(cluster.nodes().getFirst(), """
                version=$(cman_tool version | sed 's/.* config //')
                sed "s/config_version=.1./config_version='$((version + 1))'/" > /tmp/new.conf <<'END'
                """ + conf + "END");
    }

    void update(String conf, String options) {
        draft(conf);
        sh(cluster.nodes().getFirst(), "ccs_tool update " + options + " /tmp/new.conf");
    }
}
