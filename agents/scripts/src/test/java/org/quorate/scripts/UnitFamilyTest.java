package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cause.FailureCause;
import org.quorate.scripts.LoneSystemd.Hierarchy;
import org.quorate.scripts.Program.Outcome;

/** The agent {@code systemd} with a real systemd, and units that start other units or leave processes behind. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("system")
class UnitFamilyTest {
    private static final String SLEEPS = "[Service]|ExecStart=/bin/sleep 1000";
    private static final String WRAPS = "[Service]|Type=oneshot|RemainAfterExit=yes|ExecStart=/bin/true";
    private static final String JOURNAL = """
            cp /usr/lib/systemd/system/systemd-journald.socket /run/units
            printf '[Unit]\\nDefaultDependencies=no\\nRequires=systemd-journald.socket\\n[Service]\\nType=notify
            ExecStart=/usr/lib/systemd/systemd-journald\\nStandardOutput=null\\n' > /run/units/systemd-journald.service
            echo Wants=systemd-journald.service >> /run/units/boot.target
            echo After=systemd-journald.service >> /run/units/boot.target
            mkdir /run/systemd/journald.conf.d
            printf '[Journal]\\nReadKMsg=no\\nAudit=\\n' > /run/systemd/journald.conf.d/test.conf
            echo 0123456789abcdef0123456789abcdef > /run/machine-id
            mount --bind /run/machine-id /etc/machine-id
            """;
    /** Debian's own units and generator, with a new database. */
    private static final String POSTGRES = """
            cp /usr/lib/systemd/system/postgresql.service /usr/lib/systemd/system/postgresql@.service /run/units
            mount -t tmpfs tmpfs /etc/postgresql
            mount -t tmpfs tmpfs /dev/shm
            install -d -o postgres /run/postgresql /var/lib/postgresql /var/log/postgresql
            version=$(ls /usr/lib/postgresql | tail -n 1)
            pg_createcluster $version main -o ssl=off -- --no-sync
            mkdir /run/units/postgresql.service.wants
            ln -s ../postgresql@.service /run/units/postgresql.service.wants/postgresql@$version-main.service
            """;

    @TempDir
    private Path folder;
    private LoneSystemd systemd;

    @AfterEach
    void halt() {
        if (systemd != null) {
            systemd.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        app.socket;  [Socket]|ListenStream=127.0.0.1:81;            app.service;  ''
        app.socket;  [Socket]|ListenStream=127.0.0.1:81|Accept=yes; app@.service; ''
        app.timer;   [Timer]|OnActiveSec=0|AccuracySec=1ms;         app.service;  ''
        app.path;    [Path]|PathExists=/run|Unit=a\\x2db.service;   a\\x2db.service; ''
        app.target;  [Unit]|Wants=m.service;                        m.service;    ''
        app.target;  [Unit]|Wants=m.service;                        m.service;    PartOf=app.target
        app.target;  [Unit]|Wants=m.service;                        m.service;    BindsTo=app.target
        """)
    void stopsAwaitsAndProbesWhatAUnitStarts(String unit, String text, String member, String tie) throws IOException {
        boot("ip link set lo up");
        systemd.unit(unit, text);
        systemd.unit(member, "[Unit]|" + tie + "|" + SLEEPS + "|ExecStop=/bin/sleep 0.3");
        succeeds("start", unit);
        succeeds("status", unit);
        systemd.run("bash -c ': < /dev/tcp/127.0.0.1/81'");
        awaitProcesses("sleep", 1);
        succeeds("status", unit);
        succeeds("probe", unit);

        succeeds("stop", unit);

        assertThat(processes("sleep")).isZero();
        assertThat(systemd.agent("probe", unit)).isEqualTo(new Outcome(7, ""));
        if (!tie.startsWith("BindsTo")) {
            systemd.run("systemctl start '" + member.replace("@", "@one") + "'");
            assertThat(systemd.agent("probe", unit).status()).as("the member runs alone").isEqualTo(160);
            succeeds("stop", unit);
            assertThat(processes("sleep")).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        /bin/systemctl start --no-block m
        /bin/systemctl start --no-block m|ExecStop=/bin/systemctl stop --no-block m
        /bin/sh -c 'systemctl -q restart m.service 2>/dev/null'
        /bin/sh /run/start-all
        """)
    void aWrapperIncludesWhatItStartsBySystemctl(String start) throws IOException {
        boot("echo 'systemctl start \"m\"' > /run/start-all");
        systemd.unit("m.service", SLEEPS + "|ExecStop=/bin/sleep 2");
        systemd.unit("app.service", WRAPS + "|ExecStart=" + start);
        succeeds("start", "app");
        awaitProcesses("sleep", 1);

        succeeds("stop", "app");

        assertThat(processes("sleep")).isZero();
    }

    /** The unit moves its program as pam_systemd does in {@code su -}. */
    @ParameterizedTest
    @CsvSource({"''", "Before=app.service"})
    void endsWhatAUnitHasStartedInALoginSession(String reference) throws IOException {
        boot("mkdir /run/systemd/sessions");
        String enter = "echo 0 > /sys/fs/cgroup/logins/session-c1.scope/cgroup.procs; ";
        systemd.unit("other.service", "[Unit]|" + reference + "|" + WRAPS);
        systemd.unit("app.service", WRAPS + "|ExecStart=/bin/sh -c '" + enter + "env -i /bin/sleep 1000 &'");
        systemd.run("systemctl start other; mkdir -p /sys/fs/cgroup/logins/session-c1.scope; " + enter
                + "setsid tail -f /dev/null > /dev/null 2>&1 &");
        succeeds("start", "app");
        awaitProcesses("sleep", 1);

        succeeds("stop", "app");

        assertThat(processes("sleep")).isZero();
        assertThat(processes("tail")).as("another process of the session").isOne();
    }

    @Test
    void stopsTheSocketThatWouldStartAServiceAgain() throws IOException {
        boot("");
        systemd.unit("app.socket", "[Socket]|ListenStream=/run/app");
        systemd.unit("app.service", "[Unit]|Requires=app.socket|" + SLEEPS);
        succeeds("start", "app");
        succeeds("stop", "app");
        assertThat(systemd.run("systemctl is-active app.socket app").output()).isEqualTo("inactive\ninactive\n");
    }

    @Test
    void aFailedJobIsNoFailureOfItsTimer() throws IOException {
        boot("");
        systemd.unit("app.timer", "[Timer]|OnActiveSec=1h");
        systemd.unit("app.service", "[Service]|Type=oneshot|ExecStart=/bin/false");
        succeeds("start", "app.timer");
        systemd.run("systemctl start app");
        succeeds("status", "app.timer");
    }

    @Test
    void leavesAloneWhatTheNodeOrAnotherResourceNeeds() throws IOException {
        boot("");
        for (var name : "own shared below resource ssh later".split(" ")) {
            systemd.unit(name + ".service", name.equals("shared") ? "[Unit]|Requires=below.service|" + SLEEPS : SLEEPS);
        }
        systemd.unit("network-online.target", "[Unit]");
        systemd.unit("multi-user.target", "[Unit]|Wants=shared.service");
        systemd.unit("app.service", "[Unit]|Wants=own.service shared.service below.service resource.service"
                + " ssh.service later.service network-online.target|" + WRAPS);
        systemd.run("systemctl start multi-user.target");
        succeeds("start", "resource");
        assertThat(systemd.agent("probe", "app")).isEqualTo(new Outcome(7, ""));
        succeeds("start", "app");
        systemd.unit("multi-user.target", "[Unit]|Wants=shared.service later.service");

        succeeds("stop", "app");

        assertThat(systemd.run("systemctl is-active own later").output().lines()).containsOnly("inactive");
        assertThat(systemd.run("systemctl is-active shared below resource ssh network-online.target").output().lines())
                .containsOnly("active");
    }

    @Test
    void aStandbyKnowsAMemberThatWasEnabledAfterItsFirstStop() throws IOException {
        boot("mkdir -p /run/root/etc/cluster; touch /run/root/etc/cluster/cluster.conf");
        systemd.unit("member.service", SLEEPS);
        systemd.unit("app.target", "[Unit]|Wants=member.service");
        succeeds("stop", "app.target", "QUORATE_ROOT=/run/root");
        systemd.unit("multi-user.target", "[Unit]|Wants=member.service");
        systemd.run("systemctl start multi-user.target");
        assertThat(systemd.agent("probe", "app.target", "QUORATE_ROOT=/run/root"))
                .isEqualTo(new Outcome(160, "member.service is active without app.target\n"));
    }

    @ParameterizedTest
    @CsvSource({"UNIFIED, SendSIGKILL=no", "UNIFIED, KillMode=process", "HYBRID, KillMode=none"})
    void killsWhatSystemdLeavesBehind(Hierarchy hierarchy, String setting) throws IOException {
        systemd = LoneSystemd.boot(folder, hierarchy, "");
        systemd.unit("app.service", "[Service]|ExecStart=/bin/sh -c 'trap \"\" TERM; sleep 1000 & exec sleep 1000'"
                + "|TimeoutStopSec=200ms|" + setting);
        succeeds("start", "app");
        awaitProcesses("sleep", 2);
        systemd.run("systemctl stop app");
        assertThat(systemd.agent("probe", "app").output()).contains("its processes are still running");

        assertThat(succeeds("stop", "app")).contains("sending SIGKILL");

        assertThat(processes("sleep")).isZero();
    }

    /** An administrator's drop-in asks for the restart, and its name sorts late. */
    @ParameterizedTest
    @ValueSource(strings = {"app.service", "app.target", "app.socket", "adopted"})
    void aCrashCountsWhateverRestartSays(String how) throws IOException {
        boot("mkdir /run/units/app.service.d");
        String unit = how.equals("adopted") ? "app.service" : how;
        systemd.unit("app.service", SLEEPS);
        systemd.unit("app.service.d/restart.conf", "[Service]|Restart=always|RestartSec=0");
        systemd.unit("app.target", "[Unit]|Wants=app.service");
        systemd.unit("app.socket", "[Socket]|ListenStream=/run/app");
        if (how.equals("adopted")) {
            systemd.run("cd /run/systemd/system; mkdir app.service.d; echo '[Unit]' > app.service.d/quorate.conf");
        } else {
            succeeds("start", unit);
        }
        systemd.run("systemctl start app");
        succeeds("status", unit, "QUORATE_MAIN_PROCESS=/run/main");

        assertThat(systemd.run("kill -KILL $(cat /run/main)").status()).isZero();

        Awaitility.await().until(() -> systemd.agent("status", unit).status() == 7);
        assertThat(processes("sleep")).isZero();
        succeeds("stop", unit);
        assertThat(systemd.run("find /run/systemd/system -type f").output()).isEmpty();
        succeeds("start", unit);
        succeeds("status", unit);
    }

    @Test
    void aFailureQuotesTheProgramsLinesOfThisRun() throws IOException {
        boot(JOURNAL);
        systemd.unit("app.target", "[Unit]|Wants=app.service|DefaultDependencies=no");
        systemd.unit("app.service", "[Service]|Type=notify|ExecStart=/bin/sh -c 'cat /run/words; sleep 0.3; exit 3'");
        systemd.run("echo an old error > /run/words; systemctl start app; (seq 20; echo port 80 is taken)>/run/words");
        for (var unit : "app.service app.target".split(" ")) {
            var start = systemd.agent("start", unit);
            assertThat(start.status()).isEqualTo(1);
            assertThat(start.output()).containsSubsequence("port 80 is taken", "Main process exited");
            assertThat(FailureCause.of(start.output()).text()).contains("app.service: port 80 is taken")
                    .doesNotContain("an old error", "Main process exited");
        }
    }

    @Test
    void debiansPostgresqlServiceIncludesItsServer() throws IOException {
        Program.needs("pg_createcluster");
        boot(POSTGRES);
        succeeds("start", "postgresql");
        systemd.run("kill -STOP $(pgrep -f 'postgres: .*[c]heckpointer')");
        assertThat(succeeds("stop", "postgresql", "OCF_RESKEY_RGMANAGER_meta_timeout=4")).contains("SIGKILL");
        assertThat(processes("postgres")).isZero();

        succeeds("start", "postgresql", "QUORATE_MAIN_PROCESS=/run/main");
        assertThat(systemd.run("cat /run/main")).isEqualTo(systemd.run("head -n 1 /run/postgresql/*-main.pid"));
        systemd.run("kill -KILL $(cat /run/main)");
        Awaitility.await().until(() -> systemd.agent("status", "postgresql").status() == 7);
        succeeds("stop", "postgresql");

        systemd.run("echo nonsense | tee -a /etc/postgresql/*/main/postgresql.conf");
        var start = systemd.agent("start", "postgresql");
        assertThat(start.status()).isEqualTo(1);
        assertThat(start.output()).contains("-main.service is failed");
    }

    private void boot(String before) throws IOException {
        systemd = LoneSystemd.boot(folder, Hierarchy.UNIFIED, before);
    }

    private String succeeds(String action, String unit, String... variables) {
        var outcome = systemd.agent(action, unit, variables);
        assertThat(outcome.status()).as("%s %s: %s", action, unit, outcome.output()).isZero();
        return outcome.output();
    }

    /** How many processes of that name live; zombies do not. */
    private int processes(String name) {
        return Integer.parseInt(systemd.run("pgrep -c -x -r R,S,D,T " + name).output().strip());
    }

    private void awaitProcesses(String name, int count) {
        Awaitility.await().until(() -> processes(name) == count);
    }
}
