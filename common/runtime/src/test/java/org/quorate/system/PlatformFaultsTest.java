package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformFaultsTest {
    private static final String TEMPLATE = "etc/cloud/templates/hosts.redhat.tmpl";

    @TempDir
    private Path root;

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # header | /etc/hosts  | template                           | harmed | because
        true     | ::2 a;::3 b | 127.0.0.1 localhost                | a, b   | the names were appended
        true     | ::2 a;::3 b | ::2 a;# ::3 b                      | b      | one is missing in the template
        true     | ::2 a;::3 b | 127.0.1.1 {{hostname}};::2 a;::3 b | a      | the loopback address comes back
        true     | ::9 other   | ::1 {{ fqdn }}                     | a      | it does so with DNS too
        true     | ::2 a;::3 b | ::2 a;::3 b                        |        | the remedy was followed
        true     | ::9 other   | 127.0.0.1 localhost                |        | the names come from DNS
        false    | ::2 a;::3 b | 127.0.1.1 {{hostname}}             |        | cloud-init leaves the file alone
        """)
    void namesWhatCloudInitWouldBreak(boolean header, String hosts, String template, String harmed, String because)
            throws IOException {
        write("etc/hosts", (header ? "# 'manage_etc_hosts' is on;# edit /" + TEMPLATE + ";" : "") + hosts);
        write(TEMPLATE, template);
        write("proc/sys/kernel/hostname", "a.example.org;");

        assertThat(new PlatformFaults(new Paths(root)).all(List.of("a", "b"))).as(because)
                .hasSize(harmed == null ? 0 : 1).allSatisfy(fault ->
                        assertThat(fault).contains("and " + harmed + " would", "cp /etc/hosts /" + TEMPLATE));
    }

    @ParameterizedTest
    @CsvSource({"1, 0 0, 1", "1, 1 1, 0", "0, 0 0, 0"})
    void namesTheSwitchThatJavaNeedsUnderSelinux(String enforcing, String allowed, int faults) throws IOException {
        write("sys/fs/selinux/enforce", enforcing);
        write("sys/fs/selinux/booleans/allow_execmem", allowed);

        assertThat(new PlatformFaults(new Paths(root)).all(List.of())).hasSize(faults)
                .allMatch(fault -> fault.contains("setsebool"));
    }

    @Test
    void namesWhyRgmanagerHasNoControlGroups() throws IOException {
        write("run/cluster/rgmanager.ungrouped", "/sys/fs/cgroup is not writable;");

        assertThat(new PlatformFaults(new Paths(root)).all(List.of())).singleElement().asString()
                .contains("cannot create control groups", "(/sys/fs/cgroup is not writable)");
    }

    private void write(String file, String lines) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), lines.replace(';', '\n'));
    }
}
