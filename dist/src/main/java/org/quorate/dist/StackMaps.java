package org.quorate.dist;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Gives the classes of a jar the format of Java 8, and leaves their code as it is: {@code StackMaps JAR}
 *
 * <p>A start-up cache of Java 25 takes no class without stack maps, and none that depends on one. picocli is compiled
 * for Java 5, which has none.
 */
public final class StackMaps {
    private static final ClassTransform TO_JAVA_8 = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((builder, element) -> builder.with(element instanceof ClassFileVersion
                    ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element));

    private StackMaps() {}

    /** Changes the jar in place. */
    public static void main(String[] arguments) throws IOException {
        Path jar = Path.of(arguments[0]);
        try (var zip = FileSystems.newFileSystem(jar);
                var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
                var entries = Files.walk(zip.getPath("/"))) {
            var format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
            for (Path file : entries.filter(one -> one.toString().endsWith(".class")).toList()) {
                var model = format.parse(file);
                if (model.majorVersion() < ClassFile.JAVA_6_VERSION) {
                    Files.write(file, format.transformClass(model, TO_JAVA_8));
                }
            }
        }
    }
}
