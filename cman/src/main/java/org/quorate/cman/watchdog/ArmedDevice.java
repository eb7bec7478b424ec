package org.quorate.cman.watchdog;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.quorate.system.SystemCalls.ERRNO;
import static org.quorate.system.SystemCalls.call;
import static org.quorate.system.SystemCalls.link;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.config.WatchdogConfig;
import org.quorate.system.Paths;
import org.quorate.system.SystemCalls;

/** An open watchdog device, whose timer therefore runs. Source: the kernel's watchdog-api.rst and linux/watchdog.h. */
final class ArmedDevice {
    private static final int O_WRONLY = 01;
    /** A named pipe in place of the device must not block. */
    private static final int O_NONBLOCK = 04000;
    private static final int ENOENT = 2;
    private static final int EIO = 5;
    private static final int EBUSY = 16;
    /** POWER encodes the direction of an ioctl differently. */
    private static final long IOC_READ = System.getProperty("os.arch").startsWith("ppc") ? 0x40000000L : 0x80000000L;
    private static final long WDIOC_GETSUPPORT = IOC_READ | 0x285700;
    private static final long WDIOC_SETTIMEOUT = 0xC0045706L;
    private static final long WDIOC_GETTIMEOUT = IOC_READ | 0x45707;
    private static final long WDIOC_SETPRETIMEOUT = 0xC0045708L;
    private static final int WDIOF_MAGICCLOSE = 0x100;
    private static final int WDIOF_ALARMONLY = 0x400;
    /** The size of {@code struct watchdog_info}, in ints: options, firmware version and 32 bytes of identity. */
    private static final int INFO_INTS = 10;
    private static final int IDENTITY_OFFSET = 8;
    private static final int LONGEST_ROUNDED_SECONDS = Math.toIntExact(WatchdogConfig.LONGEST_ROUNDED.toSeconds());
    private static final MethodHandle IOCTL = link("ioctl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), ERRNO, Linker.Option.firstVariadicArg(2));
    private static final MethodHandle WRITE =
            link("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), ERRNO);

    private final int descriptor;
    private String identity = "";
    private Duration timeout = Duration.ZERO;

    private ArmedDevice(int descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Opens a device, sets its timeout and feeds it.
     *
     * @throws IOException with the cause and the remedy, if it cannot fence this node; it is then left disarmed
     */
    static ArmedDevice open(Paths paths, WatchdogConfig config) throws IOException {
        var path = paths.at(config.device());
        var device = new ArmedDevice(descriptorOf(path));
        int options;
        try {
            options = device.readInfo();
        } catch (SystemCalls.Failure other) {
            // Nothing is written: this may be a disk.
            SystemCalls.close(device.descriptor);
            throw new IOException(path + " is no watchdog device; correct watchdog in cluster.conf", other);
        }
        try {
            if (device.identity.equals(Drivers.IPMI)) {
                // It reports no options, although it keeps running when it is closed.
                Drivers.requireResettingIpmi(paths);
            } else {
                requireReset(path, options);
            }
            device.clearPretimeout();
            device.setTimeout(path, config.timeout());
            device.start(path);
            return device;
        } catch (IOException unfit) {
            try {
                device.disarm();
            } catch (IOException alsoFailed) {
                unfit.addSuppressed(alsoFailed);
            }
            throw unfit;
        }
    }

    private static int descriptorOf(Path path) throws IOException {
        try {
            return SystemCalls.open(path, O_WRONLY | O_NONBLOCK);
        } catch (SystemCalls.Failure failed) {
            throw new IOException(path + switch (failed.errno()) {
                case ENOENT -> " does not exist; load the driver of this machine's watchdog, or softdog";
                case EIO -> " does not start; enable the watchdog in the firmware's settings, or use softdog";
                case EBUSY -> " is in use; unset RuntimeWatchdogSec in systemd's system.conf, stop the service"
                        + " watchdog or sbd, or use another device";
                default -> " cannot be opened (" + failed.getMessage() + "); correct watchdog in cluster.conf";
            }, failed);
        }
    }

    private int readInfo() throws SystemCalls.Failure {
        try (var arena = Arena.ofConfined()) {
            // One more, so that the identity ends in a zero.
            var info = arena.allocate(JAVA_INT, INFO_INTS + 1);
            control(WDIOC_GETSUPPORT, info);
            identity = info.getString(IDENTITY_OFFSET);
            return info.get(JAVA_INT, 0);
        }
    }

    private static void requireReset(Path path, int options) throws IOException {
        if ((options & WDIOF_MAGICCLOSE) == 0) {
            throw new IOException(path + " would stop if cmand were killed; use another device, or softdog");
        }
        if ((options & WDIOF_ALARMONLY) != 0) {
            throw new IOException(path + " only raises an alarm; use a device that resets the machine, or softdog");
        }
    }

    /** A pretimeout panics the node before its timeout has passed. That of hpwdt does so 9 s earlier, by default. */
    private void clearPretimeout() {
        var _ = ask(WDIOC_SETPRETIMEOUT, 0);
    }

    /** Timers have a least count, which no call tells. It is at most the timeout that the device has now. */
    private void setTimeout(Path path, Duration wanted) throws IOException {
        int own = ownTimeout();
        int least = (int) wanted.toSeconds();
        int seconds = IntStream.rangeClosed(least, Math.max(least, Math.min(own, LONGEST_ROUNDED_SECONDS)))
                .mapToObj(one -> ask(WDIOC_SETTIMEOUT, one)).flatMap(Optional::stream).findFirst()
                .or(() -> Optional.of(own).filter(_ -> own == least))
                .orElseThrow(() -> new IOException(path + " does not accept a timeout of " + least + " s; set"
                        + " watchdog_timeout=\"" + own + "\", which is its own"));
        if (seconds <= 0) {
            throw new IOException(path + " reports no timeout; use another device, or softdog");
        }
        timeout = Duration.ofSeconds(seconds);
    }

    private int ownTimeout() {
        return ask(WDIOC_GETTIMEOUT, 0).orElse(0);
    }

    /** The number that the driver answers with; empty if it refuses. */
    private Optional<Integer> ask(long request, int seconds) {
        try (var arena = Arena.ofConfined()) {
            var argument = arena.allocateFrom(JAVA_INT, seconds);
            control(request, argument);
            return Optional.of(argument.get(JAVA_INT, 0));
        } catch (SystemCalls.Failure _) {
            return Optional.empty();
        }
    }

    /** The timer of ipmi_watchdog starts with the first write, and not when the device is opened. */
    private void start(Path path) throws IOException {
        try {
            feed();
        } catch (IOException failed) {
            throw new IOException(path + " cannot be fed (" + failed.getMessage() + "); see the kernel's log", failed);
        }
    }

    private void control(long request, MemorySegment argument) throws SystemCalls.Failure {
        call(state -> (int) IOCTL.invokeExact(state, descriptor, request, argument));
    }

    /** The driver's name for the device. */
    String identity() {
        return identity;
    }

    /** The timeout that the driver has set, which may be rounded. */
    Duration timeout() {
        return timeout;
    }

    void feed() throws IOException {
        write('.');
    }

    /** Stops the timer and closes the device. */
    void disarm() throws IOException {
        try {
            write('V');
        } finally {
            SystemCalls.close(descriptor);
        }
    }

    private void write(char character) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var text = arena.allocateFrom(JAVA_BYTE, (byte) character);
            call(state -> (long) WRITE.invokeExact(state, descriptor, text, 1L));
        }
    }
}
