package org.quorate.systemtest.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** The lines of "Patch day", with the real apt and dnf, and a mirror on the node's loopback that has a new kernel. */
@Tag("installed")
@Tag("nightly")
@Tag("part-operation")
class PatchLinesTest {
    /** As Debian's, the new kernel is a package of another name, which a meta package pulls in. */
    private static final String APT = """
            deb() {
                mkdir -p $1-$2/DEBIAN
                printf 'Package: %s\\nVersion: %s\\nDepends: %s\\n' $1 $2 "$3" > $1-$2/DEBIAN/control
                printf 'Architecture: all\\nMaintainer: a\\nDescription: a\\n' >> $1-$2/DEBIAN/control
                dpkg-deb -b $1-$2
            }
            rm -rf /etc/apt/sources.list.d /etc/apt/apt.conf.d/* /var/lib/apt/lists/*
            : > /var/lib/dpkg/status
            echo 'deb [trusted=yes] http://127.0.0.1:8000/ ./' > /etc/apt/sources.list
            echo 'Acquire::Retries "0";' > /etc/apt/apt.conf
            deb image-1 1 '' && deb image 1 image-1 && dpkg -i *.deb
            deb image-2 1 '' && deb image 2 image-2 && apt-ftparchive packages . > Packages
            """;
    /** The repository may be skipped, as some vendors' files allow. */
    private static final String DNF = """
            for version in 1 2; do
                printf 'Name: kernel\\nVersion: %s\\nRelease: 1\\nBuildArch: noarch\\n' $version > spec
                printf 'Summary: a\\nLicense: a\\n%%description\\n%%files\\n' >> spec
                rpmbuild -bb --define "_rpmdir $PWD" spec
            done
            mkdir -p /etc/yum.repos.d /etc/dnf/vars && echo 9 > /etc/dnf/vars/releasever
            printf '[mirror]\\nbaseurl=http://127.0.0.1:8000/\\ngpgcheck=0\\nskip_if_unavailable=1\\n' \\
                > /etc/yum.repos.d/mirror.repo
            rpm -i noarch/kernel-1-1.noarch.rpm && createrepo_c .
            """;
    private static final String SERVE = """
            setsid -f python3 -m http.server -b 127.0.0.1 -d /srv/mirror 8000 > /dev/null 2>&1
            until ss -Hltn | grep -q :8000; do sleep 0.1; done
            """;

    @ParameterizedTest
    @ValueSource(strings = {"apt-get", "dnf"})
    void installsTheKernelAndFailsWithoutTheMirror(String program, @TempDir Path folder) throws IOException {
        Needs.programs(program, "python3", "apt-ftparchive", "rpmbuild", "createrepo_c");
        boolean apt = program.equals("apt-get");
        String patch = line("--reboot -- '([^']*" + program + "[^']*)'");
        String onlyIf = line("(?m)^\\| `--only-if`.* `(" + program + "[^`]*)`").replace("\\|", "|");
        try (var machines = Machines.boot(folder, 1)) {
            var node = machines.machine(1);
            machines.sh(node, "set -e; mkdir -p /srv/mirror; cd /srv/mirror; " + (apt ? APT : DNF));
            String status = "(%s) > /run/said 2>&1; echo $?";

            assertThat(machines.sh(node, status.formatted(onlyIf))).as("a dead mirror").isEqualTo("2\n");
            assertThat(machines.sh(node, status.formatted(patch))).as("a dead mirror").isNotEqualTo("0\n");

            machines.sh(node, SERVE);
            assertThat(machines.sh(node, status.formatted(onlyIf))).as("only a kernel is pending").isEqualTo("0\n");
            machines.sh(node, patch);
            machines.sh(node, apt ? "dpkg -s image-2" : "rpm -q kernel-2");
            assertThat(machines.sh(node, status.formatted(onlyIf))).as("nothing is pending").isEqualTo("1\n");
        }
    }

    private static String line(String regex) throws IOException {
        return Pattern.compile(regex).matcher(Files.readString(Build.HOME.resolve("docs/drill.md"))).results()
                .findFirst().orElseThrow().group(1);
    }
}
