package org.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledJarsTest {
    private static final byte[] CONTENT = {1, 2, 3};

    @TempDir
    private Path folder;

    @Test
    void copiesLibrariesUnchanged() throws IOException {
        Path jar = jar(CONTENT);
        Path copy = folder.resolve("copy.jar");
        InstalledJars.copy(jar, copy);
        assertThat(copy).hasSameBinaryContentAs(jar);
    }

    @Test
    void ownJarsDoNotDependOnTheBuilder() throws IOException {
        Path one = installedAfterBuild("Build-Jdk-Spec: 25\nClass-Path: a.jar\n", "rw-r--r--");
        Path other = installedAfterBuild("Class-Path: a.jar\nBuild-Jdk-Spec: 25\nBuild-Tool-Jdk-Spec: 17\n",
                "rw-------");

        assertThat(one).hasSameBinaryContentAs(other);
        assertThat(Files.getLastModifiedTime(one)).isEqualTo(Files.getLastModifiedTime(other));
        try (var jar = new JarFile(one.toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Class-Path")).isEqualTo("a.jar");
            assertThat(jar.getInputStream(jar.getEntry("A.class"))).hasBinaryContent(CONTENT);
        }
    }

    private Path installedAfterBuild(String attributes, String mode) throws IOException {
        Path built = Files.createTempDirectory(folder, "build").resolve("quorate-a.jar");
        try (var zip = FileSystems.newFileSystem(built, Map.of("create", true, "enablePosixFileAttributes", true))) {
            Files.createDirectory(zip.getPath("META-INF"));
            Files.writeString(zip.getPath(JarFile.MANIFEST_NAME), "Manifest-Version: 1.0\n" + attributes);
            Files.setPosixFilePermissions(Files.write(zip.getPath("A.class"), CONTENT),
                    PosixFilePermissions.fromString(mode));
        }
        Path tree = Files.createTempDirectory(folder, "tree");
        InstalledJars.main(new String[] {tree.toString(), built.toString()});
        return tree.resolve("quorate-a.jar");
    }

    private Path jar(byte[] content) throws IOException {
        Path jar = folder.resolve("one.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("A.class"));
            out.write(content);
        }
        return jar;
    }
}
