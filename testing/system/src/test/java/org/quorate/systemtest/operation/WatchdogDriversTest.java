package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.watchdog.WatchdogDevice;
import org.quorate.config.WatchdogConfig;
import org.quorate.system.Paths;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Needs;

/** cmand's use of a watchdog device, against a stand-in for each common driver. Below its root it resets nothing. */
@Tag("installed")
class WatchdogDriversTest {
    @TempDir
    private static Path programs;
    @TempDir
    private Path root;
    private final BlockingQueue<MembershipEvent> events = new LinkedBlockingQueue<>();
    private Process driver;
    private WatchdogDevice watchdog;
    private Path device;

    @BeforeAll
    static void build() throws IOException {
        BladeWatchdog.require();
        Needs.programs("unshare");
        BladeWatchdog.addTo(programs);
    }

    /** The device is mounted in a namespace that ends with its driver. */
    private void load(String name) throws IOException {
        var paths = new Paths(root);
        Files.createDirectories(paths.runFolder());
        var log = write("var/log/watchdog.log", "");
        var file = write("mounted", "unmounted");
        driver = new ProcessBuilder("unshare", "--mount", programs.resolve("usr/sbin/blade-watchdog").toString(),
                file.toString(), name, root.toString()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        device = Files.createSymbolicLink(root.resolve("device"), Path.of("/proc/" + driver.pid() + "/root" + file));
        await().until(() -> timerMillis() == 0);
        watchdog = new WatchdogDevice(paths, events::add);
    }

    @AfterEach
    void unload() throws Exception {
        if (driver != null) {
            watchdog.close();
            driver.destroyForcibly().waitFor();
            Files.delete(device);
        }
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text);
    }

    /** The time from the last feed until the node is reset or panics; 0 while the timer stands still. */
    private long timerMillis() throws IOException {
        return Files.size(device);
    }

    private MembershipEvent carryOut(Function<WatchdogConfig, MembershipEffect.OfWatchdog> effect, int timeout)
            throws InterruptedException {
        watchdog.carryOut(effect.apply(
                new WatchdogConfig("/device", Duration.ofSeconds(timeout), Duration.ofSeconds(10))));
        return events.poll(30, TimeUnit.SECONDS);
    }

    private String refusal(Function<WatchdogConfig, MembershipEffect.OfWatchdog> effect, int timeout) throws Exception {
        return ((MembershipEvent.WatchdogFailed) carryOut(effect, timeout)).why();
    }

    @ParameterizedTest(name = "{0} with {1} s: {4}")
    @CsvSource(delimiter = '|', textBlock = """
        # driver      | wanted | promised | fires after | because
          ipmi_watchdog | 4    | 4        | 4000        | it reports no options, and starts only when it is fed
          iTCO_wdt    | 4      | 4        | 7200        | it counts down twice
          iTCO_wdt    | 2      | 3        | 6000        | it has a least count
          hpwdt       | 4      | 4        | 3968        | a short timeout ends its pretimeout
          hpwdt       | 10     | 10       | 9984        | its pretimeout would panic the node after a second
          hpwdt       | 120    | 120      | 119936      | a long timeout leaves a crash dump all of that time
          sp5100_tco  | 4      | 4        | 4000        | it is usual
          wdat_wdt    | 4      | 5        | 5000        | its firmware has a least count
          i6300esb    | 4      | 4        | 4000        | it is usual
          softdog     | 4      | 4        | 4000        | it is usual
        """)
    void runsExactlyWhileItIsArmed(String name, int wanted, int promised, long firesAfter, String because)
            throws Exception {
        if (name.equals("softdog")) {
            Needs.programs("modprobe");
        }
        load(name);
        var opened = new MembershipEvent.WatchdogOpened(Duration.ofSeconds(promised));
        assertThat(carryOut(MembershipEffect.TestWatchdog::new, wanted)).isEqualTo(opened);
        await().until(() -> timerMillis() == 0);

        assertThat(carryOut(MembershipEffect.ArmWatchdog::new, wanted)).isEqualTo(opened);
        long armed = timerMillis();
        watchdog.carryOut(new MembershipEffect.DisarmWatchdog("the test ends"));

        assertThat(armed).as(because).isEqualTo(firesAfter);
        await().until(() -> timerMillis() == 0);
    }

    @Test
    void refusesAnIpmiTimerWithoutAction() throws Exception {
        load("ipmi_watchdog");
        write("sys/module/ipmi_watchdog/parameters/action", "none\n");
        assertThat(refusal(MembershipEffect.TestWatchdog::new, 4)).endsWith("load it with action=reset");
        assertThat(refusal(MembershipEffect.ArmWatchdog::new, 4)).endsWith("load it with action=reset");
        await().until(() -> timerMillis() == 0);
    }

    @Test
    void refusesATimeoutBeyondTheTimersRange() throws Exception {
        load("blade");
        assertThat(refusal(MembershipEffect.TestWatchdog::new, 300))
                .endsWith("does not accept a timeout of 300 s; set watchdog_timeout=\"60\", which is its own");
        await().until(() -> timerMillis() == 0);
    }

    @Test
    void namesSystemdWhenTheDeviceIsInUse() throws Exception {
        load("iTCO_wdt");
        try (var _ = Files.newInputStream(device)) {
            assertThat(refusal(MembershipEffect.TestWatchdog::new, 4)).contains("is in use", "RuntimeWatchdogSec");
        }
    }
}
