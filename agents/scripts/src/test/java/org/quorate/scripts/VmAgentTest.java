package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.rgmanager.core.part.Identity.Match;
import org.quorate.scripts.Program.Outcome;

/**
 * The VM agent over a stand-in for virsh: the state of a VM is a file, of one on the target another, and each
 * call is written down.
 */
@Tag("system")
class VmAgentTest {
    private static final String VIRSH = """
            cd "$QUORATE_ROOT/virt" || exit 1
            case $2 in *node2*) cd there || exit 1 ;; esac
            shift 2
            [ "$1" != -q ] || shift
            case $1 in list | domstate | dumpxml) ;; *) echo "$*" >> calls ;; esac
            if [ -e refuse.$1 ]; then cat refuse.$1 >&2; exit 1; fi
            case "$*" in
                'list --all --autostart --uuid') [ ! -e autostart ] || echo 7-7 ;;
                list*) echo '5-5 test 2'; [ ! -e state ] || echo '7-7 test'; echo ;;
                dumpxml*) cat definition ;;
                'domstate 7-7') cat state; echo ;;
                start* | create* | restore*) echo running > state ;;
                shutdown*) [ -e deaf ] || echo 'shut off' > state ;;
                save*) echo image > "$3"; echo 'shut off' > state ;;
                destroy*) echo 'shut off' > state ;;
                migrate*) rm state ;;
            esac
            """;

    @TempDir
    private Path folder;
    private Installed node;

    @BeforeEach
    void install() throws IOException {
        node = new Installed(folder);
        node.program("virsh", VIRSH);
        Files.createDirectories(folder.resolve("virt/there"));
        state("shut off");
    }

    @AfterEach
    void remove() {
        node.close();
    }

    @Test
    void startsChecksAndShutsDownAVm() throws IOException {
        assertThat(vm("status").status()).isEqualTo(7);
        assertThat(vm("start").status()).isZero();
        assertThat(vm("start").status()).isZero();
        assertThat(vm("status")).isEqualTo(new Outcome(0, ""));
        assertThat(vm("stop").status()).isZero();
        assertThat(vm("stop")).isEqualTo(new Outcome(0, ""));
        assertThat(vm("status").status()).isEqualTo(7);
        assertThat(calls()).containsExactly("start --force-boot 7-7", "shutdown 7-7");
    }

    @ParameterizedTest
    @CsvSource({"running, , 0", "paused, , 0", "in shutdown, , 160", "crashed, , 160", "shut off, , 7",
        "shut off, Failed to connect socket, 7", "running, internal error, 1"})
    void probesWithoutAChange(String state, String error, int status) throws IOException {
        state(state);
        if (error != null) {
            Files.writeString(folder.resolve("virt/refuse.list"), error);
        }
        assertThat(vm("probe")).isEqualTo(new Outcome(status,
                status == 7 || status == 1 ? "" : "identity: run~7-7 uuid=7-7\nthe VM test is " + state + "\n"));
        assertThat(folder.resolve("virt/calls")).doesNotExist();
    }

    @ParameterizedTest(name = "{0} and {1}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # one VM's device                      | that of a VM with another UUID, if it differs | match
          <mac address='52:54:00:00:00:01'/>   |                                     | SAME
          <mac address='52:54:00:00:00:01'/>   | <mac address='52:54:00:00:00:02'/>  | OTHER
          <source file='@/a' index='1'/>       | <source file='@/link'/>             | SAME
          <source file='@/a'/>                 | <source file='@/b'/>                | OTHER
          <source file='@/a'/>;<readonly/>     |                                     | OTHER
          <source file='@/a'/>;<source file='@/b'/> | <source file='@/b'/>           | OTHER
          <source dev='@/inactive volume'/>    |                                     | SAME
          <source protocol='rbd' name='p/web'> |                                     | SAME
        """)
    void identifiesAVmByItsDevicesBeforeItsUuid(String one, String other, Match match) throws IOException {
        node.sh("cd " + folder + "; touch a b; ln -s a link");
        define(one);
        var first = node.agent("vm", "probe", Map.of(), "QUORATE_IDENTIFY", "1").identity();
        node.program("virsh", VIRSH.replace("7-7", "8-8"));
        define(other == null ? one : other);
        state("running");
        assertThat(first.compare(vm("probe").identity())).isEqualTo(match);
    }

    @Test
    void aUuidThatEachStartDrawsProvesNoDifference() throws IOException {
        var file = Files.writeString(folder.resolve("test.xml"), "<domain><name>test</name></domain>");
        state("running");
        assertThat(vm("probe", "xmlfile", file.toString()).identity().text()).isEqualTo("run~7-7");
    }

    @ParameterizedTest
    @CsvSource({"0, 160, mac~52:54:00:00:00:01 run~7-7", "65534, 7, ''"})
    void believesOnlyAProcessOfLibvirtsUser(int user, int status, String identity) {
        assumeTrue(Namespace.isRoot(), "needs root");
        node.sh("cd " + folder + "; cp /bin/sh qemu-x; mkfifo -m 666 up; setpriv --reuid " + user
                + " ./qemu-x -c ': > up; sleep 99; :' guest=test -uuid 7-7 e1000,mac=52:54:00:00:00:01 >&- 2>&- &"
                + " cat up");
        var probe = vm("probe");
        assertThat(probe.status()).isEqualTo(status);
        assertThat(probe.identity().text()).isEqualTo(identity);
        assertThat(vm("stop").status()).isEqualTo(status == 7 ? 0 : 1);
    }

    @Test
    void destroysAnUnresponsiveVmUnlessForbidden() throws IOException {
        vm("start");
        Files.writeString(folder.resolve("virt/deaf"), "");
        assertThat(vm("stop", "no_kill", "1", "shutdown_wait", "1").status()).isEqualTo(1);
        assertThat(vm("stop", "shutdown_wait", "1").status()).isZero();
        assertThat(calls()).endsWith("destroy 7-7");
    }

    @Test
    void findsTheDefinitionOnThePath() throws IOException {
        var file = Files.writeString(folder.resolve("test.xml"), "<domain><name>test</name></domain>");
        assertThat(vm("start", "path", "/nowhere:" + folder).status()).isZero();
        assertThat(calls()).containsExactly("create " + file);
    }

    @Test
    void refusesTheDefinitionOfAnotherVm() throws IOException {
        var file = Files.writeString(folder.resolve("web.xml"), "<domain><name>test 2</name></domain>").toString();
        assertThat(vm("start", "xmlfile", file)).isEqualTo(
                new Outcome(1, "<err> [vm.sh] " + file + " does not define a VM named test\n"));
        assertThat(vm("start", "xmlfile", "/nowhere").output()).contains("cannot read /nowhere");
        assertThat(folder.resolve("virt/calls")).doesNotExist();
    }

    @Test
    void restoresASavedVmOnce() throws IOException {
        var images = folder.resolve("images");
        vm("start");
        assertThat(vm("stop", "snapshot", images.toString()).status()).isZero();
        assertThat(images.resolve("test")).exists();
        assertThat(vm("start", "snapshot", images.toString()).status()).isZero();
        assertThat(images.resolve("test")).doesNotExist();
        assertThat(calls()).containsExactly("start --force-boot 7-7", "save 7-7 " + images + "/test",
                "restore --running " + images + "/test.used");
    }

    /** virsh says the second when the connection breaks, too. */
    @ParameterizedTest
    @CsvSource({"list, error: failed to connect to the hypervisor", "domstate, error: failed to get domain '7-7'"})
    void doesNotReportStoppedWhileLibvirtIsDown(String command, String answer) throws IOException {
        state("running");
        refuse(command, answer);
        for (var action : List.of("status", "stop", "start")) {
            assertThat(vm(action, "answer_wait", "1").status()).as(action).isEqualTo(1);
        }
    }

    @Test
    void aStateThatNobodyKnowsIsNotTakenForStopped() throws IOException {
        state("dying");
        assertThat(vm("status").status()).isZero();
        assertThat(vm("stop").output()).contains("shut test down");
    }

    @Test
    void disablesLibvirtAutostart() throws IOException {
        Files.writeString(folder.resolve("virt/autostart"), "");
        assertThat(vm("stop").status()).isZero();
        assertThat(calls()).containsExactly("autostart --disable 7-7");
    }

    @Test
    void deepDownAProgramIsAsked() {
        vm("start");
        assertThat(vm("status", "status_program", "exit 3").status()).isZero();
        var deep = Map.of("status_program", "test -e " + folder + "/works");
        assertThat(node.agent("vm", "status", deep, "OCF_CHECK_LEVEL", "10").status()).isEqualTo(1);
        node.sh("touch " + folder + "/works");
        assertThat(node.agent("vm", "status", deep, "OCF_CHECK_LEVEL", "10").status()).isZero();
        var endless = Map.of("status_program", "sleep 1000", "answer_wait", "1");
        assertThat(node.agent("vm", "status", endless, "OCF_CHECK_LEVEL", "10")).isEqualTo(
                new Outcome(1, "<err> [vm.sh] test runs, but sleep 1000 times out\n"));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
        migrate | pause             | migrate 7-7 qemu+ssh://node2/system
        migrate | live              | migrate --live 7-7 qemu+ssh://node2/system
        migration_mapping | node3:c,node2:b | migrate --live 7-7 qemu+ssh://b/system
        migration_mapping | node3:c, node2:b | migrate --live 7-7 qemu+ssh://b/system
        migration_mapping | node2:fd00::2    | migrate --live 7-7 qemu+ssh://[fd00::2]/system
        migration_mapping | node2:b:22       | migrate --live 7-7 qemu+ssh://b:22/system
        migration_uri | qemu+tls://%s/x     | migrate --live 7-7 qemu+tls://node2/x
        migration_uri | qemu+tls://b/x      | migrate --live 7-7 qemu+tls://b/x
        hypervisor | xen            | migrate --live 7-7 xen+ssh://node2/system
        tunnelled | yes             | migrate --live --p2p --tunnelled 7-7 qemu+ssh://node2/system
        migrate_options | --unsafe --undefinesource | \
            migrate --live --unsafe --undefinesource 7-7 qemu+ssh://node2/system
        """)
    void migratesToTheTarget(String attribute, String value, String call) throws IOException {
        vm("start");
        assertThat(migrate(attribute, value).status()).isZero();
        assertThat(calls()).endsWith(call);
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
        # state  | exit status | because
        running  | 150         | it is still here
        paused   | 150         | it is still here
        -        | 6           | there is no such guest
        shut off | 7           | it ended on the way
        """)
    void failedMigrationReportsTheVmsLocation(String state, int status, String because) throws IOException {
        if (state == null) {
            Files.delete(folder.resolve("virt/state"));
        } else {
            state(state);
        }
        refuse("migrate", "error: cannot reach the target");
        assertThat(migrate("migrate", "live").status()).as(because).isEqualTo(status);
    }

    @Test
    void migrationSucceedsIfTheVmRunsOnTheTarget() throws IOException {
        refuse("migrate", "error: client socket is closed");
        Files.writeString(folder.resolve("virt/there/state"), "running\n");
        assertThat(migrate("migrate", "live").output()).contains("test runs on node2 despite the error");
        assertThat(migrate("migrate", "live").status()).isZero();
    }

    @Test
    void refusesInvalidParameters() {
        assertThat(vm("start", "use_virsh", "0").status()).isEqualTo(6);
        assertThat(vm("start", "hypervisor", "vmware").status()).isEqualTo(2);
        assertThat(vm("start", "name", "a/b").status()).isEqualTo(2);
        assertThat(vm("migrate").status()).isEqualTo(2);
        assertThat(vm("reconfig").status()).isZero();
    }

    private Outcome vm(String action, String... attributes) {
        var all = new HashMap<String, String>();
        for (int at = 0; at < attributes.length; at += 2) {
            all.put(attributes[at], attributes[at + 1]);
        }
        return node.agent("vm", action, all);
    }

    private Outcome migrate(String attribute, String value) {
        return Program.run(List.of(Program.agent("vm"), "migrate", "node2"), Map.of("QUORATE_ROOT",
                folder.toString(), "OCF_RESKEY_name", "test", "OCF_RESKEY_" + attribute, value));
    }

    private void define(String device) throws IOException {
        Files.writeString(folder.resolve("virt/definition"),
                "<disk type='file'>\n" + device.replace("@", folder.toString()).replace(';', '\n') + "\n</disk>\n");
    }

    private void state(String state) throws IOException {
        Files.writeString(folder.resolve("virt/state"), state + "\n");
    }

    private void refuse(String command, String answer) throws IOException {
        Files.writeString(folder.resolve("virt/refuse." + command), answer + "\n");
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("virt/calls"));
    }
}
