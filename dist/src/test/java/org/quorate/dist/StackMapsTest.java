package org.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class StackMapsTest {
    @TempDir
    private Path folder;

    @Test
    void everyClassOfPicocliGetsANewerFormatAndPassesTheVerifier() throws Exception {
        Path jar = Files.copy(Path.of(CommandLine.class.getProtectionDomain().getCodeSource().getLocation().toURI()),
                folder.resolve("picocli.jar"));

        StackMaps.main(new String[] {jar.toString()});

        try (var changed = new JarFile(jar.toFile());
                var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            assertThat(changed.stream().map(JarEntry::getName).filter(name -> name.matches("picocli/.*\\.class")))
                    .hasSizeGreaterThan(100).allSatisfy(name -> {
                        assertThat(ClassFile.of().parse(loader.getResourceAsStream(name).readAllBytes()).majorVersion())
                                .isEqualTo(ClassFile.JAVA_8_VERSION);
                        Class.forName(name.replace(".class", "").replace('/', '.'), true, loader);
                    });
        }
    }
}
