package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.protocol.cman.Takeover;
import org.quorate.system.RefusalNote;
import org.quorate.wire.Refused;

/** Changes that are asked for and what refuses them; wrong lines. */
@Timeout(20)
class CmanToolTest {
    @AutoClose
    private final CmanTerminal terminal;

    CmanToolTest(@TempDir Path root) {
        terminal = new CmanTerminal(root);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"version -r 7, 7", "version -r7, 7", "-r 7 version, 7", "version -r 6, 6", "version -S -r, 0"})
    void aVersionIsAnnounced(String line, int version) throws Exception {
        terminal.cmand();
        assertThat(terminal.run(line.split(" "))).isZero();
        assertThat(terminal.out()).isEmpty();
        assertThat(terminal.asked).containsExactly(new CmanRequest.ActivateConfiguration(version));
    }

    @Test
    void withoutANumberTheFileOfThisNodeIsDistributedFirst() throws Exception {
        onDisk("");
        terminal.cmand();
        terminal.ccsd(7);
        assertThat(terminal.run("version", "-r")).isZero();
        assertThat(terminal.asked).containsExactly(new CmanRequest.ActivateConfiguration(0));
    }

    private void onDisk(String sections) throws IOException {
        Files.createDirectories(terminal.paths.clusterConf().getParent());
        Files.writeString(terminal.paths.clusterConf(), "<cluster name='c' config_version='7'><clusternodes>"
                + "<clusternode name='a' nodeid='1'/></clusternodes>" + sections + "</cluster>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <totem join="60"/>                                | 0 | no effect: join of totem
        <rm><service name="s" domain="none"/></rm>        | 0 | [domain-undefined]
        <rm><resources><ip address="x"/></resources></rm> | 1 | [ip-address]
        """)
    void reloadShowsTheValidatorsFindings(String sections, int status, String finding) throws Exception {
        onDisk(sections);
        terminal.cmand();
        terminal.ccsd(7);
        assertThat(terminal.run("version", "-r")).isEqualTo(status);
        assertThat(terminal.err()).contains(finding);
    }

    @Test
    void aLeaveThatIsHeldUpSaysWhy() throws Exception {
        terminal.refusal = new Refused("EBUSY", "dlmd has open lockspaces");
        terminal.cmand();
        assertThat(terminal.run("leave", "-w", "-t", "5")).isEqualTo(2);
        assertThat(terminal.err()).startsWith("cman_tool: still waiting: dlmd has open lockspaces\n");
    }

    @Test
    void refusesToReloadAnOlderFile() throws Exception {
        terminal.cmand();
        terminal.ccsd(5);
        assertThat(terminal.run("version", "-r")).isEqualTo(1);
        assertThat(terminal.err()).isEqualTo(
                "cman_tool: Not reloading, config version older or equal the running config\n");
    }

    @Test
    void saysWhyCmandStaysOut() throws Exception {
        Files.createDirectories(terminal.paths.runFolder());
        new RefusalNote(terminal.paths).write("node2 runs release 0.2.0");

        assertThat(terminal.run("status")).isEqualTo(1);
        assertThat(terminal.err()).isEqualTo("cman_tool: Cannot open connection to cman, is it running ?\n"
                + "cman_tool: node2 runs release 0.2.0\n");
    }

    @ParameterizedTest(name = "{0}, stay off: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        expected -e 1 | false | Fencing may switch them on again afterwards.
        expected -e 1 | true  | They stay off, and must not be switched on until they can reach this node.
        votes -v 3    | false | Fencing may switch them on again afterwards.
        votes -v 3    | true  | They stay off, and must not be switched on until they can reach this node.
        """)
    void anOverrideFirstNamesTheNodesThatItSwitchesOff(String line, boolean stayOff, String then) throws Exception {
        terminal.epoch = CmanTerminal.alone(new Takeover(Takeover.Kind.NONE, stayOff, List.of()));
        terminal.next = CmanTerminal.epoch(true, 1);
        terminal.overrideFences = List.of("node2", "node3");
        terminal.cmand();
        assertThat(terminal.run(line.split(" "))).isZero();
        assertThat(terminal.out()).isEmpty();
        assertThat(terminal.errWhenAsked).isEqualTo(terminal.err()).isEqualTo("If this command makes the cluster "
                + "quorate, these nodes will be switched off: node2, node3. " + then + "\n");
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        expected -e 1 | RUN_TWICE | node2, node3 would run the services twice.
        expected -e 1 | TAKE_OVER | node2, node3 would switch this node off and take over. They would go on with older
        votes -v 3    | RUN_TWICE | node2, node3 would run the services twice.
        """)
    void anOverrideFirstSaysWhatItRisks(String line, Exclusion.Harm harm, String risk) throws Exception {
        terminal.epoch = CmanTerminal.alone(new Takeover(Takeover.Kind.NONE, true, List.of()));
        terminal.next = CmanTerminal.epoch(true, 1);
        terminal.overrideFences = List.of("node2", "node3");
        terminal.exclusions = List.of(new Exclusion(Exclusion.Stage.PLANNED, harm, terminal.overrideFences));
        terminal.cmand();
        assertThat(terminal.run(line.split(" "))).isZero();
        assertThat(terminal.errWhenAsked).contains(risk, "wait_for_all");
    }

    @Test
    void statusWarnsOfAnOverride() throws Exception {
        terminal.nodes = List.of(terminal.nodes.getFirst(), CmanTerminal.node(2, "b", "Dead", 0, 0));
        terminal.exclusions = List.of(new Exclusion(Exclusion.Stage.IN_FORCE, Exclusion.Harm.RUN_TWICE, List.of("b")));
        terminal.cmand();
        assertThat(terminal.run("status")).isZero();
        assertThat(terminal.out()).contains("\nFlags: 2node \n", "\nWarning: an override has left nodes out. ")
                .endsWith(" b would run the services twice.\n");
    }

    @Test
    void aWaitForQuorumEndsIfFencedHasToJoinFirst() throws Exception {
        terminal.epoch = CmanTerminal.alone(Takeover.NONE);
        terminal.next = CmanTerminal.alone(CmanTerminal.WAITING, "dlm");
        terminal.cmand();
        assertThat(terminal.run("wait", "-q", "-t", "5")).isZero();
        assertThat(terminal.out()).isEmpty();
        assertThat(terminal.err()).isEqualTo("cman_tool: continuing without quorum: this node must be in the fence "
                + "domain to fence node2\n");
    }

    @Test
    void aWaitForQuorumGoesOnInTheFenceDomain() throws Exception {
        terminal.epoch = CmanTerminal.alone(CmanTerminal.WAITING, "fence");
        terminal.cmand();
        assertThat(terminal.run("wait", "-q", "-t", "1")).isEqualTo(2);
    }

    @Test
    void aWaitForMembershipIsSilentAboutFencing() throws Exception {
        terminal.epoch = CmanTerminal.alone(CmanTerminal.WAITING);
        terminal.cmand();
        assertThat(terminal.run("wait")).isZero();
        assertThat(terminal.err()).isEmpty();
    }

    @Test
    void longHelpIsTheSameAsShortHelp() {
        assertThat(terminal.run("-h")).isZero();
        String help = terminal.out();
        terminal.clear();
        assertThat(terminal.run("--help")).isZero();
        assertThat(terminal.out()).isEqualTo(help).contains("cman_tool <join");
    }

    @Test
    void anOlderVersionIsRefused() throws Exception {
        terminal.refusal = new Refused("EINVAL", "version 5 is older than 6");
        terminal.cmand();
        assertThat(terminal.run("version", "-r", "5")).isEqualTo(1);
        assertThat(terminal.err()).isEqualTo("cman_tool: can't set version: Invalid argument\n");
    }

    @Test
    void changesAreAskedForSilently() throws Exception {
        terminal.cmand();
        assertThat(terminal.run("expected", "-e", "3")).isZero();
        assertThat(terminal.run("votes", "-v", "2")).isZero();
        assertThat(terminal.run("votes", "-v2", "-n", "amcluster2")).isZero();
        assertThat(terminal.run("kill", "-n", "amcluster2", "-n", "amcluster1")).isZero();
        assertThat(terminal.run("leave", "remove", "force")).isZero();
        assertThat(terminal.asked).containsExactly(new CmanRequest.SetExpectedVotes(3), new CmanRequest.SetVotes("", 2),
                new CmanRequest.SetVotes("amcluster2", 2), new CmanRequest.Kill("amcluster2"),
                new CmanRequest.Kill("amcluster1"), new CmanRequest.Leave(true, true));
        assertThat(terminal.out() + terminal.err()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # line                     | code     | status | message
          leave                    | EBUSY    | 1 | cman_tool: Error leaving cluster: Device or resource busy
          leave                    | EALREADY | 1 | cman_tool: Error leaving cluster: Operation already in progress
          leave                    | EPERM    | 1 | cman_tool: Error leaving cluster: Permission denied
          leave -w -t 1            | EBUSY    | 2 | Timed-out waiting for cluster
          kill                     | EINVAL   | 1 | cman_tool: No node name specified\\n
          kill -n a -n b           | ENOENT   | 0 | Can't kill node a : No such file or directory
          kill -n amcluster2       | EINVAL   | 0 | kill node failed: Invalid argument
          expected                 | EINVAL   | 1 | cman_tool: can't set expected votes: Invalid argument
          expected -e 9            | ENOENT   | 1 | cman_tool: can't set expected votes: Node is not yet a cluster
          votes -v 2               | EINVAL   | 1 | cman_tool: can't set votes: Invalid argument
          votes                    | EINVAL   | 1 | cman_tool: can't set votes: Invalid argument
          votes -v 2 -n nobody     | EINVAL   | 1 | cman_tool: Can't set votes for node nobody : No such file or dire
        """)
    void refusalsUseRhcsWording(String line, String code, int status, String message) throws Exception {
        terminal.refusal = new Refused(code, "a reason");
        terminal.cmand();
        assertThat(terminal.run(line.split(" "))).isEqualTo(status);
        assertThat(terminal.err()).startsWith(message.replace("\\n", "\n"));
        assertThat(terminal.out()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # line                        | message
          -w                          | cman_tool: no operation specified
          join leave                  | cman_tool: can't specify two operations
          expected 2                  | cman_tool: unknown option 2
          -Z status                   | cman_tool: invalid option -- 'Z'\\nPlease use '-h' for usage.
          wait -t                     | cman_tool: option requires an argument -- 't'\\nPlease use '-h' for usage.
          wait -t soon                | cman_tool: argument to t (soon) is not an integer
          votes -v -1                 | cman_tool: argument to v cannot be negative
          join -D=no                  | cman_tool: invalid option to -D, it should be 'force', 'warn' or 'none'\\n
          join -c abcdefghijklmnopq   | cman_tool: maximum cluster name length is 16
          join -c abcdefghijklmnop    | cman_tool: Cluster name must be < 16 characters long
          join -2                     | cman_tool: expected_votes value (0) invalid in two node mode
          join -2 -e 2                | cman_tool: expected_votes value (2) invalid in two node mode
          join -p 70000               | cman_tool: Port must be a number between 1 and 65535
          join -N 0                   | cman_tool: Node id must be between 1 and 4096
          join -t 5                   | cman_tool: timeout is only appropriate with wait
          join -w                     | cman_tool: ccsd is not running\\n
          status                      | cman_tool: Cannot open connection to cman, is it running ?
          wait                        | cman_tool: Cannot open connection to cman, is it running ?
          leave -w                    | cman_tool: Cannot open connection to cman, is it running ?
        """)
    void exitsWithOneOnBadUsageOrAMissingDaemon(String line, String message) {
        assertThat(terminal.run(line.split(" "))).isEqualTo(1);
        assertThat(terminal.err()).isEqualTo(message.replace("\\n", "\n") + "\n");
        assertThat(terminal.out()).isEmpty();
    }

    @Test
    void elevenNodesAreTooMany() {
        var line = new ArrayList<String>(List.of("kill"));
        for (int i = 0; i < 11; i++) {
            line.addAll(List.of("-n", "n" + i));
        }
        assertThat(terminal.run(line.toArray(String[]::new))).isEqualTo(1);
        assertThat(terminal.err()).isEqualTo("cman_tool: maximum of 10 node names allowed\n");
    }

    @Test
    void helpAndVersionAreNoErrors() {
        assertThat(terminal.run("-h")).isZero();
        assertThat(terminal.out()).startsWith("Usage:");
        terminal.clear();
        assertThat(terminal.run("status", "-V")).isZero();
        assertThat(terminal.out().lines()).hasSize(2);
        assertThat(terminal.out()).startsWith("cman_tool ");
    }
}
