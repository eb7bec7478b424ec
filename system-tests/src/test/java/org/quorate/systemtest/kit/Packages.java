package org.quorate.systemtest.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;
import org.quorate.system.Version;

/** The packages under test. */
public final class Packages {
    public static final Path BUILT = Build.HOME.resolve("dist/target/packages");
    /** A shell line that saves the time for start-up caches. */
    public static final String NO_CACHES = "echo STARTUP_CACHES=no > /etc/default/cluster";
    /** A shell line that gives a machine a Java of its own, {@code /usr/lib/jvm/runtime}. */
    public static final String UNPACK_JAVA = "mkdir -p /usr/lib/jvm && dpkg-deb -x /usr/src/quorate/*runtime*.deb"
            + " /tmp/java && mv /tmp/java/usr/lib/quorate/runtime /usr/lib/jvm";

    private Packages() {}

    /** The same packages with a higher release number. */
    public static synchronized Path nextRelease() throws IOException {
        // Each build empties its parent.
        Path next = Build.HOME.resolve("packaging/target/stage/quorate/next-release");
        if (!Files.exists(next)) {
            Path output = Files.createTempDirectory(next.getParent(), "next");
            Output.of(Duration.ofMinutes(5), List.of("sh", Build.HOME + "/packaging/src/main/packages/packager.sh",
                    Build.HOME.toString(), output.toString(), Version.NUMBER + "-999", "2026-02-01T00:00:00Z",
                    "Test <root@localhost>")).text();
            Files.setPosixFilePermissions(output, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.move(output, next);
        }
        return next;
    }
}
