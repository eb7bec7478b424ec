package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.scripts.Program.Outcome;

/** The agent {@code systemd} with a real systemd, and units that stand alone. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("system")
class SystemdAgentTest {
    @TempDir
    private Path folder;
    private LoneSystemd systemd;

    @BeforeEach
    void boot() throws IOException {
        systemd = LoneSystemd.boot(folder, LoneSystemd.Hierarchy.UNIFIED, "");
    }

    @AfterEach
    void halt() {
        if (systemd != null) {
            systemd.close();
        }
    }

    @Test
    void aUnitStartsIsWatchedRecoversAndStops() {
        unit("web", "[Service]\\nExecStart=/bin/sleep 1000");
        assertThat(agent("status", "web").status()).isEqualTo(7);
        assertThat(agent("stop", "web")).isEqualTo(new Outcome(0, ""));
        assertThat(agent("start", "web").status()).isZero();
        assertThat(agent("start", "web.service").output()).contains("web.service is already active");
        assertThat(agent("status", "web")).isEqualTo(new Outcome(0, ""));
        run("systemctl kill -s KILL web");
        Awaitility.await().untilAsserted(() -> assertThat(agent("status", "web"))
                .satisfies(outcome -> assertThat(outcome.status()).isEqualTo(7))
                .satisfies(outcome -> assertThat(outcome.output()).contains("web.service is failed (failed, signal)")));
        assertThat(agent("start", "web").status()).isZero();
        assertThat(agent("status", "web").status()).isZero();
        assertThat(agent("stop", "web").status()).isZero();
        assertThat(agent("status", "web").status()).isEqualTo(7);
        assertThat(run("systemctl is-active web").output()).isEqualTo("inactive\n");
    }

    @Test
    void aStartDoesNotWaitForAStoppingRgmanager() {
        unit("web", "[Service]\\nExecStart=/bin/sleep 1000");
        unit("rgmanager", "[Service]\\nExecStart=/bin/sleep 1000\\nExecStop=/bin/sleep 1000\\nTimeoutStopSec=20");
        run("systemctl start rgmanager && systemctl stop --no-block rgmanager");

        assertThat(agent("start", "web").status()).isZero();

        assertThat(run("systemctl is-active rgmanager").output()).isEqualTo("deactivating\n");
        assertThat(run("cat /run/systemd/system/web.service.d/*").output()).contains("Before=rgmanager.service");
    }

    @Test
    void aStartDoesNotCancelAShutdown() {
        unit("web", "[Service]\\nExecStart=/bin/sleep 1000");
        unit("slow", "[Service]\\nExecStart=/bin/sleep 1000\\nExecStop=/bin/sleep 1000");
        run("systemctl start slow && systemctl start --no-block shutdown.target");

        assertThat(agent("start", "web").status()).isEqualTo(1);

        assertThat(run("systemctl list-jobs").output()).contains("shutdown.target");
    }

    @Test
    void aUnitThatFailsSaysSoInItsOwnWords() {
        unit("bad", "[Service]\\nType=oneshot\\nExecStart=/bin/false");
        var start = agent("start", "bad");
        assertThat(start.status()).isEqualTo(1);
        assertThat(start.output()).contains("cannot start bad.service: Job for bad.service failed");
        assertThat(agent("stop", "bad").status()).isZero();
        unit("short", "[Service]\\nType=oneshot\\nExecStart=/bin/true");
        assertThat(agent("start", "short").status()).isEqualTo(1);
    }

    @Test
    void systemdDoesNotRestartAUnit() {
        unit("loop", "[Service]\\nExecStart=/bin/sleep 1000\\nRestart=always\\nRestartSec=60");
        assertThat(agent("start", "loop").status()).isZero();
        run("systemctl kill -s KILL loop");
        Awaitility.await().untilAsserted(() -> assertThat(agent("status", "loop").output()).contains("is failed"));
        assertThat(agent("stop", "loop").status()).isZero();
    }

    @Test
    void stopsAUnitWhileSystemdRestarts() {
        unit("slow", "[Service]\\nExecStart=/bin/sleep 1000\\nExecStop=/bin/sleep 2");
        assertThat(agent("start", "slow").status()).isZero();
        run("(until systemctl is-active slow | grep -q deactivating; do :; done; systemctl daemon-reexec)"
                + " > /dev/null 2>&1 &");
        var stop = agent("stop", "slow");
        assertThat(stop.status()).as(stop.output()).isZero();
        assertThat(run("systemctl is-active slow").output()).isEqualTo("inactive\n");
    }

    @Test
    void unitStaysHealthyWhileSystemdRestarts() {
        unit("web", "[Service]\\nExecStart=/bin/sleep 1000");
        assertThat(agent("start", "web").status()).isZero();
        run("mv /run/systemd/private /run/systemd/aside; (sleep 0.5; mv /run/systemd/aside /run/systemd/private)"
                + " > /dev/null 2>&1 &");
        assertThat(agent("status", "web")).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void refusesEnabledUnits() {
        unit("boot", "[Service]\\nExecStart=/bin/sleep 1000\\n[Install]\\nWantedBy=boot.target");
        run("mkdir -p /run/units/boot.target.wants; ln -s ../boot.service /run/units/boot.target.wants/;"
                + " systemctl daemon-reload");
        var start = agent("start", "boot");
        assertThat(start.output()).contains("boot.service is enabled", "systemctl disable boot.service");
        assertThat(start.status()).isEqualTo(6);
        assertThat(agent("stop", "boot").status()).isZero();
    }

    /** Debian's generator links each PostgreSQL instance below postgresql.service, even if that is disabled. */
    @Test
    void refusesAUnitWithARuntimeLinkOnlyIfItWouldStartAtBoot() {
        unit("all", "[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=boot.target");
        unit("db@", "[Unit]\\nPartOf=all.service\\n[Service]\\nExecStart=/bin/sleep 1000\\n[Install]\\n"
                + "WantedBy=boot.target");
        run("cd /run/units; mkdir all.service.wants; ln -s ../db@.service all.service.wants/db@main.service;"
                + " systemctl daemon-reload");
        assertThat(run("systemctl is-enabled db@main").output()).isEqualTo("enabled-runtime\n");
        assertThat(agent("start", "db@main").status()).isZero();
        assertThat(agent("stop", "db@main").status()).isZero();
        run("cd /run/units; mkdir boot.target.wants; ln -s ../all.service boot.target.wants; systemctl daemon-reload");
        var start = agent("start", "db@main");
        assertThat(start.output()).contains("enabled by /run/units/all.service.wants/db@main.service",
                "it would start at boot with all.service");
        assertThat(start.status()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"socket, [Socket]\\nListenStream=/run/web", "timer, [Timer]\\nOnActiveSec=1h",
        "path, [Path]\\nPathExists=/run/web"})
    void refusesAUnitWhoseTriggerStartsAtBoot(String type, String text) {
        var trigger = "web." + type;
        unit("web", "[Service]\\nExecStart=/bin/sleep 1000");
        run("printf '" + text + "\\n' > /run/units/" + trigger + "; systemctl daemon-reload");
        assertThat(agent("ready", "web")).isEqualTo(new Outcome(0, ""));
        run("cd /run/units; mkdir boot.target.wants; ln -s ../" + trigger + " boot.target.wants;"
                + " systemctl daemon-reload");
        assertThat(agent("ready", "web")).isEqualTo(new Outcome(5, "boot " + trigger + "\n"));
        var start = agent("start", "web");
        assertThat(start.output()).contains("systemctl disable --now " + trigger);
        assertThat(start.status()).isEqualTo(6);
    }

    /** As podman's generator makes them of a Quadlet file. */
    @Test
    void refusesAGeneratedUnitOnlyIfItStartsAtBoot() {
        unit("model", "[Service]\\nExecStart=/bin/sleep 1000");
        run("""
                mount -o remount,exec /run; cd /run/systemd/system-generators; cat > pods <<'END'
                #!/bin/sh
                cd $1; cp /run/units/model.service pod.service; cp pod.service idle.service
                mkdir boot.target.wants; ln -s ../pod.service boot.target.wants
                END
                chmod +x pods; systemctl daemon-reload""");
        assertThat(run("systemctl is-enabled pod").output()).isEqualTo("generated\n");
        assertThat(agent("ready", "pod"))
                .isEqualTo(new Outcome(5, "boot /run/systemd/generator/boot.target.wants/pod.service\n"));
        assertThat(agent("ready", "idle")).isEqualTo(new Outcome(0, ""));
        assertThat(agent("ready", "none")).isEqualTo(new Outcome(5, "lacks unit none.service\n"));
        assertThat(agent("start", "pod").status()).isEqualTo(6);
        assertThat(agent("start", "idle").status()).isZero();
    }

    @Test
    void adoptsAUnitThatWasStartedByHandThroughItsTarget() {
        unit("web", "[Service]\\nExecStart=/bin/sleep 1000");
        assertThat(agent("probe", "web")).isEqualTo(new Outcome(7, ""));
        run("printf '[Unit]\\nWants=web.service\\n' > /run/units/app.target; systemctl start app.target");
        assertThat(agent("probe", "web")).isEqualTo(new Outcome(0, "web.service is active\n"));
        assertThat(run("ls /run/systemd/system").output()).isEmpty();
        assertThat(agent("status", "web").status()).isZero();
        assertThat(run("cat /run/systemd/system/web.service.d/*").output()).contains("Before=rgmanager.service");
        assertThat(agent("start", "web").status()).isZero();
        assertThat(agent("stop", "web").status()).isZero();
        assertThat(agent("probe", "web")).isEqualTo(new Outcome(7, ""));
    }

    @Test
    void stopsAUnitWhoseFileOrAliasHasGone() {
        for (var name : List.of("alias", "web")) {
            unit("web", "[Service]\\nExecStart=/bin/sleep 1000");
            run("ln -s web.service /run/units/alias.service; systemctl daemon-reload");
            assertThat(agent("start", name).status()).isZero();
            run("rm /run/units/" + name + ".service; systemctl daemon-reload");
            var stop = agent("stop", name);
            assertThat(stop.status()).as(stop.output()).isZero();
            assertThat(run("pgrep -c sleep").output()).as(name).isEqualTo("0\n");
        }
        unit("broken", "[Service]\\nType=simple");
        assertThat(agent("start", "broken").output()).contains("bad-setting");
        assertThat(agent("stop", "broken")).as("it never ran").isEqualTo(new Outcome(0, ""));
    }

    @Test
    void missingUnitFailsToStartButStops() {
        assertThat(agent("start", "none").status()).isEqualTo(5);
        assertThat(agent("stop", "none")).isEqualTo(new Outcome(0, ""));
        assertThat(agent("start", "a b").status()).isEqualTo(2);
    }

    private void unit(String name, String text) {
        run("printf '" + text + "\\n' > /run/units/" + name + ".service; systemctl daemon-reload");
    }

    private Outcome agent(String action, String unit) {
        return systemd.agent(action, unit);
    }

    private Outcome run(String line) {
        return systemd.run(line);
    }
}
