package org.quorate.systemtest.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;

/** A library for all programs of a blade, by which no write below {@code /var} is synced while a file exists. */
public final class SlowDisk {
    /** The file on a blade that stalls its disk. */
    public static final String STALLS = "/run/disk-stalls";

    private SlowDisk() {}

    /** Builds it into the folder that becomes the blades' disk. */
    public static void addTo(Path disk) throws IOException {
        Output.of(Duration.ofSeconds(60), List.of("gcc", "-Wall", "-Werror", "-shared", "-fPIC", "-o",
                Files.createDirectories(disk.resolve("usr/sbin")).resolve("slow-disk.so").toString(),
                Build.HOME.resolve("testing/system/src/test/site/slow-disk.c").toString())).text();
        var start = disk.resolve("etc/init.d/cluster.sh");
        Files.writeString(start, Files.readString(start)
                .replaceFirst("\n", "\necho /usr/sbin/slow-disk.so > /etc/ld.so.preload\n"));
    }
}
