package org.quorate.systemtest.trouble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.NamespaceHosts;
import org.quorate.systemtest.kit.Needs;

/** Daemons that are started twice, told to end, killed, and started again. */
@Tag("installed")
@Tag("nightly")
@Tag("part-trouble")
class DaemonTroubleTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path folder;
    private NamespaceHosts network;
    private Host host;

    @BeforeEach
    void aHost() throws Exception {
        network = NamespaceHosts.open(folder);
        host = network.a().with(Host.firstAlone("trouble", 3)).withKey();
    }

    @AfterEach
    void close() throws IOException {
        if (network != null) {
            network.close();
            host.logsArePlain();
        }
    }

    @Test
    void runsOnceAndCleansUpOnExit() throws Exception {
        start();
        for (String daemon : List.of("ccsd", "cmand", "dlmd", "fenced", "rgmanager")) {
            host.run(daemon).refused(3, daemon + " is already running as process " + host.pid(daemon).orElseThrow());
        }
        assertThat(host.run("cman_tool", "join").refused(1).err()).contains("Node is already active");
        updates();
        for (String daemon : List.of("rgmanager", "fenced", "dlmd", "cmand", "ccsd")) {
            host.signal(daemon, "TERM");
            await().atMost(LIMIT).until(() -> host.pid(daemon).isEmpty());
            assertThat(host.inRun(daemon + ".sock")).doesNotExist();
        }
        await().atMost(LIMIT).until(() -> host.run("pgrep", "java").status() == 1);
        assertThat(host.leftovers()).noneMatch(file -> file.endsWith(".sock") || file.endsWith(".pid"));
        assertThat(host.inRun("cmand.state")).doesNotExist();
    }

    @Test
    void aKilledOneIsStartedAgain() throws Exception {
        host.run("ccsd").well();
        host.run("cman_tool", "-t", "30", "-w", "-q", "join").well();
        host.run("fenced").well();
        host.run("dlmd").well();
        killed("dlmd");
        host.run("dlmd").well();
        assertThat(host.lives("dlmd")).isTrue();
        // The others have supervisors.
        var ccsd = killed("ccsd");
        await().atMost(LIMIT).until(() -> isAnother("ccsd", ccsd) && host.run("ccs_tool", "status").status() == 0);
        assertThat(host.lives("cmand")).isTrue();
        // fenced rejoins the domain. fence_tool may print that it has to wait.
        assertThat(host.run("fence_tool", "join", "-w", "-t", "30").status()).isZero();
        var fenced = killed("fenced");
        await().atMost(LIMIT).until(() -> isAnother("fenced", fenced)
                && host.run("fence_tool", "ls").out().contains("members"));
        host.run("rgmanager").well();
        var rgmanager = killed("rgmanager");
        await().atMost(LIMIT).until(() -> isAnother("rgmanager", rgmanager) && host.run("clustat").status() == 0);
        held();
    }

    @Test
    void initScriptStopsCcsdRightAfterItWasKilled() throws Exception {
        Needs.root();
        Files.createSymbolicLink(host.root().resolve("etc/init.d"), Build.TREE.resolve("etc/init.d"));
        Files.createSymbolicLink(host.root().resolve("usr"), Build.TREE.resolve("usr"));
        String script = host.root().resolve("etc/init.d/ccsd").toString();
        assertThat(host.run(script, "start").status()).isZero();

        var stop = host.run("sh", "-c", "kill -KILL $0; $1 stop", host.pid("ccsd").orElseThrow(), script);

        assertThat(stop.status()).as("%s", stop).isZero();
        await().atMost(LIMIT).until(() -> host.run("pgrep", "-f", "sbin/[c]csd").status() == 1);
        assertThat(host.leftovers()).isEmpty();
    }

    @Test
    void aFullDiskIsNamed() throws Exception {
        host.run("ccsd").well();
        String disk = host.root().resolve("var/lib/cluster").toString();
        host.run("mount", "-t", "tmpfs", "-o", "size=4k", "full", disk).well();
        host.run("sh", "-c", "echo > " + disk + "/taken").well();
        host.run("cmand").refused(1, "cmand.memory: cannot write: No space left on device");
    }

    private boolean isAnother(String daemon, String before) throws Exception {
        return host.lives(daemon) && !host.pid(daemon).orElse("").equals(before)
                && Files.exists(host.inRun(daemon + ".sock"));
    }

    /** A node whose services may still run must not come back as if it were fresh. */
    private void held() throws Exception {
        await().atMost(LIMIT).until(() -> Files.exists(host.inRun("cmand.state")));
        killed("cmand");
        await().atMost(LIMIT).until(() -> !host.lives("dlmd") && !host.lives("fenced") && !host.lives("rgmanager"));
        host.run("cmand").refused(7, "reboot the node", host.inRun("cmand.state").toString());
        // As in RHCS: the daemon's own reason, and then the tool's.
        host.run("cman_tool", "join").refusedInLines(2, 1, "reboot the node", "cmand daemon didn't start");
        assertThat(host.lives("ccsd")).isTrue();
    }

    private void start() throws Exception {
        host.run("ccsd").well();
        host.run("cman_tool", "-t", "30", "-w", "-q", "join").well();
        for (String daemon : List.of("dlmd", "fenced", "rgmanager")) {
            host.run(daemon).well();
        }
    }

    private String killed(String daemon) throws Exception {
        var pid = host.pid(daemon).orElseThrow();
        host.signal(daemon, "KILL");
        await().atMost(LIMIT).until(() -> host.run("test", "-d", "/proc/" + pid).status() != 0);
        return pid;
    }

    private void updates() throws Exception {
        var file = Files.writeString(host.root().resolve("new.conf"), Host.firstAlone("trouble", 3));
        for (int version : new int[] {3, 2}) {
            Files.writeString(file, Host.firstAlone("trouble", version));
            host.run("ccs_tool", "update", file.toString()).refusedInLines(4, 1,
                    "Proposed updated config file does not have greater version number.",
                    "Current config_version :: 3", "Proposed config_version:: " + version);
        }
        Files.writeString(file, Host.firstAlone("other", 4));
        host.run("ccs_tool", "update", file.toString())
                .refusedInLines(2, 1, "the new configuration is for cluster other, this is trouble");
        Files.writeString(file, "<cluster");
        assertThat(host.run("ccs_tool", "update", file.toString()).plain().err()).contains("Unable to parse " + file);
        assertThat(host.run("ccs_tool", "update", file + ".none").plain().err())
                .contains("Unable to parse " + file + ".none");
        Files.writeString(file, Host.firstAlone("trouble", 4));
        assertThat(host.run("ccs_tool", "update", file.toString()).well().out())
                .contains("Config file updated from version 3 to 4");
        assertThat(host.conf()).hasContent(Host.firstAlone("trouble", 4));
    }
}
