package org.quorate.systemtest.packages;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Packages;

/** The arm64 packages of this build, and the parts of Debian 13 that run them. */
final class Arm64 {
    /** The default CPU has pointer authentication, which is slow to emulate. */
    static final String QEMU = "qemu-aarch64-static -cpu neoverse-n1";

    private Arm64() {}

    /** Cross-builds the packages into a new folder. */
    static Path packages(Path folder) throws IOException {
        Needs.programs("aarch64-linux-gnu-gcc");
        assumeTrue(Files.exists(Packages.BUILT), "needs the packages: run mvn package without -Dquorate.quick");
        Output.of(Duration.ofMinutes(5), List.of("sh", Build.HOME + "/dist/packaging/src/main/packages/arm64.sh",
                Build.HOME.toString(), Files.createDirectories(folder).toString(), Version.NUMBER + "-1",
                "2026-02-01T00:00:00Z", "Test <root@localhost>")).text();
        return folder;
    }

    /** The files of arm64-root.sh, which are downloaded once for each build. */
    static Path root() {
        Needs.root();
        Needs.programs("mmdebstrap", "qemu-aarch64-static");
        Path root = Build.HOME.resolve("testing/system/target/arm64-root");
        Output.of(Duration.ofMinutes(15),
                List.of("sh", Build.HOME + "/testing/system/src/test/site/arm64-root.sh", root.toString())).text();
        return root;
    }
}
