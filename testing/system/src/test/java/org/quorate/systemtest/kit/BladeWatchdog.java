package org.quorate.systemtest.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;

/** The program {@code blade-watchdog FILE}, which makes a file a watchdog device that resets its blade. */
public final class BladeWatchdog {
    private BladeWatchdog() {}

    /** Skips the test on a machine that cannot build and run it. */
    public static void require() {
        Needs.root();
        Needs.programs("gcc");
        assumeTrue(Files.exists(Path.of("/dev/fuse")) && Files.exists(Path.of("/usr/include/fuse3")), "needs FUSE 3");
    }

    /** Builds it into the folder that becomes the blades' disk. */
    public static void addTo(Path disk) throws IOException {
        Output.of(Duration.ofSeconds(60), List.of("gcc", "-Wall", "-Werror", "-I/usr/include/fuse3", "-o",
                Files.createDirectories(disk.resolve("usr/sbin")).resolve("blade-watchdog").toString(),
                Build.HOME.resolve("testing/system/src/test/site/watchdog.c").toString(), "-lfuse3")).text();
    }
}
