package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Output;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** Daemons and commands of an installed tree start, whatever a power cut has left of their copy and their caches. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class PowerCutTest {
    private static final String CCSD = "ccsd " + Version.NUMBER;
    private static final String PRELUDE = """
            cd $0
            export QUORATE_ROOT=$0 PATH=$0/usr/sbin:$PATH
            lib=$0/usr/lib/quorate
            copy=$0/var/lib/cluster/programs/$(head -n 1 $lib/contents)
            intact() { (cd $copy && [ "$(cksum $(sed '1d; s/.* //' contents))" = "$(sed 1d $lib/contents)" ]); }
            zero() { for file; do size=$(stat -c %s $file); : > $file; truncate -s $size $file; done; }
            as_nobody() { setpriv --reuid=65534 --regid=65534 --clear-groups "$@"; }
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void install() {
        Needs.tree();
        Needs.root();
        // Without the real caches, which would be most of what each case copies.
        Output.of(Duration.ofMinutes(1), List.of("sh", "-ec", """
                tar -C $0 -c --exclude=aot . | tar -C $1 -xp
                sh $1/usr/lib/quorate/training/contents.sh $1/usr/lib/quorate
                """, Build.TREE.toString(), root.toString())).text();
    }

    @Test
    void theCopyIsOnTheDiskOnceItHasItsName() {
        Needs.programs("mkfs.ext4");
        assumeTrue(Files.exists(Path.of("/dev/loop-control")), "needs loop devices");
        assertThat(sh("""
                mkdir -p var/lib/cluster
                truncate -s 300M disk
                mkfs.ext4 -q disk
                mount -o loop disk var/lib/cluster
                ccsd -V
                # As ext4 does every 5 s, commit the names but not the data.
                touch var/lib/cluster/other; sync var/lib/cluster/other
                cp --sparse=always disk after-the-cut
                umount var/lib/cluster
                mount -o loop after-the-cut var/lib/cluster
                intact
                ccsd -V
                """)).isEqualTo(CCSD + "\n" + CCSD);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "find $copy -type f -exec truncate -s 0 {} +",
        "truncate -s 4096 $copy/quorate-common.jar",
        "zero $copy/*.jar",
        "rm $copy/quorate-common.jar",
        "zero $copy/*.jar; rm $copy/checked",
        "zero $copy/*.jar; echo another-boot > $copy/checked"})
    void commandsBypassADamagedCopyAndADaemonReplacesIt(String damage) {
        assertThat(sh("ccsd -V; " + damage + "; cman_tool -V; as_nobody cman_tool -V; ccsd -V; intact").lines())
                .filteredOn(line -> line.contains(Version.NUMBER)).hasSize(4);
    }

    @Test
    void aCopyThatDoesNotFitLeavesTheDiskFree() {
        assertThat(sh("""
                mkdir -p var/lib/cluster
                mount -t tmpfs -o size=1m small var/lib/cluster
                ccsd -V
                ls var/lib/cluster/programs
                """)).isEqualTo(CCSD);
    }

    @Test
    void aDamagedCacheOfTheTreeIsNotUsed() {
        String options = sh("""
                mkdir -p jdk/bin $lib/aot
                echo 'JAVA_VERSION="25"' > jdk/release
                printf '#!/bin/sh\\necho "$*" | grep -o -e AOTCache= -e SharedArchiveFile= || echo none' > jdk/bin/java
                chmod 755 jdk/bin/java
                export JAVA_HOME=$0/jdk
                echo cache | tee $lib/aot/status.aot > $lib/aot/daemons.jsa
                sh $lib/training/contents.sh $lib
                clustat; as_nobody clustat; as_nobody ccsd -V
                zero $lib/aot/status.aot $lib/aot/daemons.jsa
                clustat; as_nobody clustat; ccsd -V
                """);
        assertThat(options.lines()).containsExactly("AOTCache=", "AOTCache=", "SharedArchiveFile=", "none", "none",
                "none");
    }

    private String sh(String script) {
        return Output.of(Duration.ofMinutes(2), List.of("unshare", "--mount", "--net", "sh", "-ec", PRELUDE + script,
                root.toString())).text();
    }
}
