package org.quorate.systemtest.kit;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessNamesTest {
    private final ProcessNames names = new ProcessNames();

    @TempDir
    private Path proc;

    @Test
    void seesAScriptThatBecomesAWorker() throws IOException {
        run(7, "/bin/bash /etc/init.d/worker-web start");
        assertThat(names.in(proc)).containsExactly(entry(7, "/bin/bash"));

        run(7, "work:web infinity");

        assertThat(names.in(proc)).containsExactly(entry(7, "work:web"));
    }

    @Test
    void seesAWorkerThatGetsThePidOfADaemon() throws IOException {
        run(7, "/usr/lib/jvm/25/bin/java -Xmx1g");
        run(8, "/bin/sh /usr/sbin/ccsd --guard");
        assertThat(names.in(proc)).isEmpty();
        Files.move(proc.resolve("7"), proc.resolve("ended"));
        assertThat(names.in(proc)).isEmpty();

        run(7, "work:web infinity");

        assertThat(names.in(proc)).containsExactly(entry(7, "work:web"));
    }

    @Test
    void machineWithoutPowerHasNoProcesses() {
        assertThat(names.in(proc.resolve("gone"))).isEmpty();
    }

    private void run(int pid, String line) throws IOException {
        Files.writeString(Files.createDirectories(proc.resolve(Integer.toString(pid))).resolve("cmdline"),
                line.replace(' ', '\0') + '\0');
    }
}
