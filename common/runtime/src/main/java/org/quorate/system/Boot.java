package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The running kernel's identity and age, which are the same for all processes of a node. */
public final class Boot {
    private static final Path ID = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final Path FIRST_PROCESS = Path.of("/proc/1/stat");

    /** Among the fields of {@code /proc/PID/stat} that follow the name. */
    private static final int START_TIME = 19;

    private Boot() {}

    /** A text of one line, without its end, that differs after each boot. */
    public static String id() throws IOException {
        return Files.readString(ID).strip();
    }

    /** The same with the start of the first process, so that it also differs for each boot of a container. */
    public static String ofUserSpace() throws IOException {
        return Files.isReadable(FIRST_PROCESS) ? id() + "/" + startTicks() : id();
    }

    /** The time since the start of the first process, or else of the kernel. */
    public static Duration ageOfUserSpace() throws IOException {
        return uptime().minusMillis(Files.isReadable(FIRST_PROCESS) ? 10 * startTicks() : 0);
    }

    /** In hundredths of a second. */
    private static long startTicks() throws IOException {
        String first = Files.readString(FIRST_PROCESS);
        return Long.parseLong(first.substring(first.lastIndexOf(')') + 2).split(" ", -1)[START_TIME]);
    }

    /** The time since the boot, suspension included, in steps of 10 ms. */
    public static Duration uptime() throws IOException {
        var text = Files.readString(UPTIME);
        return Duration.ofMillis(10 * Long.parseLong(text.substring(0, text.indexOf(' ')).replace(".", "")));
    }
}
