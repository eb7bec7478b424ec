package org.quorate.dist.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("unit")
class InstalledJarsTest {
    @TempDir
    private Path folder;

    @Test
    void upgradesOldClassesSoThatTheyStillRun() throws Exception {
        byte[] old = inFormat(ClassFile.JAVA_5_VERSION, classFile());
        Path copy = folder.resolve("copy.jar");
        InstalledJars.copy(jar(old), copy);
        try (URLClassLoader loader = new URLClassLoader(new URL[] {copy.toUri().toURL()}, null)) {
            byte[] renewed = loader.getResourceAsStream(Branching.class.getName().replace('.', '/') + ".class")
                    .readAllBytes();
            assertThat(ClassFile.of().parse(renewed).majorVersion()).isEqualTo(ClassFile.latestMajorVersion());
            assertThat(ClassFile.of().verify(renewed)).isEmpty();
            Object answer = loader.loadClass(Branching.class.getName()).getMethod("longest", String[].class)
                    .invoke(null, (Object) new String[] {"a", "ccc", "bb"});
            assertThat(answer).isEqualTo("ccc");
        }
    }

    @Test
    void copiesCurrentLibrariesUnchanged() throws IOException {
        Path jar = jar(classFile());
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
            assertThat(jar.getInputStream(jar.getEntry("A.class"))).hasBinaryContent(classFile());
        }
    }

    private Path installedAfterBuild(String attributes, String mode) throws IOException {
        Path built = Files.createTempDirectory(folder, "build").resolve("quorate-a.jar");
        try (var zip = FileSystems.newFileSystem(built, Map.of("create", true, "enablePosixFileAttributes", true))) {
            Files.createDirectory(zip.getPath("META-INF"));
            Files.writeString(zip.getPath(JarFile.MANIFEST_NAME), "Manifest-Version: 1.0\n" + attributes);
            Files.setPosixFilePermissions(Files.write(zip.getPath("A.class"), classFile()),
                    PosixFilePermissions.fromString(mode));
        }
        Path tree = Files.createTempDirectory(folder, "tree");
        InstalledJars.main(new String[] {tree.toString(), built.toString()});
        return tree.resolve("quorate-a.jar");
    }

    private static byte[] classFile() throws IOException {
        try (var in = Branching.class.getResourceAsStream("InstalledJarsTest$Branching.class")) {
            return in.readAllBytes();
        }
    }

    private static byte[] inFormat(int major, byte[] content) {
        ClassFile withoutMaps = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        return withoutMaps.transformClass(withoutMaps.parse(content),
                ClassTransform.endHandler(type -> type.with(ClassFileVersion.of(major, 0))));
    }

    private Path jar(byte[] content) throws IOException {
        Path jar = folder.resolve("one.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(Branching.class.getName().replace('.', '/') + ".class"));
            out.write(content);
            out.closeEntry();
        }
        return jar;
    }

    /** Has branches and loops, which are what needs stack maps. */
    public static final class Branching {
        private Branching() { }

        /** The first of the longest. */
        public static String longest(String[] texts) {
            String found = "";
            for (String text : texts) {
                if (text.length() > found.length()) {
                    found = text;
                }
            }
            return found;
        }
    }
}
