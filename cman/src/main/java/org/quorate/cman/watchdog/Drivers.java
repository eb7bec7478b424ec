package org.quorate.cman.watchdog;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;
import org.quorate.system.Paths;

/** The kernel's watchdog drivers, and those of their settings that an open device does not show. */
final class Drivers {
    /** The identity of softdog's device. */
    static final String SOFTDOG = "Software Watchdog";
    /** The identity of ipmi_watchdog's device. */
    static final String IPMI = "IPMI";

    private static final Path USUAL_DEVICE = Path.of("/dev/watchdog");
    /** A guess at the time that a crash kernel needs until it has loaded the watchdog's driver. */
    private static final Duration CRASH_KERNEL_START = Duration.ofSeconds(30);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    /** The whole configuration of modprobe has megabytes of aliases, which follow the options. */
    private static final int MOST_BYTES = 1 << 20;
    private static final Pattern NO_REBOOT = Pattern.compile("(?m)^options softdog .*\\bsoft_noboot=0*[1-9]");

    private Drivers() {}

    /** Loads softdog if the usual device is wanted, and no driver provides it. */
    static void provide(Path device) throws IOException, InterruptedException {
        if (device.equals(USUAL_DEVICE) && Files.notExists(device)) {
            modprobe("softdog", "nowayout=0", "soft_noboot=0");
        }
    }

    /** Refuses a device that cannot be stopped. This must be known before it is opened. */
    static void requireStoppable(Paths paths, Path device) throws IOException {
        if (Files.notExists(device)) {
            return;
        }
        var name = device.toRealPath().getFileName().toString();
        boolean first = name.equals("watchdog");
        // ipmi_watchdog provides the first device, and is not in the class.
        var settings = List.of("sys/class/watchdog/" + (first ? "watchdog0" : name) + "/nowayout",
                "sys/module/ipmi_watchdog/parameters/nowayout").subList(0, first ? 2 : 1);
        for (var setting : settings) {
            if (read(paths, setting).matches("[1Y]")) {
                throw new IOException(device + " cannot be disarmed; load its driver with nowayout=0");
            }
        }
    }

    /** Refuses an ipmi_watchdog whose timer has no effect. The parameter can change while the driver is loaded. */
    static void requireResettingIpmi(Paths paths) throws IOException {
        if (read(paths, "sys/module/ipmi_watchdog/parameters/action").equals("none")) {
            throw new IOException("ipmi_watchdog would not reset this node; load it with action=reset");
        }
    }

    /** Whether a crash kernel is loaded that a hardware timer with this timeout would probably reset. */
    static boolean cutsCrashDumpShort(Paths paths, Duration timeout) throws IOException {
        return timeout.compareTo(CRASH_KERNEL_START) < 0 && read(paths, "sys/kernel/kexec_crash_loaded").equals("1");
    }

    /** Empty if the kernel has no such setting. */
    private static String read(Paths paths, String setting) throws IOException {
        var file = paths.at(setting);
        return Files.exists(file) ? Files.readString(file).strip() : "";
    }

    /** Refuses a softdog that is configured only to log. The kernel does not show that parameter. */
    static void requireRebootingSoftdog() throws IOException, InterruptedException {
        if (NO_REBOOT.matcher(modprobe("--showconfig")).find()) {
            throw new IOException("softdog would not reset this node; remove soft_noboot from its options, and load"
                    + " it again");
        }
    }

    private static String modprobe(String... arguments) throws IOException, InterruptedException {
        var output = new CapturedOutput(MOST_BYTES);
        var child = ChildProcess.start(new ProcessBuilder(Stream.concat(Stream.of("/sbin/modprobe"),
                Stream.of(arguments)).toList()).redirectErrorStream(true));
        child.copyOutputTo(output);
        var _ = child.await(LIMIT);
        return output.text(StandardCharsets.UTF_8);
    }
}
