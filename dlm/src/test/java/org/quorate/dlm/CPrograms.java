package org.quorate.dlm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * libdlm, dlm_lock and the programs of src/test/c, built once for all tests. With {@code -Dquorate.sanitize}, they end
 * with an error at an invalid memory access, a leak or undefined behaviour.
 */
final class CPrograms {
    private static final boolean SANITIZE = System.getProperty("quorate.sanitize") != null;
    private static final String SANITIZERS = "-g -fsanitize=address,undefined -fno-sanitize-recover=all";
    private static final Path TREE = Path.of("target/c").toAbsolutePath();
    private static final String BUILD = """
            rm -rf "$0" && sh ../dist/src/main/assemble/libdlm.sh "$PWD/.." "$0"
            [ -d "$0" ] || exit 0
            cc="${CC:-cc} $CFLAGS -Wall -pthread -I$0/usr/include/quorate -L$0/usr/lib/quorate/libdlm"
            $cc -o "$0/usr/sbin/api" src/test/c/api.c -ldlm
            $cc -o "$0/usr/sbin/history" src/test/c/history.c -ldlm_lt
            """;
    private static boolean built;

    private CPrograms() {}

    /** On a busy machine this takes minutes, so a test with a time limit calls it beforehand. */
    static synchronized void build() throws IOException, InterruptedException {
        if (!built) {
            var build = new ProcessBuilder("sh", "-ec", BUILD, TREE.toString()).redirectErrorStream(true);
            build.environment().put("CFLAGS", SANITIZE ? SANITIZERS : "");
            output(build, 0);
            built = true;
        }
    }

    /** A shell script on the node with this root, with the programs in PATH. Skips the test without a C compiler. */
    static ProcessBuilder shell(Path root, String script) throws IOException, InterruptedException {
        build();
        assumeTrue(Files.exists(TREE), "needs a C compiler");
        var builder = new ProcessBuilder("sh", "-ec", script).redirectErrorStream(true);
        builder.environment().put("QUORATE_ROOT", root.toString());
        builder.environment().put("LD_LIBRARY_PATH", TREE + "/usr/lib/quorate/libdlm");
        // lvmlockd was built without the sanitizers, so their library is not the first that it loads.
        builder.environment().put("ASAN_OPTIONS", "verify_asan_link_order=0");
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
