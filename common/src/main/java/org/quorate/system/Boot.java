package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The running kernel's identity and age, which are the same for all processes of a node. */
public final class Boot {
    private static final Path ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path UPTIME = Path.of("/proc/uptime");

    private Boot() {}

    /** A text of one line, without its end, that differs after each boot. */
    public static String id() throws IOException {
        return Files.readString(ID).strip();
    }

    /** The time since the boot, suspension included, in steps of 10 ms. */
    public static Duration uptime() throws IOException {
        var text = Files.readString(UPTIME);
        return Duration.ofMillis(10 * Long.parseLong(text.substring(0, text.indexOf(' ')).replace(".", "")));
    }
}
