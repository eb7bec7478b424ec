package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The installed libraries, as another program's build finds them. */
@Tag("installed")
class LibdlmFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"libdlm", "libdlm_lt"})
    void aProgramBuildsAndRunsWithTheFlagsOfPkgConfig(String library, @TempDir Path folder) throws Exception {
        Needs.tree();
        Needs.programs("cc", "pkg-config");
        Path installed = Build.TREE.resolve("usr/lib/quorate/libdlm");
        Files.writeString(folder.resolve("program.c"), """
                #include <stdint.h>
                #include <libdlm.h>
                int main(int count, char **words) { return count > 1 && dlm_open_lockspace(words[1]); }
                """);

        String libraries = Output.of(Duration.ofMinutes(1), List.of("sh", "-ec", """
                cd $0
                cc program.c $(PKG_CONFIG_LIBDIR=$1/pkgconfig pkg-config --cflags --libs $2)
                ./a.out
                ldd a.out
                """, folder.toString(), installed.toString(), library)).text();

        assertThat(libraries).contains(library + ".so.3 => " + installed);
        assertThat(Files.isExecutable(installed.resolve(library + ".so.3"))).isFalse();
    }
}
