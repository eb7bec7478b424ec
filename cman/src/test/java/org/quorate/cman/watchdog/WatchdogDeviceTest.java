package org.quorate.cman.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.config.WatchdogConfig;
import org.quorate.system.Paths;

/** The devices that are refused. Working ones are tested on whole nodes, which they reset. */
class WatchdogDeviceTest {
    @TempDir
    private Path root;

    private String refusal(String device) throws Exception {
        var result = new CompletableFuture<MembershipEvent>();
        try (var watchdog = new WatchdogDevice(new Paths(root), result::complete)) {
            watchdog.carryOut(new MembershipEffect.TestWatchdog(
                    new WatchdogConfig(device, Duration.ofSeconds(4), Duration.ofSeconds(10))));
            return ((MembershipEvent.WatchdogFailed) result.get(30, TimeUnit.SECONDS)).why();
        }
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text);
    }

    @Test
    void aMissingDeviceNamesTheRemedy() throws Exception {
        assertThat(refusal("/dev/watchdog")).contains("does not exist", "softdog");
    }

    @ParameterizedTest(name = "crash kernel loaded: {0}, timeout {1} s")
    @CsvSource({"1, 4, true", "1, 30, false", "0, 4, false"})
    void aShortTimeoutCutsACrashDumpShort(String loaded, int timeout, boolean cut) throws IOException {
        write("sys/kernel/kexec_crash_loaded", loaded + "\n");
        assertThat(Drivers.cutsCrashDumpShort(new Paths(root), Duration.ofSeconds(timeout))).isEqualTo(cut);
    }

    @Test
    void anotherFileIsLeftUntouched() throws Exception {
        var disk = write("dev/sda", "data");

        assertThat(refusal("/dev/sda")).contains("is no watchdog device");
        assertThat(disk).hasContent("data");
    }

    @ParameterizedTest(name = "{0}: {1} = {2}")
    @CsvSource(delimiter = '|', textBlock = """
            watchdog  | sys/class/watchdog/watchdog0/nowayout        | 1 | nowayout=0
            watchdog1 | sys/class/watchdog/watchdog1/nowayout        | 1 | nowayout=0
            watchdog  | sys/module/ipmi_watchdog/parameters/nowayout | Y | nowayout=0
            watchdog  | sys/class/watchdog/watchdog0/nowayout        | 0 | is no watchdog device
            watchdog1 | sys/class/watchdog/watchdog0/nowayout        | 1 | is no watchdog device
            """)
    void aDeviceThatCannotBeStoppedIsNotOpened(String device, String setting, String value, String said)
            throws Exception {
        write("dev/" + device, "");
        write(setting, value + "\n");

        assertThat(refusal("/dev/" + device)).contains(said);
    }
}
