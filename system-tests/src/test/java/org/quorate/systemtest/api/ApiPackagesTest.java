package org.quorate.systemtest.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.api.ccs.change.ClusterChange;
import org.quorate.api.cman.Epoch;
import org.quorate.config.ClusterConfig;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Releases;

/** Each installed jar keeps what it had of the packages {@code org.quorate.api} in the last release. */
@Tag("system")
@Tag("api")
class ApiPackagesTest {
    @TempDir
    private Path folder;

    @Test
    void noJarBreaksAProgramOfTheLastRelease() throws Exception {
        var before = apiByJar(Releases.tree(Releases.LAST));
        var today = apiByJar(Build.TREE);
        assertThat(before).containsKeys("quorate-client.jar", "quorate-common.jar");
        assertThat(today.keySet()).containsAll(before.keySet());

        var breaks = new ArrayList<String>();
        for (String jar : before.keySet()) {
            LibraryBreaks.between(before.get(jar), today.get(jar)).forEach(line -> breaks.add(jar + ": " + line));
        }

        assertThat(breaks).as("keep what was there, and add a method or type beside it").isEmpty();
    }

    @Test
    void seesThePackagesOutsideTheClientLibrary() throws Exception {
        var jars = apiByJar(Releases.tree(Releases.LAST));

        assertThat(LibraryBreaks.between(jars.get("quorate-common.jar"), jars.get("quorate-client.jar")))
                .anyMatch(line -> line.startsWith(ClusterChange.class.getName() + ": CLASS_REMOVED"));
    }

    @Test
    void clusterChangeHasTheConstructorOfTheThirdRelease() throws Exception {
        var constructor = ClusterChange.class.getConstructor(Epoch.class, ClusterConfig.class, ClusterConfig.class);

        assertThat(constructor.newInstance(Epoch.NONE, null, null).quorum()).isEmpty();
    }

    /** By the jar's name: its API alone, with all jars of the tree as dependencies. */
    private Map<String, Library> apiByJar(Path tree) throws IOException {
        var libraries = new TreeMap<String, Library>();
        var jars = Library.jarsOf(tree);
        for (Path jar : jars) {
            try (var zip = new ZipFile(jar.toFile())) {
                var api = zip.stream().filter(entry -> entry.getName().matches("org/quorate/api/.*\\.class")).toList();
                if (!api.isEmpty()) {
                    libraries.put(jar.getFileName().toString(), new Library(copy(zip, api), jars));
                }
            }
        }
        return libraries;
    }

    private Path copy(ZipFile zip, List<? extends ZipEntry> entries) throws IOException {
        Path jar = Files.createTempFile(folder, "api", ".jar");
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (var entry : entries) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                zip.getInputStream(entry).transferTo(out);
            }
        }
        return jar;
    }
}
