package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.DebianRoot;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Packages;

/** Each package format on a fresh Debian machine. {@link GettingStartedTest} runs a cluster from the .deb files. */
@Tag("installed")
@Tag("packages")
@Tag("nightly")
@Tag("part-packages")
class PackagesTest {
    private static final String PRIVATE_JAVA = "/usr/lib/quorate/runtime\n";
    private static final String SYSTEM_JAVA = "/usr/lib/jvm/runtime\n";
    private static final String CHOSEN_JAVA = "cat /usr/lib/quorate/jdk";

    @TempDir
    private Path folder;
    private Machines machines;

    @BeforeEach
    void boot() throws Exception {
        machines = Machines.bootDebian(folder, 1);
        machines.deliver(Packages.BUILT, machines.machine(1));
        sh("rm -r /etc/cluster /usr/lib/quorate; " + Packages.NO_CACHES);
    }

    @AfterEach
    void close() {
        if (machines != null) {
            machines.close();
        }
    }

    @Test
    void debsInstallFollowTheSystemsJavaAndPurgeOnlyTheirOwnFiles() {
        sh("mkdir /var/log/cluster; touch /var/log/cluster/other.log /usr/share/cluster/own");
        var fresh = files();
        sh("apt-get install -y ./*.deb");
        assertThat(sh("dpkg --verify quorate quorate-agents quorate-arbiter quorate-console quorate-runtime"))
                .isEmpty();
        assertInstalled();
        assertThat(sh("id -un luci; cat /etc/pam.d/ricci")).startsWith("luci").contains("common-auth");
        assertThat(sh("zcat /usr/share/doc/quorate-agents/changelog.Debian.gz")).startsWith("quorate (");
        sh("service ricci start; service luci start");

        sh(Packages.UNPACK_JAVA + """

                mkdir -p /tmp/jre/DEBIAN /tmp/jre/usr/lib
                mv /usr/lib/jvm /tmp/jre/usr/lib
                printf '%s\\n' 'Package: temurin-25-jre' 'Version: 1' 'Architecture: all' > /tmp/jre/DEBIAN/control
                dpkg-deb -Znone --build /tmp/jre
                dpkg -i /tmp/jre.deb
                """);
        assertThat(sh(CHOSEN_JAVA)).isEqualTo(SYSTEM_JAVA);
        sh("dpkg --purge temurin-25-jre");
        assertThat(sh(CHOSEN_JAVA)).isEqualTo(PRIVATE_JAVA);

        sh("apt-get purge -y quorate-console; clustat -v; apt-get purge -y quorate quorate-agents");
        assertArbiterWorks();
        sh("apt-get purge -y 'quorate*'");
        assertThat(sh("dpkg --verify fence-agents; getent passwd luci quorate-arbiter || pgrep java || :")).isEmpty();
        assertThat(files()).filteredOn(file -> !fresh.contains(file)).isEmpty();
        fresh.removeAll(files());
        assertThat(fresh).isEmpty();
    }

    @Test
    void rpmsInstallUpgradeUnderARunningNodeAndErase() throws Exception {
        // As on RHEL. A package without files stands for RHEL's packages.
        sh("mkdir /etc/rc.d; mv /etc/init.d /etc/rc.d; ln -s rc.d/init.d /etc");
        installRpm("base", Packages.RPM_SYSTEM, "");
        var fresh = files();
        assertThat(sh("! rpm -i quorate-[0-9a]*.rpm 2>&1")).contains("or quorate-runtime) is needed");
        sh("rpm -i *.rpm; rpm -Va");
        assertInstalled();
        assertThat(sh("quorate setup solo amcluster1 -a none")).contains("solo is running", "Add a fence device");

        // The next release replaces the deb that this Java comes from.
        sh(Packages.UNPACK_JAVA + "; mkdir -p /tmp/jre/usr/lib; mv /usr/lib/jvm /tmp/jre/usr/lib");
        String before = sh("echo '# mine' >> /etc/sysconfig/cluster; pgrep java");
        machines.deliver(Packages.nextRelease("rpm"), machines.machine(1));
        assertThat(sh("rm /usr/lib/quorate/jdk; rpm -U *.rpm")).contains("keep running the previous version");
        assertThat(sh(CHOSEN_JAVA)).as("the trigger ran").isEqualTo(PRIVATE_JAVA);
        assertThat(sh("clustat -Q; grep -q mine /etc/sysconfig/cluster; pgrep java")).isEqualTo(before);

        installRpm("jre", "AutoReqProv: no", "/usr/lib/jvm");
        assertThat(sh(CHOSEN_JAVA)).isEqualTo(SYSTEM_JAVA);
        sh("rpm -e jre");
        assertThat(sh(CHOSEN_JAVA)).isEqualTo(PRIVATE_JAVA);

        sh("rpm -e quorate quorate-agents quorate-console");
        assertArbiterWorks();
        sh("rpm -e quorate-arbiter quorate-runtime; rm -r /var/lib/quorate-arbiter; ! pgrep java");
        var left = new TreeSet<>(sh("find /etc /usr ! -type d").lines().toList());
        left.retainAll(files());
        left.removeAll(fresh);
        assertThat(left).containsExactly("/etc/cluster/authkey", "/etc/cluster/cluster.conf",
                "/etc/sysconfig/cluster.rpmsave");
        assertThat(files()).noneMatch(file -> file.contains("quorate"));
    }

    @Test
    void archiveUnpacksWithoutChangingSystemDirectories() {
        sh("chmod 751 /usr/sbin; tar -C / -xzf quorate-*.tar.gz; /usr/lib/quorate/renew-caches");
        assertInstalled();
        assertThat(sh("stat -c %a /usr/sbin")).isEqualTo("751\n");
    }

    private void assertInstalled() {
        assertThat(sh("pgrep java || " + CHOSEN_JAVA)).isEqualTo(PRIVATE_JAVA);
        assertThat(sh("/usr/sbin/fence_ack_manual -V; ricci_admin -V").lines()).hasSize(2)
                .allMatch(line -> line.endsWith(Version.NUMBER));
        assertThat(sh("ls quorate*.tar.gz")).startsWith("quorate-" + Version.NUMBER);
        sh("for page in quorate cluster.conf luci; do man -w $page; done");
        assertThat(sh("cat /usr/share/doc/quorate/copyright")).contains("jgroups.jar: Apache-2.0", "QOS.ch");
        assertThat(sh("""
                for page in $(find /usr/share/doc/quorate -name '*.md'); do
                    for link in $(grep -o '](\\([^):]*\\))' $page | sed 's/^](//; s/[#)].*//'); do
                        [ -e ${page%/*}/$link ] || echo $page: $link
                    done
                done
                """)).as("broken links").isEmpty();
    }

    /** With no other package than Java, and never as root. */
    private void assertArbiterWorks() {
        assertThat(sh("quorate-arbiter add shop; man -w quorate-arbiter; stat -c '%U %a' /var/lib/quorate-arbiter/s*"))
                .startsWith("quorate-arbiter-key-1 ").endsWith("\nquorate-arbiter 600\n");
    }

    /** Builds and installs a package from the files in {@code /tmp/NAME}. */
    private void installRpm(String name, String tag, String files) {
        sh("""
                mkdir -p /tmp/%1$s
                printf '%%s\\n' Name:%1$s Version:1 Release:1 Summary:x License:x '%2$s' %%description %%files %3$s \
                    > /tmp/spec
                rpmbuild -bb --buildroot /tmp/%1$s -D '_binary_payload w0.gzdio' -D '_build_id_links none' /tmp/spec
                rpm -i /root/rpmbuild/RPMS/*/%1$s-*.rpm
                """.formatted(name, tag, files));
    }

    private Set<String> files() {
        return DebianRoot.files(machines.machine(1));
    }

    private String sh(String script) {
        return machines.sh(machines.machine(1), "set -e; cd /usr/src/quorate; " + script);
    }
}
