package org.quorate.systemtest.gfs2;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;

/** A kernel of Debian for the virtual machines. */
enum Kernel {
    /** That of this machine's release. */
    OLDEST,
    /** That of unstable or experimental. */
    NEWEST;

    static final Path SOURCES = Build.HOME.resolve("testing/system/src/test/site/gfs2");

    /** Downloads it with its modules and the tools of GFS2, once for each build, and returns their folder. */
    Path download() {
        Path folder = Build.HOME.resolve("testing/system/target/vm-image-gfs2-" + this);
        Output.of(Duration.ofMinutes(15), List.of("sh", SOURCES + "/download.sh", folder.toString(), toString()))
                .text();
        return folder;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
