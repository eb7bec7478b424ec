package org.quorate.dist.build;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ConstantPoolSharingOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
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
 * <p>Quorate's own jars lose what depends on the builder: file modes, and the version of the JDK that ran Maven.
 * Classes from before Java 6 get stack maps, without which a start-up cache leaves them out. Other jars stay unchanged.
 */
public final class InstalledJars {
    private static final int FIRST_WITH_STACK_MAPS = ClassFile.JAVA_6_VERSION;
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
            if (copy.getFileName().toString().startsWith("quorate-") || hasOldClasses(in)) {
                rewrite(in, copy);
            } else {
                Files.copy(jar, copy);
            }
        }
        Files.setLastModifiedTime(copy, THEN);
    }

    private static boolean hasOldClasses(JarFile jar) throws IOException {
        for (var entry : jar.stream().toList()) {
            if (isOldClass(entry, read(jar, entry))) {
                return true;
            }
        }
        return false;
    }

    private static void rewrite(JarFile in, Path copy) throws IOException {
        var hierarchy = ClassHierarchyResolver.ofResourceParsing(name -> open(in, name))
                .orElse(ClassHierarchyResolver.defaultResolver());
        var format = ClassFile.of(StackMapsOption.GENERATE_STACK_MAPS, ConstantPoolSharingOption.NEW_POOL,
                ClassFile.ClassHierarchyResolverOption.of(hierarchy));
        try (var out = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
            for (var entry : in.stream().toList()) {
                var plain = new JarEntry(entry.getName());
                plain.setTimeLocal(LocalDateTime.ofInstant(THEN.toInstant(), ZoneOffset.UTC));
                out.putNextEntry(plain);
                if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    withoutBuilder(in.getManifest()).write(out);
                } else {
                    byte[] content = read(in, entry);
                    out.write(isOldClass(entry, content) ? renew(format, content) : content);
                }
            }
        }
    }

    private static Manifest withoutBuilder(Manifest manifest) {
        manifest.getMainAttributes().remove(new Attributes.Name("Build-Tool-Jdk-Spec"));
        // Its position depends on whether Maven used a toolchain.
        manifest.getMainAttributes().remove(new Attributes.Name("Build-Jdk-Spec"));
        return manifest;
    }

    private static boolean isOldClass(JarEntry entry, byte[] content) {
        return entry.getName().endsWith(".class") && content.length > 8
                && ((content[6] & 0xff) << 8 | content[7] & 0xff) < FIRST_WITH_STACK_MAPS;
    }

    private static byte[] renew(ClassFile format, byte[] content) {
        ClassModel model = format.parse(content);
        // Each method body is taken apart and put together again, by which it gets its stack maps.
        ClassTransform bodies = ClassTransform.transformingMethodBodies((code, element) -> code.with(element));
        var current = ClassFileVersion.of(ClassFile.latestMajorVersion(), 0);
        return format.transformClass(model, bodies.andThen(ClassTransform.endHandler(type -> type.with(current))));
    }

    private static byte[] read(JarFile jar, JarEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            return in.readAllBytes();
        }
    }

    private static InputStream open(JarFile jar, java.lang.constant.ClassDesc type) {
        String descriptor = type.descriptorString();
        var entry = jar.getEntry(descriptor.substring(1, descriptor.length() - 1) + ".class");
        try {
            return entry == null ? null : jar.getInputStream(entry);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
