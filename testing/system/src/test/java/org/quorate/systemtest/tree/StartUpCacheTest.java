package org.quorate.systemtest.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Output;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The start-up cache serves wherever the tree has been put: it was made where the tree is installed. */
@Tag("installed")
class StartUpCacheTest {
    private static final Path TREE = Build.TREE;

    @TempDir
    private Path folder;

    @Test
    void theToolsAreTakenFromTheCacheWhereTheTreeWasBuilt() throws Exception {
        assertThatClassesComeFromTheCache(TREE, "tools.aot", "org.quorate.tools.CcsTool", "ccs_tool", "help");
        assertThatClassesComeFromTheCache(TREE, "tools.aot", "org.quorate.tools.admin.QuorateMain",
                "quorate", "status");
        assertThatClassesComeFromTheCache(TREE, "tools.aot", "picocli.CommandLine", "quorate", "help");
        assertThatClassesComeFromTheCache(TREE, "status.aot", "org.quorate.tools.Clustat", "clustat", "-v");
        assertThatClassesComeFromTheCache(TREE, "config.aot", "org.quorate.tools.CcsTest", "ccs_test", "-V");
    }

    /** A cache that cannot be made fails no build, and only slows its programs down. */
    @Test
    void aTrainingThatMadeOneCacheHasMadeAll() {
        var caches = TREE.resolve("usr/lib/quorate/aot");
        assumeTrue(Files.exists(caches), "needs start-up caches, which are made where namespaces are allowed");
        assertThat(List.of("tools.aot", "status.aot", "config.aot", "what-if.aot", "daemons.jsa"))
                .allMatch(cache -> Files.exists(caches.resolve(cache)));
    }

    @Test
    void eachDaemonUsesTheSharedArchiveAndItsOwnLayer() throws Exception {
        assertThatClassesComeFromTheCache(TREE, "daemons.jsa", "org.quorate.fenced.Fenced", "fenced", "-V");
        assertThatClassesComeFromTheCache(TREE, "daemons.jsa", "org.quorate.dlm.Dlmd", "dlmd", "-V");
    }

    @Test
    void theToolsAreTakenFromTheCacheWhereverTheTreeIsMovedTo() throws Exception {
        var moved = moved();
        assertThatClassesComeFromTheCache(moved, "tools.aot", "org.quorate.tools.CcsTool", "ccs_tool", "help");
        assertThatClassesComeFromTheCache(moved, "daemons.jsa", "org.quorate.dlm.Dlmd", "dlmd", "-V");
    }

    @Test
    void theValidatorFindsItsAgentsInATreeThatIsNotInstalled() throws Exception {
        var validated = Output.of(Duration.ofSeconds(30), List.of(moved() + "/usr/sbin/ccs_config_validate", "-f",
                Build.HOME + "/etc/cluster/two-nodes.conf"));
        assertThat(validated.text()).endsWith("Configuration validates");
        assertThat(validated.err()).doesNotContain("resource agent");
    }

    /** As after each update of the JDK. */
    @Test
    void ignoresTheCacheOfAnotherJavaSilently() throws Exception {
        var moved = moved();
        for (String cache : List.of("status.aot", "daemons.jsa")) {
            var file = moved.resolve("usr/lib/quorate/aot").resolve(cache);
            assumeTrue(Files.exists(file), "needs start-up caches, which are made where namespaces are allowed");
            Files.writeString(file, Files.readString(file, StandardCharsets.ISO_8859_1)
                    .replace("-Bit Server VM (", "-Bit Server vm ("), StandardCharsets.ISO_8859_1);
        }
        assertThat(said(moved, "ccsd", "-V")).isEqualTo("ccsd " + Version.NUMBER + "\n");
        assertThat(said(moved, "clustat", "-h")).startsWith("Usage:");
    }

    /** Java would run it on any CPU, also on one that lacks its instructions. */
    @Test
    void noCacheHoldsMachineCode() {
        for (String cache : List.of("tools.aot", "status.aot", "config.aot", "what-if.aot")) {
            assumeTrue(Files.exists(TREE.resolve("usr/lib/quorate/aot").resolve(cache)),
                    "needs start-up caches, which are made where namespaces are allowed");
        }
        for (String command : List.of("ccs_tool help", "clustat -v", "ccs_test -V")) {
            // _JAVA_OPTIONS overrides the launcher, which would not load the code.
            assertThat(Output.of(Duration.ofSeconds(30), List.of("sh", "-c", "unset JAVA_HOME; _JAVA_OPTIONS='-XX:"
                    + "+UnlockDiagnosticVMOptions -XX:+AOTAdapterCaching -Xlog:aot+codecache+init' " + TREE
                    + "/usr/sbin/" + command)).out()).contains("AOT Code Cache is empty");
        }
    }

    /** The header of a cache records the page size, as the alignment of its regions. */
    @Test
    void ignoresCachesMadeForAnotherPageSize() throws Exception {
        var moved = moved();
        for (String cache : List.of("status.aot", "daemons.jsa")) {
            var file = moved.resolve("usr/lib/quorate/aot").resolve(cache);
            assumeTrue(Files.exists(file), "needs start-up caches, which are made where namespaces are allowed");
            try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                var header = channel.map(FileChannel.MapMode.READ_WRITE, 0, 4096).order(ByteOrder.nativeOrder());
                // The alignment of regions is followed by that of objects, 8.
                int field = IntStream.range(0, 500).map(word -> word * 8).filter(at -> header.getInt(at + 8) == 8
                        && List.of(4096L, 65536L).contains(header.getLong(at))).findFirst().orElseThrow();
                header.putLong(field, header.getLong(field) == 4096 ? 65536 : 4096);
            }
        }
        assertThat(said(moved, "ccsd", "-V")).isEqualTo("ccsd " + Version.NUMBER + "\n");
        assertThat(said(moved, "clustat", "-h")).startsWith("Usage:");
    }

    private static String said(Path tree, String program, String option) throws IOException {
        var builder = new ProcessBuilder(tree.resolve("usr/sbin").resolve(program).toString(), option);
        builder.environment().remove("JAVA_HOME");
        return new String(builder.redirectErrorStream(true).start().getInputStream().readAllBytes(),
                StandardCharsets.UTF_8);
    }

    private Path moved() throws IOException, InterruptedException {
        Needs.tree();
        var moved = folder.resolve("moved");
        assertThat(new ProcessBuilder("cp", "-a", TREE.toString(), moved.toString()).start().waitFor()).isZero();
        return moved;
    }

    private void assertThatClassesComeFromTheCache(Path tree, String cache, String main, String... line)
            throws IOException, InterruptedException {
        assumeTrue(Files.exists(tree.resolve("usr/lib/quorate/aot").resolve(cache)),
                "needs start-up caches, which are made where namespaces are allowed");
        Path log = folder.resolve("classes");
        ProcessBuilder builder = new ProcessBuilder(line);
        builder.command().set(0, tree.resolve("usr/sbin").resolve(line[0]).toString());
        builder.environment().put("QUORATE_JAVA_OPTS", "-Xlog:class+load:file=" + log);
        builder.environment().put("QUORATE_ROOT", folder.resolve("root").toString());
        builder.environment().remove("JAVA_HOME");
        Process process = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
        List<String> loaded = Files.readAllLines(log);
        assertThat(loaded).anyMatch(seen -> seen.contains(main + " source: shared objects file"));
        assertThat(loaded.stream().filter(seen -> !seen.contains("source: shared objects file"))
                .filter(seen -> seen.contains("source: file:") || seen.contains("source: jrt:"))).hasSizeLessThan(20);
    }
}
