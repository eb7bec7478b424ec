package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The running kernel's identity and age, which are the same for all processes of a node. */
public final class Boot {
    private static final Path ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path UPTIME = Path.of("/proc/uptime");

    /** Among the fields of {@code /proc/PID/stat} that follow the name. */
    private static final int START_TIME = 19;

    private Boot() {}

    /** A text of one line, without its end, that differs after each boot. */
    public static String id() throws IOException {
        return Files.readString(ID).strip();
    }

    /** The same with the start of the first process, so that it also differs for each boot of a container. */
    public static String ofUserSpace() throws IOException {
        var file = Path.of("/proc/1/stat");
        if (!Files.isReadable(file)) {
            return id();
        }
        String first = Files.readString(file);
        return id() + "/" + first.substring(first.lastIndexOf(')') + 2).split(" ", -1)[START_TIME];
    }

    /** The time since the boot, suspension included, in steps of 10 ms. */
    public static Duration uptime() throws IOException {
        var text = Files.readString(UPTIME);
        return Duration.ofMillis(10 * Long.parseLong(text.substring(0, text.indexOf(' ')).replace(".", "")));
    }
}
