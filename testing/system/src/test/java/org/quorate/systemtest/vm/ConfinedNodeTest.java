package org.quorate.systemtest.vm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One virtual machine runs a database under fapolicyd, and one a database and NFS under Debian's SELinux policy. */
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("part-vm")
class ConfinedNodeTest {
    /** fapolicyd gets the packages' files as a list, since Debian's cannot read dpkg's database. */
    private static final String INSTALL = """
            apt-get install -y /usr/src/quorate/*.deb
            echo 192.168.110.21 node1 >> /etc/hosts
            echo manual > /etc/postgresql/15/main/start.conf
            sed -i 's/^trust = .*/trust = file/' /etc/fapolicyd/fapolicyd.conf
            (cd /usr/share/fapolicyd/sample-rules && cp [123]* 4[012]-* 7[02]-* 9[05]-* /etc/fapolicyd/rules.d)
            cat /var/lib/dpkg/info/*.list | grep -v -e ' ' -e /modules/ -e /doc/ -e /man/ -e /python3 |
                xargs -d '\\n' realpath -qe | sort -u | xargs -d '\\n' stat -c '%n %s %F' |
                sed -n "s/regular file$/$(printf %064d 0)/p" > /etc/fapolicyd/trust.d/packages
            setfiles -m -e /proc -e /dev /etc/selinux/default/contexts/files/file_contexts /
            """;
    private static final String DATABASE = """
            <service name="db" instances="all"><postgres name="main" data="/var/lib/postgresql/15/main"/>
              <primary><ip address="192.168.100.30"/></primary></service>""";
    private static final String NFS = """
            <service name="nfs"><fs name="nfs" device="/dev/vdb" mountpoint="/srv/nfs" fstype="ext4">
              <nfsserver name="nfs"/></fs></service>""";

    @TempDir
    private Path folder;

    @BeforeAll
    static void install(@TempDir Path shared) throws IOException {
        VirtualSite.install(shared, INSTALL);
    }

    @Test
    void fapolicydLetsTheDatabaseStart() throws IOException {
        onOneMachine("fapolicyd", site -> {
            site.sh(1, "cp /usr/bin/true /opt/untrusted && systemctl start fapolicyd");
            site.await("fapolicyd refuses", () -> site.at(1, "! runuser -u nobody /opt/untrusted").success());

            start(site, DATABASE);

            assertThat(site.sh(1, "! runuser -u nobody cat /var/lib/cluster/programs/*/quorate-dist.jar"))
                    .contains("Operation not permitted");
            assertThat(site.sh(1, "runuser -u nobody clustat")).contains("Quorate");
            assertThat(site.sh(1, "quorate probe-platform")).doesNotContain("fapolicyd");
            site.sh(1, "sed -i '/quorate.*jar /d' /etc/fapolicyd/trust.d/packages && fapolicyd-cli --update");
            site.await("the warning", () -> site.sh(1, "quorate probe-platform").contains("fapolicyd-cli"));
        });
    }

    @Test
    void selinuxLetsTheDatabaseAndNfsStart() throws IOException {
        Files.writeString(folder.resolve("kernel-options"), "security=selinux enforcing=0");
        onOneMachine("selinux", site -> {
            site.sh(1, "systemctl disable --now nfs-server && mkfs.ext4 -q /dev/vdb && setenforce 1");
            assertThat(site.sh(1, "cat /sys/fs/selinux/booleans/allow_execmem")).startsWith("0");
            site.sh(1, "setsebool allow_execmem on");

            start(site, DATABASE + NFS);

            site.await("NFS", () -> site.at(1, "mountpoint /var/lib/nfs/nfsdcld && pgrep nfsdcld").success());
            assertThat(site.sh(1, "getenforce; stat -c %C /var/lib/nfs/nfsdcld"))
                    .contains("Enforcing", "var_lib_nfs_t");
            System.out.println(site.sh(1, "ps -o label,comm -C java,postgres,nfsdcld"));
        });
    }

    private static void start(VirtualSite site, String services) {
        site.sh(1, """
                (umask 077; head -c 128 /dev/urandom > /etc/cluster/authkey)
                echo '<cluster name="confined" config_version="1"><cman transport="udpu"/><totem token="60000"/>
                  <clusternodes><clusternode name="node1" nodeid="1"/></clusternodes><rm>%s</rm></cluster>' \
                    > /etc/cluster/cluster.conf
                systemctl start rgmanager""".formatted(services));
        site.await("the primary", () -> site.sh(1, "ip address").contains("192.168.100.30/"));
        assertThat(site.sh(1, "cd / && runuser -u postgres -- psql -Atc 'select pg_is_in_recovery()'")).isEqualTo("f");
        site.await("the trial of the files", () ->
                site.at(1, "ls /var/lib/postgresql/15/main/quorate.valid.conf").success());
    }

    private void onOneMachine(String name, Consumer<VirtualSite> test) throws IOException {
        // With two, the emulation stalls on a busy host.
        Files.writeString(folder.resolve("cpus"), "1");
        try (var site = VirtualSite.open(folder)) {
            try {
                site.switchOn(1);
                test.accept(site);
            } finally {
                site.report(Path.of("target", name));
            }
        }
    }
}
