package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.scripts.Program.Outcome;

class AgentFilesTest {
    private static Stream<Path> shellFiles() throws IOException {
        return Stream.of(Program.AGENTS, Program.SBIN, Program.ETC.resolve("init.d")).flatMap(AgentFilesTest::list);
    }

    private static Stream<Path> list(Path folder) {
        try (var files = Files.list(folder)) {
            return files.sorted().toList().stream();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    @ParameterizedTest
    @MethodSource("shellFiles")
    void everyFileIsPosixShell(Path file) {
        var shell = Files.isExecutable(Path.of("/usr/bin/dash")) ? "/usr/bin/dash" : "/bin/sh";
        assertThat(Program.run(List.of(shell, "-n", file.toString()), Map.of())).isEqualTo(new Outcome(0, ""));
    }

    @Test
    void sourcedFilesAreNotExecutable() {
        assertThat(shellFilesThat(Files::isExecutable)).filteredOn(name -> !name.endsWith(".sh"))
                .containsExactly("ccsd", "cman", "fenced", "luci", "qdiskd", "rgmanager", "ricci");
        assertThat(shellFilesThat(file -> !Files.isExecutable(file))).containsExactly("address-shellfuncs",
                "disk-shellfuncs", "event-shellfuncs", "follow-service", "identity-shellfuncs", "libvirt-shellfuncs",
                "mount-shellfuncs", "neighbour-shellfuncs", "nfs-shellfuncs", "ocf-shellfuncs", "path-shellfuncs",
                "postgres-shellfuncs", "process-shellfuncs", "server-shellfuncs", "unit-shellfuncs",
                "quorate-functions");
    }

    private static List<String> shellFilesThat(Predicate<Path> rule) {
        return Stream.of(Program.AGENTS, Program.ETC.resolve("init.d")).flatMap(AgentFilesTest::list)
                .filter(rule).map(file -> file.getFileName().toString()).toList();
    }

    @ParameterizedTest
    @MethodSource("agents")
    void anUnknownActionIsNotImplemented(Path agent) {
        assertThat(Program.run(List.of(agent.toString(), "dance"), Map.of()).status()).isEqualTo(3);
        assertThat(Program.run(List.of(agent.toString()), Map.of()).status()).isEqualTo(2);
    }

    /** A start cannot succeed without attributes, and the stop that follows it must not make the service failed. */
    @ParameterizedTest
    @MethodSource("agents")
    void invalidAttributesLeaveNothingToStop(Path agent) {
        assertThat(Program.run(List.of(agent.toString(), "validate-all"), Map.of()).status()).isEqualTo(2);
        assertThat(Program.run(List.of(agent.toString(), "stop"), Map.of()).status()).isZero();
    }

    private static Stream<Path> agents() {
        return list(Program.AGENTS).filter(Files::isExecutable);
    }

    @ParameterizedTest
    @MethodSource("daemons")
    void everyDaemonHasAUnitThatRunsItInTheForeground(String daemon) throws IOException {
        var unit = Files.readString(Program.ETC.resolve("systemd").resolve(daemon + ".service"));
        assertThat(unit).contains("Type=notify", "PartOf=quorate.target")
                .containsPattern("ExecStart=.*/usr/sbin/" + daemon + " -f");
    }

    private static List<String> daemons() {
        return List.of("ccsd", "cmand", "dlmd", "fenced", "rgmanager");
    }
}
