package org.quorate.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** The launcher of an installed tree, with daemons that are a page of shell instead of Java. */
class LauncherTest {
    private static final Path SOURCE = Build.HOME;
    private static final Path LAUNCHER = SOURCE.resolve("dist/src/main/tree/usr/lib/quorate/launch");

    @TempDir
    private Path folder;
    private Path sbin;

    private record Ended(int status, String out, String err) {}

    @BeforeEach
    void aTreeWhoseJavaIsAScript() throws IOException {
        Path lib = Files.createDirectories(folder.resolve("usr/lib/quorate"));
        Files.copy(LAUNCHER, lib.resolve("launch"));
        Path parts = Files.createDirectory(lib.resolve("launcher"));
        try (var originals = Files.newDirectoryStream(LAUNCHER.resolveSibling("launcher"))) {
            for (Path part : originals) {
                Files.copy(part, parts.resolve(part.getFileName()));
            }
        }
        Files.writeString(lib.resolve("programs"), """
                # a comment
                calm daemon 8m Calm
                wild respawn 8m Wild
                rgmanager respawn 8m org.quorate.rgmanager.Rgmanager
                word tool 8m Word
                clustat tool 8m Clustat
                quorate tool 8m QuorateMain
                """);
        sbin = Files.createDirectories(folder.resolve("usr/sbin"));
        for (String name : List.of("calm", "wild", "rgmanager", "word", "clustat", "quorate", "stranger")) {
            Files.createSymbolicLink(sbin.resolve(name), Path.of("../lib/quorate/launch"));
        }
        assertThat(lib.resolve("launch").toFile().setExecutable(true)).isTrue();
    }

    /** Daemons that are still there, such as those of a failed test: the folder is in what they were started with. */
    @AfterEach
    void nothingIsLeftRunning() {
        ProcessHandle.allProcesses().filter(this::isOurs).forEach(ProcessHandle::destroyForcibly);
    }

    private boolean isOurs(ProcessHandle process) {
        try {
            return process.pid() != ProcessHandle.current().pid() && Files.readString(Path.of("/proc",
                    Long.toString(process.pid()), "environ"), StandardCharsets.ISO_8859_1).contains(folder.toString());
        } catch (IOException goneOrNotOurs) {
            return false;
        }
    }

    @Test
    void aProgramThatIsNotListedSaysSo() throws Exception {
        java("25.0.1", "exit 0");
        assertThat(run("stranger").err()).startsWith("stranger: not a Quorate program");
    }

    @Test
    void aToolIsJavaAndItsStatusTheTools() throws Exception {
        java("25.0.1", "echo \"$@\"; exit 7");
        Ended ended = run("word", "-x", "two words");
        assertThat(ended.status()).isEqualTo(7);
        assertThat(ended.out()).contains("-Xmx8m").contains("-ea:org.quorate...").endsWith("Word -x two words\n");
    }

    @Test
    void theEnvironmentRaisesTheHeap() throws Exception {
        java("25.0.1", "echo \"$@\"");
        assertThat(run(List.of("env", "QUORATE_JAVA_OPTS=-Xmx1g", sbin.resolve("word").toString())).out())
                .as("Java takes the last one").containsSubsequence("-Xmx8m", "-Xmx1g", "Word");
    }

    @ParameterizedTest
    @CsvSource({"clustat, '', Clustat", "quorate, ' < /dev/null', QuorateMain"})
    void passesTheTerminalSizeUnlessTheOutputIsPiped(String program, String input, String main) throws Exception {
        Needs.programs("script");
        java("25.0.1", "echo \"$@\"");
        String line = "stty rows 30 cols 132; " + sbin.resolve(program) + input;

        assertThat(run(List.of("script", "-qc", line, "/dev/null")).out()).contains("-Dquorate.terminal=30 132 ");
        assertThat(run(List.of("script", "-qc", line + " | cat", "/dev/null")).out()).contains(main)
                .doesNotContain("quorate.terminal");
    }

    @Test
    void supportsNonAsciiInAnyLocale() throws Exception {
        java("25.0.1", "echo \"$LC_ALL\"");
        assertThat(run("word").out()).isEqualTo("C.UTF-8\n");
    }

    @Test
    void aFolderThatIsGoneIsLeft() throws Exception {
        java("25.0.1", "env pwd");
        assertThat(run("word").out()).isEqualTo(Path.of("").toRealPath() + "\n");
        Ended ended = run(List.of("sh", "-c", "mkdir $1/gone; cd $1/gone; rmdir $1/gone; exec $1/usr/sbin/word", "sh",
                folder.toString()));
        assertThat(ended.out()).isEqualTo("/\n");
    }

    @ParameterizedTest
    @CsvSource({"quorate stop", "quorate service move web", "quorate config apply new.conf", "clustat -i 1"})
    void aCommandLeavesAFolderThatAServiceMayUnmount(String words) throws Exception {
        java("25.0.1", "env pwd; printf '%s\\n' \"$@\"");
        Path data = Files.createDirectory(folder.resolve("shop * data"));

        Ended ended = run(List.of("sh", "-c", "cd \"$0\"; exec " + words, data.toString()));

        assertThat(ended.out().lines()).startsWith("/").contains("-Duser.dir=" + data);
    }

    @Test
    void aStopOutlivesItsTerminal() throws Exception {
        java("25.0.1", "kill -HUP $$; echo alive");

        assertThat(run("quorate", "stop").out()).isEqualTo("alive\n");
    }

    @Test
    void anOldJdkIsPassedBy() throws Exception {
        java("17.0.9", "echo old");
        assertThat(run("word").out()).doesNotContain("old");
    }

    @Test
    void aDaemonIsReadyWhenItSaysSoAndLivesOn() throws Exception {
        java("25.0.1", publishPid() + "sleep 0.2; echo ready > " + ready() + "; exec sleep 60");
        Ended ended = run("calm");
        assertThat(ended.status()).isZero();
        assertThat(ended.err()).isEmpty();
        assertThat(daemon()).isPresent();
        daemon().get().destroyForcibly();
    }

    @Test
    void aDaemonThatCannotStartSaysWhyAndGivesItsStatus() throws Exception {
        java("25.0.1", "echo 'error 4 cluster.conf:7: no such thing' > " + ready() + "; exit 4");
        Ended ended = run("calm");
        assertThat(ended.status()).isEqualTo(4);
        assertThat(ended.err()).isEqualTo("calm: cluster.conf:7: no such thing\n");
    }

    @Test
    void printsEveryReasonOfAFailedStart() throws Exception {
        java("25.0.1", "printf 'error 4 cluster.conf:7: one\\nerror 4 cluster.conf:9: two\\n' > " + ready()
                + "; exit 4");
        Ended ended = run("calm");
        assertThat(ended.status()).isEqualTo(4);
        assertThat(ended.err()).isEqualTo("calm: cluster.conf:7: one\ncalm: cluster.conf:9: two\n");
    }

    @Test
    void printsJavasErrorIfADaemonDiesSilently() throws Exception {
        java("25.0.1", "echo 'Unrecognized option: -Xyz' >&2; exit 1");
        Ended ended = run("calm");
        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.err()).contains("calm: Unrecognized option: -Xyz").contains("before it was ready");
    }

    @Test
    void anAskedDaemonStaysInTheForeground() throws Exception {
        java("25.0.1", "echo version; exit 0");
        assertThat(run("calm", "-V").out()).isEqualTo("version\n");
    }

    @Test
    void supervisorRestartsAfterACrashButNotAfterAnExit() throws Exception {
        Path hungSyslog = Files.writeString(sbin.resolve("logger"), "#!/bin/sh\nexec sleep 20\n");
        assertThat(hungSyslog.toFile().setExecutable(true)).isTrue();
        java("25.0.1", "echo $$ >> " + folder + "/starts; trap 'exit 0' TERM;" + publishPid()
                + "echo ready > " + ready() + " 2>/dev/null; while :; do sleep 0.1; done");
        assertThat(run("wild").status()).isZero();
        ProcessHandle first = daemon().orElseThrow();
        ProcessHandle supervisor = first.parent().orElseThrow();
        first.destroyForcibly();
        Awaitility.await().until(() -> daemon().filter(p -> p.pid() != first.pid()).isPresent());
        daemon().orElseThrow().destroy();
        Awaitility.await().until(() -> !supervisor.isAlive());
        assertThat(Files.readAllLines(folder.resolve("starts"))).hasSize(2);
    }

    /** As after an update that brings another folder and removes the first. */
    @Test
    void supervisorLooksForJavaAgainOnRestart() throws Exception {
        java("25.0.1", "echo $0 >> " + folder + "/starts;" + publishPid() + "echo ready > " + ready()
                + " 2>/dev/null; exec sleep 60");
        Path usual = folder.resolve("jdk");
        Files.writeString(folder.resolve("usr/lib/quorate/jdk"), folder.resolve("second") + "\n");
        assertThat(run("wild").status()).isZero();
        ProcessHandle first = daemon().orElseThrow();
        Files.move(usual, folder.resolve("second"));
        first.destroyForcibly();
        Awaitility.await().until(() -> daemon().filter(p -> p.pid() != first.pid()).isPresent());
        assertThat(Files.readAllLines(folder.resolve("starts"))).containsExactly(usual + "/bin/java",
                folder.resolve("second") + "/bin/java");
    }

    @Test
    void supervisorForwardsTermination() throws Exception {
        java("25.0.1", "trap 'sleep 0.2; echo orderly > " + folder + "/end; exit 0' TERM;" + publishPid()
                + "echo ready > " + ready() + "; while :; do sleep 0.1; done");
        assertThat(run("wild").status()).isZero();
        ProcessHandle supervisor = daemon().orElseThrow().parent().orElseThrow();
        supervisor.destroy();
        Awaitility.await().until(() -> !supervisor.isAlive());
        assertThat(folder.resolve("end")).hasContent("orderly");
    }

    @Test
    void supervisorTerminatedWhileItLooksForJavaStartsNoDaemon() throws Exception {
        java("25.0.1", publishPid() + "echo ready > " + ready() + "; exec sleep 60");
        Files.writeString(folder.resolve("usr/lib/quorate/jdk"), folder.resolve("second") + "\n");
        assertThat(run("wild").status()).isZero();
        ProcessHandle first = daemon().orElseThrow();
        ProcessHandle supervisor = first.parent().orElseThrow();
        // The search blocks on a pipe in place of the first JDK's release file, then finds the second JDK.
        assertThat(run(List.of("sh", "-c", "cd $0; cp -a jdk second; rm jdk/release; mkfifo jdk/release; kill -KILL "
                + first.pid() + "; exec 3> jdk/release; kill -TERM " + supervisor.pid(), folder.toString())).status())
                .isZero();
        Awaitility.await().until(() -> !supervisor.isAlive());
        assertThat(daemon()).isEmpty();
    }

    /** Only the next daemon can stop what the one before left running. */
    @Test
    void anInitScriptStopsADaemonThatIsAboutToBeStartedAgain() throws Exception {
        Needs.root();
        Path run = Files.createDirectories(folder.resolve("run/cluster"));
        Path scripts = Files.createDirectories(folder.resolve("etc/init.d"));
        for (String name : List.of("quorate-functions", "rgmanager")) {
            Files.copy(SOURCE.resolve("etc/init.d").resolve(name), scripts.resolve(name));
        }
        Path functions = Files.createDirectories(folder.resolve("usr/lib/quorate")).resolve("quorate-functions");
        Files.write(functions,
                Files.readAllBytes(SOURCE.resolve("dist/src/main/tree/usr/lib/quorate/quorate-functions")));
        java("25.0.1", "if mkdir " + folder + "/crashed; then echo ready > " + ready() + "; exit 70; fi;"
                + "trap 'rm " + run + "/rgmanager.pid; echo orderly > " + folder + "/end; exit 0' TERM;"
                + "echo $$ > " + run + "/rgmanager.pid; while :; do sleep 0.1; done");
        assertThat(run("rgmanager").status()).isZero();
        Awaitility.await().until(() -> Files.exists(run.resolve("rgmanager.warden")));
        var stop = new ProcessBuilder("sh", scripts.resolve("rgmanager").toString(), "stop");
        stop.environment().put("QUORATE_ROOT", folder.toString());
        assertThat(stop.redirectOutput(folder.resolve("out").toFile()).start().waitFor()).isZero();
        assertThat(folder.resolve("end")).hasContent("orderly");
        assertThat(run).isEmptyDirectory();
    }

    /** A service may have to unmount where the daemon was started, and others are to read what it writes. */
    @Test
    void aDaemonKeepsNeitherTheFolderNorTheUmaskOfItsCaller() throws Exception {
        java("25.0.1", "pwd > " + folder + "/where; umask >> " + folder + "/where; echo ready > " + ready());
        Path secretive = Files.writeString(sbin.resolve("secretive"), "#!/bin/sh\numask 077\nexec " + sbin + "/calm\n");
        assertThat(secretive.toFile().setExecutable(true)).isTrue();
        assertThat(run("secretive").status()).isZero();
        assertThat(folder.resolve("where")).hasContent("/\n0022\n");
    }

    @Test
    void supervisorReportsAMissingJdk() throws Exception {
        Path launcher = folder.resolve("usr/lib/quorate/launcher/java.sh");
        Files.writeString(launcher, Files.readString(launcher).replace("oldest=25", "oldest=1000"));
        for (String name : List.of("word", "calm", "wild")) {
            Ended ended = run(name);
            assertThat(ended.status()).isEqualTo(5);
            assertThat(ended.err()).startsWith(name + ": no JDK 1000 found").hasLineCount(1);
        }
    }

    @Test
    void worksThroughACustomSymlink() throws Exception {
        java("25.0.1", "echo \"$@\"");
        Path link = Files.createDirectories(folder.resolve("usr/local/sbin")).resolve("word");
        Files.createSymbolicLink(link, sbin.resolve("word"));
        assertThat(run(link.toString()).out()).endsWith("Word\n");
    }

    /** Java maps the files; a copy that others write into would be no better. */
    @Test
    void aDaemonRunsFromACopyOfItsVersionAndToolsUseIt() throws Exception {
        Path lib = folder.resolve("usr/lib/quorate");
        java("25.0.1", "echo \"$*\" >> " + folder + "/commands");
        version(lib, "one");
        Files.writeString(lib.resolve("former.jar"), "left by the version before");
        run("word");
        run("calm", "-f");
        run("word");
        version(lib, "two");
        run("calm", "-f");
        assertThat(Files.readAllLines(folder.resolve("commands"))).extracting(line -> line.replaceAll(
                ".* -cp ([^: ]+)/quorate-\\w+.jar\\b.*", "$1")).containsExactly(lib.toString(), copy("one"),
                copy("one"), copy("two"));
        assertThat(Path.of(copy("two"), "quorate-dist.jar")).hasContent("two");
        assertThat(Path.of(copy("one"))).as("nobody uses it any more").doesNotExist();
    }

    private void version(Path lib, String content) throws Exception {
        Files.writeString(lib.resolve("quorate-dist.jar"), content);
        Ended sums = run(List.of("sh", "-c", "cd " + lib + "; echo " + content + "; cksum *.jar"));
        Files.writeString(lib.resolve("contents"), sums.out());
    }

    private String copy(String version) {
        return folder.resolve("var/lib/cluster/programs").resolve(version).toString();
    }

    private java.util.Optional<ProcessHandle> daemon() throws IOException {
        return ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
                .filter(ProcessHandle::isAlive);
    }

    /** Tests act as soon as they see the pid, so it appears whole, and after the stand-in has set its traps. */
    private String publishPid() {
        return "echo $$ > " + folder + "/pid.new; mv " + folder + "/pid.new " + folder + "/pid;";
    }

    // How the stand-in finds the file of the system property.
    private static String ready() {
        return "$(echo \"$*\" | sed 's/.*quorate.ready=\\([^ ]*\\).*/\\1/')";
    }

    private void java(String version, String script) throws IOException {
        Path bin = Files.createDirectories(folder.resolve("jdk/bin"));
        Files.writeString(folder.resolve("jdk/release"), "IMPLEMENTOR=\"Nobody\"\nJAVA_VERSION=\"" + version + "\"\n");
        Files.writeString(bin.resolve("java"), "#!/bin/sh\n" + script + "\n");
        assertThat(bin.resolve("java").toFile().setExecutable(true)).isTrue();
    }

    private Ended run(String name, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(sbin.resolve(name).toString()));
        command.addAll(List.of(words));
        return run(command);
    }

    private Ended run(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(Map.of("JAVA_HOME", folder.resolve("jdk").toString(), "LC_ALL", "C",
                "QUORATE_ROOT", folder.toString(), "PATH", sbin + ":" + System.getenv("PATH")));
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        // Files, not pipes: a daemon that kept a pipe open would be found out by its being seen here.
        Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
        return new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
    }
}
