package org.quorate.dlm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** libdlm, dlm_lock and the programs of src/test/c, built once for all tests. */
final class CPrograms {
    private static final Path TREE = Path.of("target/c").toAbsolutePath();
    private static final String BUILD = """
            rm -rf "$0" && sh ../dist/src/main/package/libdlm.sh "$PWD/.." "$0"
            [ -d "$0" ] || exit 0
            cc="${CC:-cc} -Wall -pthread -I$0/usr/include/quorate -L$0/usr/lib/quorate/libdlm"
            $cc -o "$0/usr/sbin/api" src/test/c/api.c -ldlm
            $cc -o "$0/usr/sbin/history" src/test/c/history.c -ldlm_lt
            """;
    private static boolean built;

    private CPrograms() {}

    /** A shell script on the node with this root, with the programs in PATH. Skips the test without a C compiler. */
    static synchronized ProcessBuilder shell(Path root, String script) throws IOException, InterruptedException {
        if (!built) {
            output(new ProcessBuilder("sh", "-ec", BUILD, TREE.toString()).redirectErrorStream(true), 0);
            built = true;
        }
        assumeTrue(Files.exists(TREE), "needs a C compiler");
        var builder = new ProcessBuilder("sh", "-ec", script).redirectErrorStream(true);
        builder.environment().put("QUORATE_ROOT", root.toString());
        builder.environment().put("LD_LIBRARY_PATH", TREE + "/usr/lib/quorate/libdlm");
        builder.environment().put("PATH", TREE + "/usr/sbin:/usr/sbin:/sbin:" + System.getenv("PATH"));
        return builder;
    }

    /** Runs a program, checks its exit status and returns its output. */
    static String output(ProcessBuilder program, int status) throws IOException, InterruptedException {
        var process = program.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).as("exit status after: %s", output).isEqualTo(status);
        return output;
    }
}
