package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.scripts.Program.Outcome;

/** Exports by the real exportfs, whose table is the test's own; the server in the kernel is written as a file. */
@Tag("system")
class NfsAgentsTest {
    /** An init script for the server: its threads are a number in a file. */
    private static final String SERVER = """
            echo "nfs $1" >> FOLDER/calls
            [ ! -e FOLDER/refuse ] || exit 1
            case $1 in start) echo 8 ;; stop) echo 0 ;; esac > FOLDER/proc/threads
            """;

    @TempDir
    private Path folder;
    private Installed node;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Namespace.isRoot(), "only root may export");
        node = new Installed(folder);
        node.sh("mkdir -p " + folder + "/data " + folder + "/var/lib/nfs/sm " + folder + "/var/lib/nfs/v4recovery");
    }

    @AfterEach
    void remove() {
        if (node != null) {
            node.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "@staff", "10.0.0.0/24", "fd00::/64", "*.example.org", "10.9.9.7", "fd09::7",
        "localhost"})
    void exportsToEveryKindOfClient(String target) {
        ownTable();
        var attributes = Map.of("path", folder + "/data", "target", target, "options", "rw,no_root_squash", "fsid",
                "25");
        assertThat(client("status", attributes).status()).isEqualTo(7);
        assertThat(client("stop", attributes)).isEqualTo(new Outcome(0, ""));
        assertThat(client("start", attributes).status()).isZero();
        assertThat(client("start", attributes).status()).isZero();
        assertThat(client("status", attributes)).isEqualTo(new Outcome(0, ""));
        assertThat(node.sh("cat /var/lib/nfs/etab")).contains("rw,", "no_root_squash", "fsid=25");
        assertThat(client("stop", attributes).status()).isZero();
        assertThat(node.sh("cat /var/lib/nfs/etab")).isEmpty();
    }

    /** exportfs writes long names down; without them the file system below would stay busy. */
    @Test
    void anExportIsFoundAndTakenBackWhileNoNameServiceAnswers() throws IOException {
        ownTable();
        var hosts = Files.writeString(folder.resolve("hosts"), "10.9.9.7 client.example.org client\n");
        node.sh("mount --bind " + hosts + " /etc/hosts");
        var attributes = Map.of("path", folder + "/data", "target", "client");
        assertThat(client("start", attributes).status()).isZero();
        Files.writeString(hosts, "");
        node.program("getent", "sleep 60\n");
        assertThat(client("status", attributes)).isEqualTo(new Outcome(0, ""));
        assertThat(client("status", Map.of("path", folder + "/data", "target", "clien")).status()).isEqualTo(7);
        assertThat(client("stop", attributes).status()).isZero();
        assertThat(node.sh("cat /var/lib/nfs/etab")).isEmpty();
    }

    @Test
    void aPathMayHaveABlankAndOneThatIsLikeItIsAnother() {
        ownTable();
        node.sh("mkdir '" + folder + "/a b'");
        var attributes = Map.of("path", folder + "/a b", "target", "*");
        assertThat(client("start", attributes).status()).isZero();
        assertThat(client("status", attributes).status()).isZero();
        assertThat(client("status", Map.of("path", folder + "/a", "target", "*")).status()).isEqualTo(7);
        assertThat(client("stop", attributes).status()).isZero();
        assertThat(client("status", attributes).status()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"'',0", "1,0", "yes,0", "0,1", "no,1"})
    void aMissingClientIsExportedToAgainWhereThatIsAllowed(String allowed, int status) {
        ownTable();
        assertThat(client("recover", Map.of("path", folder + "/data", "target", "*", "allow_recover", allowed))
                .status()).isEqualTo(status);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # what happens while it is exported                 | stop
          ln -sfn var link                                  | 0
          exportfs -i \\*:$PWD; exportfs -u \\*:$PWD; rm link   | 0
          rmdir data                                        | 0
          rm -r run                                         | 0
          echo 10.9.9.8 other.example.org client > hosts    | 0
          mount --bind /dev/null /usr/sbin/exportfs         | 1
        """)
    void anExportIsTakenBackOrTheStopFails(String damage, int stop) throws IOException {
        ownTable();
        var hosts = Files.writeString(folder.resolve("hosts"), "10.9.9.7 client.example.org client\n");
        node.sh("mount --bind " + hosts + " /etc/hosts; ln -s data " + folder + "/link");
        var attributes = Map.of("path", folder + "/link", "target", "client");
        assertThat(client("start", attributes).status()).isZero();
        node.sh("cd " + folder + "; " + damage);
        assertThat(client("status", attributes).status()).isZero();
        var outcome = client("stop", attributes);
        assertThat(outcome.status()).as(outcome.output()).isEqualTo(stop);
        assertThat(node.sh("cat /var/lib/nfs/etab").isEmpty()).isEqualTo(stop == 0);
    }

    /** mountd goes on with its copy until there is a table again. */
    @Test
    void aStopWritesTheLostTableOfExportsAgain() {
        ownTable();
        var attributes = Map.of("path", folder + "/data", "target", "*");
        assertThat(client("start", attributes).status()).isZero();
        node.sh("rm /var/lib/nfs/etab");
        assertThat(client("stop", attributes).status()).isZero();
        assertThat(node.sh("cat /var/lib/nfs/etab")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm -r run", "mv data/kept data/moved", "rm -r data/kept"})
    void stopsAServerWhoseFilesHaveGone(String damage) throws IOException {
        server();
        var attributes = Map.of("path", folder + "/data", "nfspath", "kept");
        assertThat(node.agent("nfsserver", "start", attributes).status()).isZero();
        node.sh("cd " + folder + "; " + damage);
        assertThat(node.agent("nfsserver", "stop", attributes).status()).isZero();
        assertThat(folder.resolve("proc/threads")).hasContent("0");
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(folder + "/var");
    }

    @Test
    void refusesInvalidParameters() {
        assertThat(client("start", Map.of("path", "data", "target", "*")).status()).isEqualTo(2);
        assertThat(client("start", Map.of("path", "/data", "target", "a b")).status()).isEqualTo(2);
        assertThat(client("start", Map.of("path", "/data")).status()).isEqualTo(2);
        assertThat(node.agent("nfsexport", "start", Map.of()).status()).isEqualTo(2);
        assertThat(node.agent("nfsserver", "start", Map.of("path", "data")).status()).isEqualTo(2);
    }

    @Test
    void anExportSeesToItThatTheServerRunsAndNeverStopsIt() throws IOException {
        server();
        var attributes = Map.of("path", folder + "/data");
        assertThat(node.agent("nfsexport", "ready", Map.of())).isEqualTo(new Outcome(0, ""));
        assertThat(node.agent("nfsserver", "ready", Map.of())).isEqualTo(new Outcome(0, ""));
        assertThat(node.agent("nfsexport", "status", attributes).status()).isEqualTo(7);
        Files.writeString(folder.resolve("refuse"), "");
        assertThat(node.agent("nfsexport", "start", attributes).status()).isEqualTo(1);
        Files.delete(folder.resolve("refuse"));
        assertThat(node.agent("nfsexport", "recover", attributes).status()).isZero();
        assertThat(node.agent("nfsexport", "start", attributes).status()).isZero();
        assertThat(node.agent("nfsexport", "status", attributes).status()).isZero();
        assertThat(node.agent("nfsexport", "stop", attributes).status()).isZero();
        assertThat(folder.resolve("calls")).hasContent("nfs start\nnfs start\n");
    }

    @Test
    void clientStateMovesWithTheServer() throws IOException {
        server();
        var attributes = Map.of("path", folder + "/data", "nfspath", "kept");
        assertThat(node.agent("nfsserver", "status", attributes).status()).isEqualTo(7);
        assertThat(node.agent("nfsserver", "start", attributes).status()).isZero();
        assertThat(node.agent("nfsserver", "start", attributes).status()).isZero();
        assertThat(node.agent("nfsserver", "status", attributes).status()).isZero();
        node.sh("touch " + folder + "/var/lib/nfs/sm/client");
        assertThat(node.agent("nfsserver", "stop", attributes).status()).isZero();
        assertThat(node.agent("nfsserver", "stop", attributes).status()).isZero();
        assertThat(folder.resolve("data/kept/sm/client")).exists();
        assertThat(folder.resolve("var/lib/nfs/sm/client")).doesNotExist();
        assertThat(folder.resolve("calls")).hasContent("nfs start\nnfs stop\n");
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(folder + "/var");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        ln -s ../closed kept                               | 1
        mkdir kept; ln -s ../../closed kept/sm             | 1
        mkdir kept; ln -s ../../closed/file kept/scope.new | 0
        mkdir -p kept/sm                                   | 0
        """)
    void followsNoLinkOfAClient(String setup, int status) throws IOException {
        server();
        node.sh("cd " + folder + "/data; mkdir ../closed; " + setup + "; chown -hR nobody .");
        var start = node.agent("nfsserver", "start", Map.of("path", folder + "/data", "nfspath", "kept"));
        assertThat(start.status()).as(start.output()).isEqualTo(status);
        assertThat(folder.resolve("closed")).isEmptyDirectory();
    }

    @Test
    void theServerKeepsItsScopeAndTheNodeItsName() throws IOException {
        server();
        node.program("rpc.nfsd", "echo \"$1 $(uname -n)\" >> " + folder + "/scopes\n");
        String name = node.sh("uname -n");
        for (String state : new String[] {"kept", "kept", "other"}) {
            var attributes = Map.of("path", folder + "/data", "nfspath", state);
            assertThat(node.agent("nfsserver", "start", attributes).status()).isZero();
            assertThat(node.agent("nfsserver", "stop", attributes).status()).isZero();
        }
        var scopes = Files.readAllLines(folder.resolve("scopes"));
        assertThat(scopes).hasSize(3).allMatch(call -> call.matches("8 [-0-9a-f]{36}"));
        assertThat(scopes.get(0)).isEqualTo(scopes.get(1)).isNotEqualTo(scopes.get(2));
        assertThat(node.sh("uname -n")).isEqualTo(name);
    }

    /** It keeps its files open: those of the node before the service starts, and those of the service after it. */
    @Test
    void clientTrackerMovesWithItsFiles() throws IOException {
        server();
        node.sh("mkdir -p " + folder + "/var/lib/nfs/nfsdcld");
        node.program("nfsdcld", "if [ \"$1\" != stay ]; then setsid \"$0\" stay < /dev/null > /dev/null 2>&1 &\n"
                + "exit; fi\nexec 9> " + folder + "/var/lib/nfs/nfsdcld/clients\nwhile :; do sleep 1 9>&-; done\n");
        node.sh(folder + "/usr/sbin/nfsdcld; until [ -e " + folder + "/var/lib/nfs/nfsdcld/clients ]; do sleep 0.01;"
                + "done");
        var attributes = Map.of("path", folder + "/data", "nfspath", "kept");
        assertThat(node.agent("nfsserver", "start", attributes).status()).isZero();
        node.sh("until [ -e " + folder + "/data/kept/nfsdcld/clients ]; do sleep 0.01; done");
        assertThat(node.agent("nfsserver", "stop", attributes)).extracting(Outcome::status).isEqualTo(0);
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(folder + "/var");
    }

    /** Without the note that it is ours it would never be stopped. */
    @Test
    void aServerIsNotStartedWhereNothingCanBeWrittenDown() throws IOException {
        server();
        Files.createDirectories(folder.resolve("run/cluster/agents/nfsserver"));
        var outcome = node.agent("nfsserver", "start", Map.of("path", folder + "/data"));
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("cannot write " + folder + "/run/cluster/agents/nfsserver");
        assertThat(folder.resolve("calls")).doesNotExist();
        assertThat(node.sh("cat /proc/mounts")).doesNotContain(folder + "/var");
    }

    @Test
    void aServerDoesNotStandBesideOneOfTheNode() throws IOException {
        server();
        Files.writeString(folder.resolve("proc/threads"), "8\n");
        var attributes = Map.of("path", folder + "/data");
        assertThat(node.agent("nfsserver", "start", attributes).output()).contains("another NFS server runs");
        assertThat(node.agent("nfsserver", "stop", attributes).status()).isZero();
        assertThat(folder.resolve("calls")).as("it is not ours to stop").doesNotExist();
    }

    /** exportfs has its table at a fixed place. */
    private void ownTable() {
        node.needs("exportfs");
        node.sh("mount --bind " + folder + "/var/lib/nfs /var/lib/nfs; touch /var/lib/nfs/etab /var/lib/nfs/rmtab");
    }

    /** The init script and the kernel's file are put over the real places, seen here alone. */
    private void server() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/etc/init.d/nfs-kernel-server")), "needs nfs-kernel-server");
        assumeTrue(Files.isDirectory(Path.of("/proc/fs")) && !Files.exists(Path.of("/run/systemd/system")),
                "needs a machine without systemd");
        node.program("nfs", SERVER.replace("FOLDER", folder.toString()));
        for (var quiet : new String[] {"rpc.statd", "sm-notify", "rpc.nfsd"}) {
            node.program(quiet, "exit 0\n");
        }
        node.sh("mkdir -p " + folder + "/proc; echo 0 > " + folder + "/proc/threads; mount -t tmpfs fs /proc/fs; "
                + "mkdir /proc/fs/nfsd; mount --bind " + folder + "/proc /proc/fs/nfsd; mount --bind " + folder
                + "/usr/sbin/nfs /etc/init.d/nfs-kernel-server");
    }

    private Outcome client(String action, Map<String, String> attributes) {
        return node.agent("nfsclient", action, attributes);
    }
}
