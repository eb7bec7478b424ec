package org.quorate.dist;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Copies jars into the installation tree: {@code InstalledJars DIRECTORY JAR...}
 *
 * <p>The jars that the build has written lose what depends on the builder: file modes, times, the order of entries and
 * the version of the JDK. Those are Quorate's own, and the one with {@link StackMaps}. Other jars stay unchanged.
 */
public final class InstalledJars {
    // Any moment will do if it is always the same: caches are bound to it.
    private static final FileTime THEN = FileTime.fromMillis(1_767_225_600_000L);

    private InstalledJars() {}

    /** Copies the jars and gives them a fixed modification time. */
    public static void main(String[] arguments) throws IOException {
        for (String name : List.of(arguments).subList(1, arguments.length)) {
            Path jar = Path.of(name);
            copy(jar, Path.of(arguments[0]).resolve(jar.getFileName()));
        }
    }

    static void copy(Path jar, Path copy) throws IOException {
        try (var in = new JarFile(jar.toFile())) {
            if (copy.getFileName().toString().matches("quorate-.*|picocli.jar")) {
                rewrite(in, copy);
            } else {
                Files.copy(jar, copy);
            }
        }
        Files.setLastModifiedTime(copy, THEN);
    }

    private static void rewrite(JarFile in, Path copy) throws IOException {
        try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
            out.putNextEntry(entry(JarFile.MANIFEST_NAME));
            withoutBuilder(in.getManifest()).write(out);
            for (String name : in.stream().map(JarEntry::getName).sorted().toList()) {
                if (!name.equals(JarFile.MANIFEST_NAME)) {
                    out.putNextEntry(entry(name));
                    in.getInputStream(in.getEntry(name)).transferTo(out);
                }
            }
        }
    }

    private static JarEntry entry(String name) {
        var entry = new JarEntry(name);
        entry.setTimeLocal(LocalDateTime.ofInstant(THEN.toInstant(), ZoneOffset.UTC));
        return entry;
    }

    private static Manifest withoutBuilder(Manifest manifest) {
        for (String name : List.of("Build-Jdk-Spec", "Build-Tool-Jdk-Spec", "Created-By")) {
            manifest.getMainAttributes().remove(new Attributes.Name(name));
        }
        return manifest;
    }
}
