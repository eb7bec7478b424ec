package org.quorate.systemtest.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** mvnw, with a folder as its repository and scripts as the downloaded and the installed Maven. */
class WrapperTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void publishMaven() {
        Needs.programs("curl");
        sh("""
                cp "$0/mvnw" .
                mkdir -p bin apache-maven-1.0/bin .mvn/wrapper ${archive%/*}
                echo 'echo installed "$@"' > bin/mvn
                echo 'echo downloaded "$@"' > apache-maven-1.0/bin/mvn
                chmod +x bin/mvn apache-maven-1.0/bin/mvn
                tar -czf $archive apache-maven-1.0
                printf 'distributionUrl=file:///apache-maven-1.0-bin.tar.gz\\ndistributionSha256Sum=%.64s\\n' \
                    "$(sha256sum $archive)" > .mvn/wrapper/maven-wrapper.properties
                """).text();
    }

    @Test
    void downloadsMavenOnce() {
        assertThat(sh("./mvnw test; rm $archive; ./mvnw verify").text().lines())
                .containsExactly("downloaded test", "downloaded verify");
    }

    @Test
    void usesTheInstalledMavenIfTheDownloadFails() {
        Output run = sh("rm $archive; ./mvnw test");

        assertThat(run.text()).isEqualTo("installed test");
        assertThat(run.err()).contains("cannot download");
    }

    @Test
    void refusesAChangedArchive() {
        Output run = sh("echo >> $archive; ./mvnw test");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).contains("wrong checksum");
        assertThat(folder.resolve("wrapper/dists")).isEmptyDirectory();
    }

    private Output sh(String script) {
        return Output.of(Duration.ofSeconds(30), List.of("sh", "-ec", """
                cd "$1"
                export PATH="$1/bin:$PATH" MAVEN_USER_HOME="$1" MVNW_REPOURL="file://$1"
                archive=org/apache/maven/apache-maven/1.0/apache-maven-1.0-bin.tar.gz
                """ + script, Build.HOME.toString(), folder.toString()));
    }
}
