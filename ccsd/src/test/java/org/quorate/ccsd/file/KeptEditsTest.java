package org.quorate.ccsd.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ccsd.core.Basis;
import org.quorate.system.Paths;

/**
 * Somebody is editing cluster.conf when an update takes force: the work is kept beside it, however far it is.
 */
class KeptEditsTest {
    private static final String CONF = "<cluster name='a' config_version='%d'><clusternodes><clusternode name='n1' "
            + "nodeid='1'/></clusternodes>%s</cluster>";

    @TempDir
    private Path root;

    private Paths paths;
    private InForceFiles files;

    @BeforeEach
    void begin() throws Exception {
        paths = new Paths(root);
        files = new InForceFiles(paths, new ConfigStore(paths), document(1));
        files.activate(document(1), Basis.UNKNOWN);
    }

    private static Document document(int version) throws Exception {
        return Document.of(CONF.formatted(version, "").getBytes(StandardCharsets.UTF_8), "cluster.conf");
    }

    private void edit(String text) throws IOException {
        Files.writeString(paths.clusterConf(), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "<cluster name='a' config_version='1'><rm><service name='an-hour-of-work'/></rm></cluster>",
        "<cluster name='a' config_version='1'><rm><service name='an-hour-of-work'>",
        "<cluster name='a' config_version='2'><rm><service name='an-hour-of-work'/></rm></cluster>",
        "an-hour-of-work"})
    void savesTheEditedFile(String edited) throws Exception {
        edit(edited);
        files.activate(document(2), new Basis(1, true));
        try (var kept = Files.list(paths.configFolder())) {
            assertThat(kept).filteredOn(file -> !file.equals(paths.clusterConf())).singleElement()
                    .satisfies(file -> assertThat(file).hasContent(edited));
        }
        assertThat(new ConfigStore(paths).setAside()).hasSize(1);
    }

    @Test
    void neverOverwritesASavedFile() throws Exception {
        edit("first, config_version='7'");
        files.activate(document(2), new Basis(1, true));
        edit("second, config_version='7'");
        files.activate(document(3), new Basis(1, true));
        assertThat(paths.clusterConf().resolveSibling("cluster.conf.local-7")).hasContent("first, config_version='7'");
        assertThat(paths.clusterConf().resolveSibling("cluster.conf.local-7.2"))
                .hasContent("second, config_version='7'");
    }

    @Test
    void doesNotSaveAnUneditedFile() throws Exception {
        files.activate(document(2), new Basis(1, true));
        assertThat(new ConfigStore(paths).setAside()).isEmpty();
    }
}
