package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The classes that a node gets. */
@Tag("installed")
class JarsTest {
    @Test
    void noJarHasTheProgramsOfTheBuild() throws IOException {
        Needs.tree();
        var packages = new ArrayList<String>();
        try (var jars = Files.newDirectoryStream(Build.TREE.resolve("usr/lib/quorate"), "*.jar")) {
            for (Path jar : jars) {
                packages.addAll(packages(jar));
            }
        }

        assertThat(packages).contains("org/quorate/tools/admin/setup")
                .doesNotContain("org/quorate/packaging", "org/quorate/dist", "org/commonmark/parser");
    }

    private static List<String> packages(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class"))
                    .map(name -> name.replaceFirst("/[^/]*$", "")).distinct().toList();
        }
    }
}
