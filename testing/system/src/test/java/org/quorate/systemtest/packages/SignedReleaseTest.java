package org.quorate.systemtest.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Needs;

/**
 * dist/packaging/release and dist/packaging/repositories in a small repository, whose Maven builds two empty packages.
 */
@Tag("nightly")
@Tag("part-agents")
class SignedReleaseTest {
    private static final String KEY = "make_key maintainer rsa3072 never; ";

    @TempDir
    private Path folder;
    private Signer maintainer;

    @BeforeEach
    void createRepository() {
        Needs.programs("git", "dpkg-deb", "rpmbuild");
        maintainer = new Signer(folder);
        sh("""
                mkdir -p bin project/dist/packaging
                cat > bin/mvn <<'END'
                set -e
                version=$(tr -dc 0-9. < pom.xml) out=$PWD/dist/target/packages
                mkdir -p $out target/deb/DEBIAN
                printf '%s\\n' 'Package: quorate' "Version: $version-1" 'Architecture: all' "Description: $*" \\
                    > target/deb/DEBIAN/control
                dpkg-deb --build target/deb $out
                printf '%s\\n' Name:quorate Version:$version Release:1 "Summary:$*" License:x BuildArch:noarch \\
                    %description %files > target/spec
                rpmbuild --quiet -bb -D "_topdir $PWD/target/rpm" target/spec
                cp target/rpm/RPMS/*/*.rpm $out
                cd $out
                sha256sum quorate* > SHA256SUMS
                END
                cat > bin/prepare <<'END'
                echo "<revision>$1</revision>" > pom.xml
                echo "## $1 (unreleased)" > CHANGELOG.md
                git add .; git commit -qm "Begin $1"
                END
                chmod +x bin/*
                cd project
                cp "$source/dist/packaging/release" "$source/dist/packaging/repositories" dist/packaging
                echo target > .gitignore
                git init -q; git config user.name Test; git config user.email root@localhost
                prepare 1.0.0
                """).text();
    }

    @AfterEach
    void endGpg() {
        if (maintainer != null) {
            maintainer.close();
        }
    }

    @Test
    void secondReleaseKeepsThePackagesOfTheFirstUnchanged() {
        releaseAndPrepareTheNext();

        inProject("dist/packaging/release --previous target/release-1.0.0/repositories.tar 1.1.0").text();

        assertThat(inProject("""
                git verify-tag v1.1.0
                cd target/release-1.1.0
                sha256sum --quiet --check SHA256SUMS
                for file in SHA256SUMS repositories.tar; do gpg --verify $file.asc $file; done
                tar --compare -f repositories.tar -C ../repositories-1.1.0 | grep -v 'id differs' || :
                cd ..
                rpm=rpm/x86_64/quorate-1.0.0-1.noarch.rpm
                cmp repositories-1.0.0/$rpm repositories-1.1.0/$rpm
                grep -h ^Version repositories-1.1.0/apt/dists/stable/main/binary-arm64/Packages | sort
                zcat repositories-1.1.0/rpm/aarch64/repodata/*primary* | grep -o 'href=[^/]*' | sort
                """).text().lines()).containsExactly("Version: 1.0.0-1", "Version: 1.1.0-1",
                "href=\"quorate-1.0.0-1.noarch.rpm\"", "href=\"quorate-1.1.0-1.noarch.rpm\"");
        assertThat(inProject("dpkg-deb --field target/release-1.1.0/*.deb Description").text())
                .as("Maven's arguments").contains("-Dquorate.arm64=yes");
    }

    @Test
    void releaseRefusesToLoseOrToTrustAnEarlierRelease() {
        releaseAndPrepareTheNext();
        String state = inProject("git show-ref; git status --porcelain").text();
        String release = "dist/packaging/release --previous ../old.tar 1.1.0";

        assertRefused(inProject("dist/packaging/release 1.1.0"), "would lose v1.0.0");
        assertRefused(inProject(release), "no valid signature");
        assertRefused(inProject("cp target/release-1.0.0/repositories.tar.asc ../old.tar.asc;"
                + " tar -cf ../old.tar pom.xml; " + release), "no valid signature");
        assertRefused(inProject("gpg --yes --armor --detach-sign ../old.tar; " + release), "lacks v1.0.0");

        assertThat(inProject("git show-ref; git status --porcelain").text()).isEqualTo(state);
    }

    @Test
    void newKeySignsTheEarlierPackagesAgain() {
        assertThat(inProject(KEY + """
                mvn first > /dev/null 2>&1
                repositories ../old dist
                make_key successor rsa3072 never
                repositories --key successor ../new ../old
                rpmkeys --dbpath ~/keys --import ../new/quorate.asc
                rpmkeys --dbpath ~/keys --checksig ../old/rpm/x86_64/*.rpm ../new/rpm/x86_64/*.rpm || :
                """).text()).containsPattern("old/.* SIGNATURES NOT OK").containsPattern("new/.* signatures OK");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
        true                                                        | no secret key
        make_key one ed25519 never; make_key two ed25519 never      | several secret keys
        make_key curve ed25519 never                                | no RSA signing key
        make_key short rsa1024 never                                | at least 3072 bits
        make_key expiring rsa3072 2y                                | has an expiry date
        make_key old rsa3072 never --cert-digest-algo SHA1          | certified with SHA-1
        """)
    void releaseRefusesAKeyThatWouldFailOnNodesBeforeItBuilds(String keys, String message) {
        assertRefused(inProject(keys + "; dist/packaging/release 1.0.0"), message);
        assertThat(folder.resolve("project/target")).doesNotExist();
    }

    @Test
    void repositoriesRefuseBadPackagesAndLeaveNothing() {
        inProject(KEY + "mvn first; mv dist ../first; mvn second; mv dist ../second").text();
        String copy = "rm -rf bad; cp -R first/target/packages bad; ";

        assertRefused(sh("repositories base nowhere"), "nowhere is no directory");
        assertRefused(sh("repositories base bin"), "no .deb file");
        assertRefused(sh("repositories first second"), "first exists");
        assertRefused(sh("repositories no/base first"), "cannot write to");
        for (String format : new String[] {"deb", "rpm"}) {
            assertRefused(sh(copy + "cp second/*/*/*." + format + " bad; repositories base first bad"),
                    format + " differs from an earlier package");
            assertRefused(sh(copy + "truncate -s -20 bad/*." + format + "; repositories base bad"),
                    format + " is damaged");
        }
        assertRefused(sh(copy + "mv bad/*.deb bad/quorate_1_s390x.deb; repositories base bad"), "neither x86-64");
        assertThat(sh("repositories base").status()).isEqualTo(2);
        assertThat(sh("ls").text()).doesNotContain("base");
    }

    private void releaseAndPrepareTheNext() {
        inProject(KEY + "dist/packaging/release 1.0.0; prepare 1.1.0").text();
    }

    private static void assertRefused(Output output, String message) {
        assertThat(output.err()).contains(message).hasLineCount(1);
        assertThat(output.status()).isEqualTo(1);
    }

    private Output inProject(String script) {
        return sh("cd project; " + script);
    }

    private Output sh(String script) {
        return maintainer.sh(script);
    }
}
