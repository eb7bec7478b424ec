package org.quorate.systemtest.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Packages;

/** A second build from a clone of the last commit, in another directory, time zone and umask. */
@Tag("installed")
@Tag("nightly")
@Tag("part-rebuild")
class RebuildTest {
    @TempDir
    private Path folder;

    @Test
    void cloneGivesTheSamePackagesAndTheirDemoRuns() throws Exception {
        var build = Output.of(Duration.ofMinutes(30), List.of("sh", "-ec", """
                umask 077
                git clone -q "file://$0" "$1"
                cd "$1"
                TZ=Asia/Tokyo mvn -B -q -pl dist/packaging -am -Dmaven.test.skip -Dquorate.caches=no package
                """, Build.HOME.toString(), folder.resolve("clone").toString()));
        assertThat(build.success()).as("%s", build).isTrue();
        Path packages = folder.resolve("clone/dist/target/packages");
        assertThat(packages.resolve("SHA256SUMS")).hasSameTextualContentAs(Packages.BUILT.resolve("SHA256SUMS"));

        try (var machines = Machines.bootDebian(folder, 1)) {
            machines.deliver(packages, machines.machine(1));
            machines.sh(machines.machine(1), "apt-get install -y /usr/src/quorate/*.deb && quorate demo");
        }
    }
}
