package org.quorate.rgmanager.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.agents.Program.Outcome;

/**
 * The agent {@code systemd} with a real systemd: the first process of namespaces of its own, which knows the units of
 * this test and no others and can change nothing on the machine.
 */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("systemd")
@Tag("system")
class SystemdAgentTest {
    private static final Path SYSTEMD = Path.of("/usr/lib/systemd/systemd");
    private static final Map<String, String> PATH = Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    private static final String BOOT = """
            set -e
            mount --make-rprivate /
            mount -t proc proc /proc
            mount -t tmpfs tmpfs /run
            mkdir -p /run/units /run/agents /run/systemd/system
            mkdir /run/systemd/system-generators
            for folder in /usr/lib /etc; do
                folder=$folder/systemd/system-generators
                [ ! -d $folder ] || mount -t tmpfs tmpfs $folder
            done
            cp "$1"/* /run/agents
            for target in sysinit basic shutdown boot; do
                printf '[Unit]\\nDefaultDependencies=no\\n' > /run/units/$target.target
            done
            mount -o remount,bind,ro /
            for folder in /tmp /var/tmp /var/log /var/lib; do mount -t tmpfs tmpfs $folder; done
            exec env -i container=test SYSTEMD_UNIT_PATH=/run/units:/run/systemd/generator \\
                PATH=/usr/sbin:/usr/bin:/sbin:/bin \\
                /usr/lib/systemd/systemd --system --unit=boot.target --log-target=null --show-status=0
            """;

    @TempDir
    private Path folder;
    private Process namespaces;
    private long systemd;

    @BeforeEach
    void boot() throws IOException {
        assumeTrue(Files.isExecutable(SYSTEMD) && Namespace.isRoot(), "needs systemd and root");
        var script = Files.writeString(folder.resolve("boot.sh"), BOOT);
        var agents = Files.createDirectory(folder.resolve("agents"));
        for (var name : List.of("systemd.sh", "ocf-shellfuncs")) {
            Files.copy(Program.AGENTS.resolve(name), agents.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        namespaces = new ProcessBuilder("unshare", "--pid", "--mount", "--cgroup", "--uts", "--ipc", "--net", "--fork",
                "--kill-child", "sh", script.toString(), agents.toString()).redirectErrorStream(true)
                .redirectOutput(folder.resolve("boot.log").toFile()).start();
        namespaces.getOutputStream().close();
        Awaitility.await("systemd runs").until(() -> {
            assumeTrue(namespaces.isAlive(), "needs namespaces in which systemd runs");
            Optional<ProcessHandle> first = namespaces.children().findFirst();
            first.ifPresent(process -> systemd = process.pid());
            return first.isPresent() && run("test -S /run/systemd/private && systemctl is-system-running").output()
                    .contains("running");
        });
    }

    @AfterEach
    void halt() {
        if (namespaces != null) {
            namespaces.descendants().forEach(ProcessHandle::destroyForcibly);
            namespaces.destroyForcibly();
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
    void aUnitThatSystemdKeepsRestartingHasFailed() {
        unit("loop", "[Service]\\nExecStart=/bin/sleep 1000\\nRestart=always\\nRestartSec=60");
        assertThat(agent("start", "loop").status()).isZero();
        run("systemctl kill -s KILL loop");
        Awaitility.await().untilAsserted(() -> assertThat(agent("status", "loop").output()).contains("auto-restart"));
        assertThat(agent("stop", "loop").status()).isZero();
    }

    /** As units of databases do it, which would rather not be killed while they shut down. */
    @Test
    void aUnitIsNotStoppedWhileProcessesOfItThatMustNotBeKilledGoOn() {
        unit("slow", "[Service]\\nExecStart=/bin/sh -c \"trap : TERM; while :; do sleep 1; done\"\\nSendSIGKILL=no"
                + "\\nTimeoutStopSec=1");
        assertThat(agent("start", "slow").status()).isZero();
        var process = run("systemctl show --value -p MainPID slow").output().strip();
        var stop = agent("stop", "slow");
        assertThat(stop.status()).isEqualTo(1);
        assertThat(stop.output()).contains("slow.service has been stopped, but its processes are still running");
        run("kill -KILL " + process);
        assertThat(agent("stop", "slow").status()).isZero();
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
        return run(List.of("env", "-i", "OCF_RESKEY_name=u", "OCF_RESKEY_unit=" + unit, "/run/agents/systemd.sh",
                action));
    }

    private Outcome run(String line) {
        return run(List.of("sh", "-c", line));
    }

    private Outcome run(List<String> command) {
        var words = new ArrayList<>(List.of("nsenter", "--target", Long.toString(systemd), "--pid", "--mount",
                "--cgroup", "--net", "--uts", "--ipc", "--"));
        words.addAll(command);
        return Program.run(words, PATH);
    }
}
