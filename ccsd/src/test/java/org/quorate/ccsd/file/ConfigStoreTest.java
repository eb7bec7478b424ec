package org.quorate.ccsd.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Paths;

/** The files in /etc/cluster, when somebody else replaces the live one. */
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

    @ParameterizedTest
    @CsvSource({"cluster.conf, rw-r-----", "cluster.conf.bak, rw-r-----", "authkey, rw-r-----", "check.sh, rw-r--r--"})
    void readingClosesTheSecretsToOtherUsers(String name, String rights) throws Exception {
        var paths = new Paths(folder);
        var store = new ConfigStore(paths);
        store.activate(version(1));
        var file = Files.write(paths.configFolder().resolve(name), version(1).bytes());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        store.read();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo(rights);
    }

    private static Document version(int number) throws Exception {
        return Document.of(("<cluster name=\"alpha\" config_version=\"" + number + "\"><clusternodes>"
                + "<clusternode name=\"n1\" nodeid=\"1\"/></clusternodes></cluster>")
                .getBytes(StandardCharsets.UTF_8), "cluster.conf");
    }
}
