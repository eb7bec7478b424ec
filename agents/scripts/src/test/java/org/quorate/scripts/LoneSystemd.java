package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.quorate.scripts.Program.Outcome;

/**
 * A real systemd as the first process of its own namespaces and control group. It knows the units of one test and no
 * others, and can change nothing on the machine.
 */
final class LoneSystemd implements AutoCloseable {
    /** How the control groups are mounted. With {@code HYBRID}, systemd has no controller and counts no tasks. */
    enum Hierarchy { UNIFIED, HYBRID }

    private static final Path SYSTEMD = Path.of("/usr/lib/systemd/systemd");
    private static final Map<String, String> PATH = Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    /** Mounts the machine's two trees that systemd uses, and names our branch of each. */
    private static final String BRANCHES = """
            mount -t tmpfs tmpfs /sys/fs/cgroup
            mkdir /sys/fs/cgroup/unified /sys/fs/cgroup/systemd
            mount -t cgroup2 cgroup2 /sys/fs/cgroup/unified
            branches=/sys/fs/cgroup/unified/$GROUP
            if [ $HIERARCHY = HYBRID ]; then
                mount -t cgroup -o none,name=systemd cgroup /sys/fs/cgroup/systemd
                branches="$branches /sys/fs/cgroup/systemd/$GROUP"
            fi
            """;
    private static final String BOOT = "set -e\nmount --make-rprivate /\nmount -t proc proc /proc\n" + BRANCHES + """
            for branch in $branches; do mkdir $branch; echo 0 > $branch/cgroup.procs; done
            mount -t tmpfs tmpfs /run
            mkdir -p /run/units /run/agents /run/systemd/system
            mkdir /run/systemd/system-generators /run/generators
            mount --bind /usr/lib/systemd/system-generators /run/generators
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
            echo the namespaces are ready
            eval "$2"
            exec unshare --cgroup sh -ec '
                cd /sys/fs
                if [ $HIERARCHY = HYBRID ]; then
                    mount -t tmpfs tmpfs cgroup
                    mkdir cgroup/unified cgroup/systemd
                    mount -t cgroup2 cgroup2 cgroup/unified
                    mount -t cgroup -o none,name=systemd cgroup cgroup/systemd
                    mount -o remount,ro cgroup
                else
                    mount -t cgroup2 cgroup2 cgroup
                fi
                units=/run/units:/run/systemd/system:/run/systemd/generator:/run/systemd/generator.late
                exec env -i container=test SYSTEMD_UNIT_PATH=$units PATH=/usr/sbin:/usr/bin:/sbin:/bin \\
                    /usr/lib/systemd/systemd --system --unit=boot.target --log-target=journal --show-status=0'
            """;

    private final Map<String, String> environment;
    private final Process namespaces;
    private long pid;

    private LoneSystemd(Map<String, String> environment, Process namespaces) {
        this.environment = environment;
        this.namespaces = namespaces;
    }

    /**
     * Boots into {@code boot.target}. Units are in {@code /run/units}, and the agents in {@code /run/agents}.
     *
     * @param before shell commands that run just before systemd
     * @param files  further files for {@code /run/agents}
     */
    static LoneSystemd boot(Path folder, Hierarchy hierarchy, String before, Path... files) throws IOException {
        assumeTrue(Files.isExecutable(SYSTEMD) && Namespace.isRoot(), "needs systemd and root");
        var agents = Files.createDirectory(folder.resolve("agents"));
        for (var name : List.of("systemd.sh", "ocf-shellfuncs", "unit-shellfuncs")) {
            Files.copy(Program.AGENTS.resolve(name), agents.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        for (var file : files) {
            Files.copy(file, agents.resolve(file.getFileName()));
        }
        var environment = Map.of("PATH", PATH.get("PATH"), "HIERARCHY", hierarchy.name(),
                "GROUP", "quorate-test-" + UUID.randomUUID());
        var log = folder.resolve("boot.log");
        var builder = new ProcessBuilder("unshare", "--pid", "--mount", "--uts", "--ipc", "--net", "--fork",
                "--kill-child", "sh", "-c", BOOT, "boot", agents.toString(), before).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        var systemd = new LoneSystemd(environment, builder.start());
        try {
            systemd.namespaces.getOutputStream().close();
            Awaitility.await("systemd runs").atMost(Duration.ofSeconds(60)).until(() -> {
                if (!systemd.namespaces.isAlive()) {
                    assumeTrue(Files.readString(log).contains("are ready"), "needs namespaces in which systemd runs");
                    throw new IllegalStateException("the boot has failed: " + Files.readString(log));
                }
                systemd.namespaces.children().findFirst().ifPresent(process -> systemd.pid = process.pid());
                return systemd.pid != 0 && systemd.run("test -S /run/systemd/private && systemctl is-active"
                        + " boot.target").status() == 0;
            });
        } catch (RuntimeException failed) {
            systemd.close();
            throw failed;
        }
        return systemd;
    }

    /** Writes a unit, whose lines are separated by {@code |}. */
    void unit(String name, String text) {
        assertThat(run(List.of("sh", "-c", "printf '%s\\n' \"$2\" > \"/run/units/$1\" && systemctl daemon-reload", "sh",
                name, text.replace('|', '\n')))).isEqualTo(new Outcome(0, ""));
    }

    /** Calls the agent, with further variables as {@code NAME=VALUE}. */
    Outcome agent(String action, String unit, String... variables) {
        var words = new ArrayList<>(List.of("env", "-i", "OCF_RESKEY_name=u", "OCF_RESKEY_unit=" + unit));
        words.addAll(List.of(variables));
        words.addAll(List.of("/run/agents/systemd.sh", action));
        return run(words);
    }

    Outcome run(String line) {
        return run(List.of("sh", "-c", line));
    }

    private Outcome run(List<String> command) {
        var words = new ArrayList<>(List.of("nsenter", "--target", Long.toString(pid), "--pid", "--mount",
                "--cgroup", "--net", "--uts", "--ipc", "--"));
        words.addAll(command);
        return Program.run(words, PATH);
    }

    @Override
    public void close() {
        // unshare ends when the kernel has ended all processes of the namespace.
        namespaces.children().forEach(ProcessHandle::destroyForcibly);
        namespaces.onExit().join();
        Program.run(List.of("unshare", "--mount", "sh", "-ec", BRANCHES + "find $branches -depth -type d -delete"),
                environment);
    }
}
