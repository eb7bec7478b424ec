package org.quorate.dist.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.quorate.daemon.Daemon;
import org.quorate.dist.packaging.Packager;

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
        Path next = Build.HOME.resolve("dist/target/stage/quorate/next-release");
        if (!Files.exists(next)) {
            Path output = Files.createTempDirectory(next.getParent(), "next");
            Packager.main(new String[] {Build.HOME.toString(), output.toString(), Daemon.VERSION + "-999",
                "2026-02-01T00:00:00Z", "Test <root@localhost>"});
            Files.setPosixFilePermissions(output, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.move(output, next);
        }
        return next;
    }
}
