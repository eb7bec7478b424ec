package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.system.Paths;
import org.quorate.testing.PrintedText;
import org.quorate.tools.fence.LocalAgents;
import org.quorate.wire.Refused;

/** {@code fence_check} with real agents, and when it does not run them. */
class FenceCheckTest {
    private static final String METADATA = """
            <resource-agent name="fence_x"><parameters>
              <parameter name="action"><content type="string" default="reboot"/></parameter>
              <parameter name="port" required="1"><content type="string"/></parameter>
              <parameter name="passwd"><content type="string"/></parameter>
            </parameters><actions><action name="on"/><action name="off"/>%s</actions></resource-agent>
            """;

    @TempDir
    private Path root;
    private Paths paths;
    private Path agents;
    private Path told;
    private final PrintedText out = new PrintedText();
    private final PrintedText err = new PrintedText();

    @BeforeEach
    void prepare() throws IOException {
        paths = new Paths(root);
        agents = Files.createDirectory(root.resolve("agents"));
        told = root.resolve("told");
        agent("fence_x", "<action name=\"status\"/>");
        agent("fence_old", "");
        agent("fence_kdump", "");
        Files.createDirectories(paths.configFolder());
    }

    /** Writes down what it is asked besides its meta-data; plug 1 is on, 2 off, 8 and 9 fail. */
    private void agent(String name, String actions) throws IOException {
        var agent = Files.writeString(agents.resolve(name), """
                #!/bin/sh
                input=$(cat)
                case "$*$input" in *metadata*) echo '%s'; exit 0;; esac
                echo "$input" | tr '\\n' ' ' >> %s
                case "$input" in
                  *port=2*) echo "Status: OFF"; exit 2;;
                  *port=8*) echo "Cannot open file"; exit 2;;
                  *port=9*) echo "no route to the switch" >&2; exit 1;;
                esac
                """.formatted(METADATA.formatted(actions).replace("\n", ""), told));
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
    }

    private void configure(String fence2) throws IOException {
        Files.writeString(paths.clusterConf(), """
                <cluster name="test" config_version="1">
                  <clusternodes>
                    <clusternode name="node1" nodeid="1"><fence>
                      <method name="1"><device name="x" port="1"/></method>
                    </fence></clusternode>
                    <clusternode name="node2" nodeid="2"><fence>%s</fence></clusternode>
                  </clusternodes>
                  <fencedevices>
                    <fencedevice name="x" agent="fence_x" passwd="secret"/>
                    <fencedevice name="old" agent="fence_old"/>
                    <fencedevice name="kdump" agent="fence_kdump"/>
                    <fencedevice name="none" agent="fence_none"/>
                  </fencedevices>
                </cluster>
                """.formatted(fence2));
    }

    private int run(String... arguments) {
        return new FenceCheck(new LocalAgents("fence_check", paths, new AgentCatalogue(List.of(agents))), out, err)
                .run(List.of(arguments));
    }

    private static FenceReply.Domain domain(int victims, int master) {
        return new FenceReply.Domain(List.of(1, 2), victims, 0, master, "none", List.of());
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            # methods of node2                                                      | status | what is said of them
            <method name="1"><device name="x" port="2"/></method>                   | 0 | node2 method 1: success
            <method name="1"><device name="x" port="9"/></method>                   | 5 | \
            node2 method 1: FAILED: fence_x: exit status 1: no route to the switch
            <method name="1"><device name="x" port="9"/></method>\
            <method name="2"><device name="x" port="2"/></method>                   | 5 | node2 method 2: success
            <method name="1"><device name="old" port="2"/></method>                 | 5 | \
            node2 method 1: FAILED: fence_old: does not list the action status in its metadata
            <method name="1"><device name="none" port="2"/></method>                | 5 | \
            node2 method 1: FAILED: fence_none: not found
            <method name="1"><device name="kdump" port="2"/></method>\
            <method name="2"><device name="x" port="2"/></method>                   | 0 | node2 method 1: skipped
            <method name="1"><device name="kdump" port="2"/></method>               | 5 | node2 method 1: FAILED
            <method name="1"/>                                                      | 5 | \
            node2 method 1: FAILED: the method has no device
            ''                                                                      | 5 | \
            node2: no method is configured, so it cannot be fenced
            """)
    void saysOfEachMethodWhetherItWouldWork(String methods, int status, String said) throws Exception {
        configure(methods);
        try (var cmand = new FakeCmand(paths, true); var fenced = new FakeFenced(paths, domain(0, 1))) {
            assertThat(run()).as(out.text() + err.text()).isEqualTo(status);
            assertThat(cmand.asked()).as("nobody is told to do anything").isEmpty();
            assertThat(fenced.asked()).hasSize(1);
        }
        assertThat(out.text()).contains("Testing node1 method 1: success\n", "Testing " + said);
        assertThat(paths.logFolder().resolve("fence_check.log")).hasContent(out.text());
        assertThat(Files.readString(told)).contains("action=status").doesNotContain("action=o", "action=reboot");
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            # a method of the member node2 for each | status | what is said
            port="3"          | 0 | status from device x: on
            port="2"          | 5 | node2 method 1: FAILED: it says that a running member is off
            port="2" port="3" | 0 | status from device x: off, although the node is a running member
            port="8"          | 5 | node2 method 1: FAILED: fence_x: exit status 2: Cannot open file
            port="1"          | 5 | has the same target as device "x" of clusternode "node1"
            delay="1"         | 5 | lacks port, which fence_x requires
            """)
    void reportsMethodsThatWouldMissARunningMember(String devices, int status, String said) throws Exception {
        configure(devices.replaceAll("\\S+", "<method name='m'><device name='x' $0/></method>"));
        try (var _ = new FakeCmand(paths, true, 1, 2)) {
            assertThat(run("-f")).as(out.text() + err.text()).isEqualTo(status);
        }
        assertThat(out.text()).contains(said);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            # the group of node2 | status | what is said
            fence | 5 | node2 method 1: FAILED: node2 runs, but is not unfenced, so shared storage may refuse its \
            writes; run fence_node -U on node2
            ccs   | 0 | status from device x: off, until the node has unfenced itself
            """)
    void tellsAMemberThatIsNotUnfencedFromOneThatStarts(String group, int status, String said) throws Exception {
        configure("<method name='1'><device name='x' port='2'/></method>");
        Files.writeString(paths.clusterConf(), Files.readString(paths.clusterConf())
                .replace("</method></fence>", "</method></fence><unfence><device name='x' port='2'/></unfence>"));
        var node2 = new Member(new NodeId(2), new NodeName("node2"), 1, 1, 1, new TreeMap<>(Map.of(group, 1L)),
                List.of(), 0);
        try (var _ = new FakeCmand(paths, new Epoch(5, List.of(node2), true, 1, 1, List.of(), List.of(), List.of()))) {
            assertThat(run("-f")).as(out.text() + err.text()).isEqualTo(status);
        }
        assertThat(out.text()).contains(said).doesNotContain("no method says");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # what is so | status | what is told
            no cman      | 2 | cannot connect to cman; start it: cman_tool join
            no quorum    | 3 | this node has no quorum
            no fenced    | 3 | fenced is not running on this node
            outside      | 3 | not in the fence domain
            a victim     | 3 | a node is being fenced
            other master | 3 | node 2 is the fence master; run it there, or use -f
            """)
    void leavesTheDevicesAloneWhereItIsNotTheOneToCheck(String what, int status, String text) throws Exception {
        configure("");
        Object answer = switch (what) {
            case "outside" -> new Refused("ENOENT", "not in the fence domain");
            case "a victim" -> domain(1, 1);
            default -> domain(0, 2);
        };
        try (var cmand = what.equals("no cman") ? null : new FakeCmand(paths, !what.equals("no quorum"));
                var fenced = what.equals("no fenced") ? null : new FakeFenced(paths, answer)) {
            assertThat(run()).isEqualTo(status);
            assertThat(err.text()).isEqualTo("fence_check: " + text + "\n");
            assertThat(told).doesNotExist();
            assertThat(fenced == null ? List.of() : fenced.asked()).hasSize(what.startsWith("no") ? 0 : 1);
            assertThat(run("-f", "-d")).isEqualTo(cmand == null ? 2 : 5);
            assertThat(paths.logFolder().resolve("fence_check.log")).doesNotExist();
        }
    }

    @Test
    void showsABrokenDevicesParametersWithoutPasswords() throws Exception {
        configure("<method name=\"1\"><device name=\"x\" port=\"9\"/></method>");
        try (var cmand = new FakeCmand(paths, true); var fenced = new FakeFenced(paths, domain(0, 1))) {
            assertThat(List.of(cmand, fenced)).hasSize(2);
            assertThat(run("-e", "-v")).isEqualTo(5);
            assertThat(out.text()).contains("Testing node2 method 1 status\n", "  device x: ", "port=9")
                    .doesNotContain("secret");
        }
    }

    @Test
    void reportsBadUsageOrABadFileInOneLine() throws Exception {
        Files.writeString(paths.clusterConf(), "<cluster");
        try (var cmand = new FakeCmand(paths, true)) {
            assertThat(cmand).isNotNull();
            assertThat(run("-f")).isEqualTo(1);
            assertThat(err.text()).startsWith("fence_check: " + paths.clusterConf() + ":1:").hasLineCount(1);
        }
        assertThat(run("-x")).isEqualTo(1);
        assertThat(run("--help")).isZero();
    }
}
