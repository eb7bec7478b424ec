package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters without fence devices, with the default timeouts. */
class WatchdogTest {
    private static final String WEB = "service:web";
    private static final String THREE = selfFencing(Simulation.text("three-nodes.conf")
            .replace("<totem token=\"1000\"/>", ""));
    private static final String TWO_AND_DISK =
            selfFencing(QuorumDiskScenario.withDefaultDisk(Simulation.text("two-nodes.conf")));

    private static String selfFencing(String conf) {
        return WatchdogScenario.withWatchdog(WatchdogScenario.withoutDevices(conf), 4);
    }

    private static void play(String conf, Consumer<Script> steps) {
        Script.play(WatchdogScenario.cluster(1, conf), steps);
    }

    private static int resets(Script script) {
        return script.site().nodes().stream().mapToInt(node -> node.watchdog().resets()).sum();
    }

    @Test
    void recoversFromAPowerCut() {
        play(THREE, script -> {
            script.startAll();
            script.node(1).machine().powerOff();
            script.await("web runs again", 27, () -> script.isStarted(WEB, 2));
            assertThat(resets(script)).isZero();
        });
    }

    @ParameterizedTest(name = "master {0}, victim {1}")
    @CsvSource({"1, 1", "2, 1"})
    void oneOfTwoNodesRecoversByTheDisk(int master, int victim) {
        play(TWO_AND_DISK, script -> {
            script.startAllWithMaster(master);
            var service = script.site().services().getFirst().text();
            script.place(service, victim);
            script.node(victim).machine().powerOff();
            script.await("the service runs again", 28, () -> script.isStarted(service, 3 - victim));
            assertThat(resets(script)).isZero();
        });
    }

    @Test
    void resetsNobodyWhoStopsInTime() {
        play(THREE, script -> {
            script.withoutLockUsers();
            script.startAll();
            IntStream.rangeClosed(1, 2).forEach(script::isolate);
            script.runFor(60);
            assertThat(script.site().nodes()).noneMatch(node -> node.watchdog().isArmed());
            assertThat(resets(script)).isZero();
        });
    }

    @Test
    void resetsANodeThatHangs() {
        play(THREE, script -> {
            script.startAll();
            script.node(1).machine().pause();
            script.await("the watchdog fires", 5, () -> script.node(1).watchdog().resets() == 1);
            script.awaitEveryService();
        });
    }

    /** The wait has room for the second that the script takes, even with the shortest timeout and a late last feed. */
    @Test
    void outwaitsTheResetBySoftware() {
        play(THREE.replace("watchdog_timeout='4'", "watchdog_timeout='2'"), script -> {
            script.startAll();
            script.node(1).watchdog().neverFires();
            script.process(1, "rgmanager").pause();
            script.node(1).watchdog().stallsFrom(script.node(1).now().plus(Duration.ofMillis(9400)),
                    Duration.ofMillis(1700));
            script.isolate(1);
            script.await("web runs again", () -> script.isStarted(WEB, 2));
            assertThat(script.node(1).watchdog().resets()).isOne();
        });
    }

    @Test
    void servesWhenNoFenceDeviceAnswers() {
        play(WatchdogScenario.withWatchdog(Simulation.text("three-nodes.conf"), 4), script -> {
            script.startAll();
            script.breakFenceDevice(1);
            script.node(1).machine().powerOff();
            script.await("web runs again", 18, () -> script.isStarted(WEB, 2));
        });
    }

    /** The service goes on, since its node hears of no new epoch, for almost three timeouts after the lease. */
    @ParameterizedTest(name = "stall after {0} ms")
    @ValueSource(ints = {8400, 8900, 9400})
    void outwaitsAStallBeforeTheLastFeedAndADeathAfterIt(int millis) {
        play(THREE, script -> {
            script.startAll();
            script.process(1, "rgmanager").pause();
            script.node(1).watchdog().stallsFrom(script.node(1).now().plus(Duration.ofMillis(millis)),
                    Duration.ofMillis(3400));
            script.isolate(1);
            script.await("web runs again", () -> script.isStarted(WEB, 2));
            assertThat(script.node(1).watchdog().resets()).isOne();
        });
    }

    @Test
    void aMajorityStartsAgainAfterAPowerFailure() {
        play(THREE, script -> {
            script.startAll();
            script.site().nodes().forEach(node -> node.machine().powerOff());
            script.start(2, 3);
            script.await("web runs again", 30, () -> script.isStarted(WEB, 2));
        });
    }
}
