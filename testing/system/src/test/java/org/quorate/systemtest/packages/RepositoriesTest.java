package org.quorate.systemtest.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Packages;
import org.quorate.systemtest.kit.Page;

/**
 * apt and dnf, set up as docs/install.md says, with the repositories of two releases. The web server listens on the
 * loopback address of the machine, which has no other repository.
 */
@Tag("installed")
@Tag("nightly")
@Tag("packages")
@Tag("part-packages")
class RepositoriesTest {
    private static final String BASE = "http://127.0.0.1";
    private static final String FIRST = Version.NUMBER + "-1";
    private static final String SECOND = Version.NUMBER + "-999";
    private static final String APT_UPDATE = "apt-get update --error-on=any";
    private static final String DNF = "dnf -y --refresh --releasever=9 --setopt=skip_if_unavailable=no ";

    @TempDir
    private static Path published;
    private static Signer maintainer;

    @TempDir
    private Path folder;
    private Machines machines;

    @BeforeAll
    static void publish() throws Exception {
        Needs.root();
        Needs.programs("dnf", "rpmbuild");
        maintainer = new Signer(published);
        Arm64.packages(published.resolve("arm64"));
        Files.createSymbolicLink(published.resolve("built"), Packages.BUILT);
        Files.createSymbolicLink(published.resolve("next-deb"), Packages.nextRelease("deb"));
        Files.createSymbolicLink(published.resolve("next-rpm"), Packages.nextRelease("rpm"));
        maintainer.sh("""
                make_key maintainer rsa3072 never
                repositories first built arm64
                repositories second first next-deb next-rpm
                make_key stranger rsa3072 never
                mkdir agents
                cp built/quorate-agents* agents
                repositories --key stranger foreign agents
                """).text();
    }

    @AfterAll
    static void endGpg() {
        if (maintainer != null) {
            maintainer.close();
        }
    }

    @AfterEach
    void close() {
        if (machines != null) {
            machines.close();
        }
    }

    @Test
    void aptInstallsUpgradesAndStillOffersTheEarlierRelease() throws Exception {
        bootWithApt();
        String versions = "; dpkg-query -W -f '${Version} ' quorate quorate-agents";

        assertThat(sh("[ ! -e /usr/bin/gpg ]; " + APT_UPDATE + " 2>&1")).doesNotContain("W:", "N:");
        assertThat(sh("apt-get install -y quorate >&2" + versions).split(" ")).containsOnly(FIRST);
        assertThat(sh("clustat -v; cat /usr/lib/quorate/jdk")).contains(Version.NUMBER, "/usr/lib/quorate/runtime");

        serve("second");
        assertThat(sh(APT_UPDATE + " >&2; apt-get upgrade -y >&2" + versions).split(" ")).containsOnly(SECOND);
        assertThat(sh("clustat -v")).contains(Version.NUMBER);
        assertThat(sh("apt-get install -y --allow-downgrades quorate=%1$s quorate-agents=%1$s >&2".formatted(FIRST)
                + versions).split(" ")).containsOnly(FIRST);

        sh("dpkg --add-architecture arm64; " + APT_UPDATE + "; cd /tmp; apt-get download quorate:arm64");
        assertThat(sh("dpkg-deb --field /tmp/quorate_*.deb Architecture")).isEqualTo("arm64\n");
    }

    @Test
    void dnfInstallsUpgradesAndStillOffersTheEarlierRelease() throws Exception {
        bootWithDnf();
        String versions = " >&2; rpm -q --queryformat '%{VERSION}-%{RELEASE} ' quorate quorate-agents";

        assertThat(sh(DNF + "install quorate" + versions).split(" ")).containsOnly(FIRST);
        assertThat(sh("rpm -V quorate quorate-agents quorate-runtime; clustat -v")).contains(Version.NUMBER);

        serve("second");
        assertThat(sh(DNF + "upgrade" + versions).split(" ")).containsOnly(SECOND);
        assertThat(sh("clustat -v")).contains(Version.NUMBER);
        assertThat(sh(DNF + "install quorate-" + FIRST + versions).split(" ")).containsOnly(FIRST);

        assertThat(sh(DNF + "--forcearch aarch64 repoquery --queryformat '%{name}.%{arch}'"))
                .contains("quorate.aarch64", "quorate-agents.noarch").doesNotContain("x86_64", "quorate-runtime");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # change      | served  | in BASE/apt                                          | apt says
        another key   | foreign | true                                                 | NO_PUBKEY
        no signature  | first   | rm dists/*/InRelease dists/*/Release.gpg             | is not signed
        other Release | first   | sed -i s/^Label:.Q/Label:.q/ dists/*/InRelease       | BADSIG
        other index   | first   | damage dists/*/main/binary-amd64/Packages*           | Hash Sum mismatch
        other package | first   | damage pool/main/quorate-agents*                     | Hash Sum mismatch
        """)
    void aptRefuses(String change, String served, String tampering, String message) throws Exception {
        bootWithApt();
        serve(served);
        tamper("apt", tampering);

        assertThat(sh("! { " + APT_UPDATE + " && apt-get install -y quorate-agents; } 2>&1")).as(change)
                .contains(message);
        sh("[ ! -e /usr/share/cluster/ip.sh ]");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # change         | served  | in BASE/rpm/x86_64               | repo_gpgcheck | dnf says
        another key      | foreign | true                             | 1 | Bad GPG signature
        no signature     | first   | rm repodata/repomd.xml.asc       | 1 | signature is not available
        other repomd.xml | first   | echo >> repodata/repomd.xml      | 1 | Bad GPG signature
        other index      | first   | damage repodata/*primary*        | 1 | checksum doesn
        other package    | first   | damage quorate-agents*           | 1 | checksum doesn
        foreign package  | foreign | true                             | 0 | GPG check FAILED
        """)
    void dnfRefuses(String change, String served, String tampering, int checksIndex, String message) throws Exception {
        bootWithDnf();
        serve(served);
        tamper("rpm/x86_64", tampering);
        String option = checksIndex == 0 ? "--setopt=quorate.repo_gpgcheck=0 " : "";

        assertThat(sh("! " + DNF + option + "install quorate-agents 2>&1")).as(change).contains(message);
        sh("! rpm -q quorate-agents");
    }

    /** Debian 13's apt checks with sqv, which refuses keys and hashes that gpgv accepts. */
    @Test
    void debian13AcceptsTheSignatureAlsoInTenYears() {
        assertThat(maintainer.sh("""
                %1$s -L '%2$s' '%2$s/usr/bin/sqv' --keyring second/quorate.asc \\
                    --policy-as-of "$(date -u -d '10 years' +%%F)" --output verified \\
                    --cleartext second/apt/dists/stable/InRelease >&2
                cat verified
                """.formatted(Arm64.QEMU, Arm64.root())).text())
                .contains("Suite: stable").doesNotContain("Valid-Until");
    }

    private void bootWithApt() throws Exception {
        machines = Machines.bootDebian(folder, 1);
        sh("rm -rf /etc/cluster /usr/lib/quorate /etc/apt/sources.list /etc/apt/sources.list.d/*");
        addRepository("/etc/apt/sources.list.d/quorate.list", "text", "/etc/apt/keyrings/quorate.asc");
    }

    /** The machine has this host's dnf. A package without files stands for RHEL's packages. */
    private void bootWithDnf() throws Exception {
        machines = Machines.boot(folder, 1);
        sh("""
                mkdir -p /etc/rc.d/init.d
                rm -rf /etc/init.d /etc/yum.repos.d /etc/dnf/repos.d
                ln -s rc.d/init.d /etc
                printf '%s\\n' Name:base Version:1 Release:1 Summary:x License:x \\
                    'PROVIDES' \\
                    %description %files > /tmp/spec
                rpmbuild -bb -D '_topdir /tmp/rpm' /tmp/spec
                rpm -i /tmp/rpm/RPMS/*/base-*.rpm
                """.replace("PROVIDES", Packages.RPM_SYSTEM));
        addRepository("/etc/yum.repos.d/quorate.repo", "ini", "/etc/pki/rpm-gpg/quorate.asc");
    }

    private void addRepository(String file, String language, String key) throws Exception {
        Page page = Page.of("install.md");
        assertThat(page.text()).contains(file);
        serve("first");
        sh("""
                %1$s
                install -D -m 644 /srv/www/quorate.asc %2$s
                mkdir -p $(dirname %3$s)
                cat > %3$s <<'END'
                %4$sEND
                setsid /usr/bin/python3 -m http.server --bind 127.0.0.1 --directory /srv/www 80 > /dev/null 2>&1 &
                """.formatted(Packages.NO_CACHES, key, file, page.block(language).replace("BASE", BASE)));
        machines.await("the web server listens", () -> !sh("ss -Hltn sport = 80").isEmpty());
    }

    private void serve(String repositories) throws Exception {
        sh("rm -rf /srv/www; mkdir /srv/www");
        machines.install(published.resolve(repositories), machines.machine(1), "/srv/www");
    }

    /** {@code damage} changes files and keeps their sizes. */
    private void tamper(String directory, String script) {
        sh("damage() { for file; do printf XXXX | dd of=$file bs=1 seek=200 conv=notrunc; done; }; cd /srv/www/"
                + directory + "; " + script);
    }

    private String sh(String script) {
        return machines.sh(machines.machine(1), "set -e; " + script);
    }
}
