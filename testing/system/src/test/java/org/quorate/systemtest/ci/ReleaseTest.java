package org.quorate.systemtest.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** dist/packaging/release in a small repository, whose Maven is a script. */
class ReleaseTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void createRepository() {
        Needs.programs("git");
        sh("""
                mkdir -p bin dist/packaging
                cp "$0/dist/packaging/release" dist/packaging
                echo 'mkdir -p dist/target/packages; cksum CHANGELOG.md > dist/target/packages/SHA256SUMS' > bin/mvn
                chmod +x bin/mvn
                echo '<revision>1.2.0</revision>' > pom.xml
                echo '## 1.2.0 (unreleased)' > CHANGELOG.md
                echo target > .gitignore
                git init -q; git config user.name Test; git config user.email root@localhost
                git add .; git commit -qm first
                """).text();
    }

    @Test
    void tagsTheCommitThatThePackagesWereBuiltFrom() {
        sh("dist/packaging/release --unsigned 1.2.0").text();

        assertThat(sh("git describe; git status --porcelain").text()).isEqualTo("v1.2.0");
        assertThat(folder.resolve("CHANGELOG.md")).content().matches("## 1.2.0 \\(\\d{4}-\\d\\d-\\d\\d\\)\n");
        assertThat(folder.resolve("target/release-1.2.0/SHA256SUMS")).hasContent(sh("cksum CHANGELOG.md").out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # before                                       | version | status | message
        true                                           | 1.2     | 2      | Usage
        true                                           | 1.3.0   | 1      | pom.xml has another version
        touch notes                                    | 1.2.0   | 1      | uncommitted changes
        git tag v1.2.0                                 | 1.2.0   | 1      | released already
        echo > CHANGELOG.md; git commit -qam second    | 1.2.0   | 1      | has no heading
        echo exit 1 > bin/mvn; git commit -qam second  | 1.2.0   | 1      | the build failed
        """)
    void refusesAndChangesNothing(String before, String version, int status, String message) {
        String state = sh(before + "; git show-ref; git status --porcelain").text();

        Output release = sh("dist/packaging/release --unsigned " + version);

        assertThat(release.status()).isEqualTo(status);
        assertThat(release.err()).contains(message).hasLineCount(1);
        assertThat(sh("git show-ref; git status --porcelain").text()).isEqualTo(state);
    }

    private Output sh(String script) {
        return Output.of(Duration.ofSeconds(30), List.of("sh", "-ec",
                "cd \"$1\"; export PATH=\"$1/bin:$PATH\" HOME=\"$1\"; " + script, Build.HOME.toString(),
                folder.toString()));
    }
}
