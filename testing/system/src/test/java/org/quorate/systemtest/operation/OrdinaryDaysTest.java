package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;

/** A node is emptied for repair and comes back, another one fails, and people and scripts are told of it. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class OrdinaryDaysTest {
    private static final String TOLD = "/var/tmp/told";

    @TempDir
    private Path folder;
    private Machines machines;

    private void begin() throws Exception {
        machines = Machines.boot(folder, 3);
        for (Blade machine : machines.all()) {
            machines.install(Build.TREE, machine);
        }
        machines.configure();
        for (Blade machine : machines.all()) {
            Path conf = machine.root().orElseThrow().resolve("etc/cluster/cluster.conf");
            Files.writeString(conf, Files.readString(conf).replace("<service name=\"web\">", """
                    <notify program="/etc/cluster/told" mail="root"/>
                    <notify program="/bin/sleep-for-ever"/>
                    <service name="web">"""));
            program(machine, "etc/cluster/told", "echo \"$event_text\" >> " + TOLD);
            program(machine, "usr/sbin/sendmail", "sed -n 's/^Subject: //p' >> " + TOLD + ".mail");
            program(machine, "bin/sleep-for-ever", "sleep 100000");
        }
        machines.everywhere("for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit; done");
    }

    @AfterEach
    void close() throws IOException {
        if (machines != null) {
            try (Machines ending = machines) {
                ending.report(Path.of("target", "ordinary-days"));
            }
        }
    }

    private static void program(Blade machine, String path, String text) throws IOException {
        Path file = machine.root().orElseThrow().resolve(path);
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private List<String> told(String file) {
        var lines = new ArrayList<String>();
        for (Blade machine : machines.all()) {
            if (machine.isOn()) {
                machine.run("cat", file).out().lines().forEach(lines::add);
            }
        }
        return lines;
    }

    private void awaitTold(String line) {
        machines.await("told: " + line, () -> told(TOLD).contains(line)
                && told(TOLD + ".mail").contains("days: " + line));
    }

    private long started(String node) {
        return Collections.frequency(told(TOLD), "service:web is started on " + node);
    }

    /** Checks the cause of slow commands, because times depend on the load: classes that no training run loaded. */
    private void statusCommandsAreCached(Blade machine) {
        assumingThat(Files.exists(Build.TREE.resolve("usr/lib/quorate/aot/status.aot")), () -> {
            for (String command : List.of("clustat", "clustat -x", "clustat --json", "cman_tool status",
                    "cman_tool nodes", "cman_tool services", "fence_tool ls", "dlm_tool ls", "ccs_tool status",
                    "cman_tool version", "ccs_tool query /cluster/@name", "ccs_test connect", "ccs_config_dump")) {
                assertThat(machines.sh(machine, "QUORATE_JAVA_OPTS=-Xlog:class+load " + command).lines()).as(command)
                        .anyMatch(line -> line.contains("org.quorate.wire.Cbor source: shared objects file"))
                        .noneMatch(line -> line.contains("source: file:"));
            }
        });
    }

    @Test
    void maintenanceEmptiesANodeAndEachEventNotifiesOnce() throws Exception {
        begin();
        Blade owner = machines.owner();
        String name = "amcluster" + owner.number();
        awaitTold("service:web is started on " + name);
        machines.await("all take part", () -> machines.sh(owner, "clustat").split("rgmanager", -1).length == 4);
        statusCommandsAreCached(owner);
        Blade other = machines.all().stream().filter(m -> !m.equals(owner)).findFirst().orElseThrow();

        machines.sh(other, "ccs_tool maintenance " + name + " on");
        machines.await("it moves", () -> machines.running().size() == 1 && !machines.running().contains(owner));
        String next = "amcluster" + machines.owner().number();
        awaitTold("service:web is started on " + next);
        machines.await("clustat says so", () -> machines.sh(other, "clustat").lines()
                .anyMatch(line -> line.contains(name) && line.endsWith("rgmanager, maintenance")));
        var refused = other.run("clusvcadm", "-r", "web", "-m", name);
        assertThat(refused.success()).isFalse();
        assertThat(refused.toString()).contains(name + " is in maintenance and gets no services");

        machines.sh(owner, "/etc/init.d/rgmanager restart");
        machines.await("scripts that know RHCS see it come back", () -> machines.sh(other, "grep \"$(date +'%b %d')\""
                + " /var/log/cluster/rgmanager.log | grep 'rgmanager State change: " + name + "' | awk '{print $8}'")
                .endsWith("DOWN\nUP\n"));
        assertThat(machines.running()).hasSize(1).doesNotContain(owner);
        assertThat(started(next)).isEqualTo(1);

        Blade failing = machines.owner();
        failing.run("sh", "-c", "kill -KILL $(cat /run/cluster/cmand.pid)");
        machines.await("the third node has it", () -> machines.running().size() == 1
                && !machines.running().contains(owner) && !machines.running().contains(failing));
        Blade last = machines.owner();
        awaitTold(next + " is fenced");
        assertThat(Collections.frequency(told(TOLD), next + " failed")).isLessThanOrEqualTo(1);

        machines.sh(last, "ccs_tool maintenance " + name + " off");
        machines.await("it may have services again", () -> !machines.sh(last, "clustat").contains("maintenance"));
        machines.sh(last, "clusvcadm -r web -m " + name);
        assertThat(machines.owner()).isEqualTo(owner);
        assertThat(machines.twice()).as("never on two nodes").isEmpty();
    }
}
