package org.quorate.systemtest.ordinary;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Tests that share three nodes with the {@link Workloads} and the {@link Differences}. */
abstract class OnDifferingNodes extends OneCluster {
    Differences differences;
    Workloads workloads;

    OnDifferingNodes(String name) {
        super(Layout.THREE, name);
    }

    @BeforeAll
    void install(@TempDir Path folder) throws Exception {
        Workloads.install(cluster.nodes());
        differences = Differences.install(cluster.nodes(), folder);
        workloads = new Workloads(cluster.nodes(), differences.shared().path(), differences.spool().path());
    }

    /** The disks outlast the nodes, because another test may get their names. */
    @AfterAll
    @Override
    void close() throws IOException {
        try {
            super.close();
        } finally {
            if (differences != null) {
                differences.close();
            }
        }
    }
}
