package org.quorate.dist.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.dist.kit.Build;
import org.quorate.dist.kit.Machines;
import org.quorate.dist.kit.Needs;
import org.quorate.dist.kit.Page;
import org.quorate.dist.site.Blade;

/**
 * Runs every command of docs/getting-started.md and then docs/administration.md, as written, on two bare machines with
 * systemd and a firewall. {@code ipmitool}, {@code scp} and {@code poweroff} are stand-ins.
 */
class GettingStartedTest {
    private static final Duration LIMIT = Duration.ofSeconds(120);

    @TempDir
    private Path folder;
    private Machines machines;

    @AfterEach
    void close() throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(Path.of("target", "getting-started"));
            }
        }
    }

    @Test
    void theGuidesWorkAsWritten() throws Exception {
        Needs.programs("nft", "/usr/sbin/fence_ipmilan");
        machines = Machines.bootBareWithSystemd(folder, Build.HOME.resolve("dist/src/test/site/guides"));
        for (Blade machine : machines.all()) {
            machines.await("systemd has booted", () -> machine.run("systemctl", "is-system-running").success());
            machines.sh(machine, "rm /etc/cluster/authkey && mkdir -p /usr/src/quorate");
            machines.install(Build.TREE, machine, "/usr/src/quorate");
        }

        follow("getting-started.md");
        List<String> switched = machines.switched();
        assertThat(switched).startsWith("blade 2 off", "blade 2 on").endsWith("blade 1 on");
        assertThat(addressHolders()).containsExactly(machines.machine(2));

        follow("administration.md");
        assertThat(machines.switched()).as("routine tasks fence no node").isEqualTo(switched);
        assertThat(addressHolders()).hasSize(1);
    }

    private void follow(String page) throws IOException {
        List<Page.Command> commands = Page.of(page).commands();
        assertThat(commands).isNotEmpty();
        for (Page.Command command : commands) {
            if (command.where().equals("node")) {
                machines.everywhere(machine -> run(machine, command));
            } else {
                run(machines.machine(Integer.parseInt(command.where().substring("node".length()))), command);
            }
        }
    }

    private void run(Blade machine, Page.Command command) {
        switch (command.line().split(" ")[0]) {
            // The machine dies under the command, so there is no exit status to check.
            case "poweroff" -> machine.run("sh", "-c", command.line());
            // A reader repeats clustat until the cluster has caught up. All other commands must work the first time.
            case "clustat" -> await(command.toString()).atMost(LIMIT).pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500)).ignoreException(IllegalStateException.class)
                    .untilAsserted(() -> check(machine, command));
            case "scp" -> {
                check(machine, command);
                machines.sh(machines.other(machine), "cp -a /srv/shared/scp/$(hostname)/. / && rm -r /srv/shared/scp");
            }
            default -> check(machine, command);
        }
    }

    /** The page shortens output: the words of each of its lines must appear, in order, in one printed line. */
    private void check(Blade machine, Page.Command command) {
        List<String> output = machines.sh(machine, "exec 2>&1; " + command.line()).lines().toList();
        for (String shown : command.printed()) {
            assertThat(output).as("%s", command)
                    .anySatisfy(line -> assertThat(line.split("[ ,]+")).containsSubsequence(shown.split(" ")));
        }
    }

    private List<Blade> addressHolders() {
        return machines.all().stream()
                .filter(machine -> machines.sh(machine, "ip -brief address").contains("192.168.100.30/")).toList();
    }
}
