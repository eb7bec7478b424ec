package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paths through {@code home}, which belongs to nobody. Root's {@code closed} must stay as it is. */
@Tag("system")
class UserPathsTest {
    @TempDir
    private Path folder;
    private Installed node;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Namespace.isRoot(), "only root may act as another user");
        node = new Installed(folder);
        sh("mkdir -m 755 home own disk closed closed/empty; chown nobody home own");
    }

    @AfterEach
    void rootsDirectoryIsUntouched() {
        if (node != null) {
            try (var _ = node) {
                assertThat(sh("find closed -printf '%p %u %m,'")).isEqualTo("closed root 755,closed/empty root 755,");
            }
        }
    }

    private String sh(String line) {
        return node.sh("cd " + folder + "; " + line).strip();
    }

    @ParameterizedTest(name = "{1} after {0}")
    @CsvSource(delimiter = '|', textBlock = """
        true                                         | disk/a b/c   | true
        ln -s disk link                              | link/a       | true
        ln -s $PWD/disk/new link                     | link         | true
        true                                         | home/a/b     | true
        mkdir home/a; mount -t tmpfs new home/a      | home/a       | true
        ln -s ../own home/a                          | home/a/b     | true
        mkdir home/a; touch home/a/secret            | home/a       | false
        ln -s ../closed/new home/a                   | home/a       | false
        ln -s ../closed/empty home/a                 | home/a/      | false
        ln -s ../closed home/a                       | home/a/new   | false
        ln -s ../closed home/a; ln -s home/a link    | link/empty   | false
        chmod 775 disk; ln -s ../closed disk/a       | disk/a/new   | false
        chmod 1777 disk; ln -s ../closed disk/a; chown -h nobody disk/a | disk/a/new | false
        ln -s link link                              | link         | false
        """)
    void handsOverOnlyWhatTheUserCannotChoose(String setup, String path, boolean given) {
        sh(setup);
        for (String shell : new String[] {"sh", "bash --posix"}) {
            assertThat(sh(("%s -c '. $0/ocf-shellfuncs; . $0/path-shellfuncs; make_directory_for nobody 700 \"$1\""
                    + " && stat -L -c %%U:%%a \"$1\"' %s '%s/%s' || :").formatted(shell, Program.AGENTS, folder, path)))
                    .contains(given ? "nobody:700" : "cannot give");
        }
    }

    @ParameterizedTest(name = "a link to {0}")
    @CsvSource({"closed/new, 1", "closed, 1", "own, 0", "disk, 0"})
    void aUsersLinkNeitherCreatesNorCoversRootsDirectory(String target, int status) throws IOException {
        node.mountMemoryForSharedTypes();
        sh("ln -s ../" + target + " home/a; chown -h nobody home/a");
        var start = node.agent("netfs", "start", Map.of("host", "h", "export", "/e", "mountpoint", folder + "/home/a"));
        assertThat(start.status()).as(start.output()).isEqualTo(status);
    }
}
