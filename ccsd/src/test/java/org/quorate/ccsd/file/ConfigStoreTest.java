package org.quorate.ccsd.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Paths;

/** The staged file, when the live file is replaced by other means. */
class ConfigStoreTest {
    @TempDir
    private Path folder;

    @Test
    void adoptingAVersionKeepsTheStagedUpdate() throws Exception {
        var paths = new Paths(folder);
        var store = new ConfigStore(paths);
        store.activate(version(1));
        store.stage(version(3));
        store.activate(version(2));
        store.activateStaged(version(3));
        assertThat(store.read().candidate()).isEqualTo(version(3).candidate());
    }

    @Test
    void rewriteAfterAFailedRenameLeavesNoStagedFile() throws Exception {
        var paths = new Paths(folder);
        var store = new ConfigStore(paths);
        store.stage(version(2));
        store.activate(version(2));
        assertThat(Files.list(paths.configFolder())).containsExactly(paths.clusterConf());
    }

    private static Document version(int number) throws Exception {
        return Document.of(("<cluster name=\"alpha\" config_version=\"" + number + "\"><clusternodes>"
                + "<clusternode name=\"n1\" nodeid=\"1\"/></clusternodes></cluster>")
                .getBytes(StandardCharsets.UTF_8), "cluster.conf");
    }
}
