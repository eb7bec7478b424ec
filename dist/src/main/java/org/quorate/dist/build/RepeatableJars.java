package org.quorate.dist.build;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

/**
 * Rewrites jars without the traces that Maven leaves of the builder: file modes from the umask, and the version of the
 * JDK that ran Maven.
 */
public final class RepeatableJars {
    private RepeatableJars() {}

    /** Rewrites each of these jars in place, and keeps its modification time. */
    public static void main(String[] jars) throws IOException {
        for (String name : jars) {
            Path jar = Path.of(name);
            var modified = Files.getLastModifiedTime(jar);
            Files.write(jar, rewritten(jar));
            Files.setLastModifiedTime(jar, modified);
        }
    }

    private static byte[] rewritten(Path jar) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var in = new JarFile(jar.toFile()); var out = new JarOutputStream(bytes)) {
            var manifest = in.getManifest();
            manifest.getMainAttributes().remove(new Attributes.Name("Build-Tool-Jdk-Spec"));
            // Its position depends on whether Maven used a toolchain.
            manifest.getMainAttributes().remove(new Attributes.Name("Build-Jdk-Spec"));
            for (var entry : in.stream().toList()) {
                var plain = new JarEntry(entry.getName());
                plain.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(plain);
                if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    manifest.write(out);
                } else {
                    in.getInputStream(entry).transferTo(out);
                }
            }
        }
        return bytes.toByteArray();
    }
}
