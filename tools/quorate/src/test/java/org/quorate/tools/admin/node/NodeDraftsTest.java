package org.quorate.tools.admin.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.fencing.AgentMetadata;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Settings;

class NodeDraftsTest {
    private static final String FENCE = "<fence><method name='1'><device name='a' plug='#' action='off'/>"
            + "<device name='b' plug='#' action='off'/></method></fence><unfence><device name='san' action='on'/>"
            + "</unfence>";

    private static NodeDrafts of(int nodes, String sections, String perNode) {
        String all = IntStream.rangeClosed(1, nodes).mapToObj(n -> "<clusternode name='n" + n + "'>"
                + perNode.replace("#", Integer.toString(n)) + "</clusternode>").collect(Collectors.joining());
        return new NodeDrafts(new Draft(("<cluster name='c' config_version='1'>" + sections + "<clusternodes>" + all
                + "</clusternodes><fencedevices><fencedevice name='a' agent='x'/><fencedevice name='b' agent='x'/>"
                + "<fencedevice name='san' agent='x'/></fencedevices></cluster>").getBytes(UTF_8)),
                _ -> Optional.of(new AgentMetadata(Map.of("plug", "", "ipport", "", "delay", ""), List.of(), Set.of(),
                        Optional.empty())));
    }

    private static ClusterConfig read(Draft draft) throws IOException {
        return ClusterConfig.read(draft.bytes()).orRefuse("draft");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        # nodes | sections                                        | change | two_node | expected
        3       | ""                                              | remove | true     | 1
        3       | <cman expected_votes='3'/>                      | remove | true     | 1
        3       | <quorumd arbiter='x'/>                          | remove | false    | 2
        2       | <quorumd arbiter='x'/>                          | remove | false    | 1
        2       | <cman two_node='1' expected_votes='1'/>         | remove | false    | 1
        3       | <fence_daemon watchdog='/dev/watchdog'/>        | remove | false    | 2
        4       | <cman expected_votes='4'/>                      | remove | false    | 3
        2       | <cman two_node='1' expected_votes='1'/>         | add    | false    | 3
        1       | ""                                              | add    | true     | 1
        3       | <cman expected_votes='3'/>                      | add    | false    | 4
        """)
    void theVotesFollowTheNodes(int nodes, String sections, String change, boolean twoNode, int nodesExpected)
            throws IOException {
        var drafts = of(nodes, sections, "");

        var config = read(change.equals("add") ? drafts.add("new", Optional.empty(), Map.of()) : drafts.remove("n1"));

        assertThat(config.cman().twoNode()).isEqualTo(twoNode);
        assertThat(config.cman().expectedVotes()).isEqualTo(nodesExpected
                + QuorumDiskConfig.of(config).map(QuorumDiskConfig::votes).orElse(0));
        assertThat(config.nodes().getLast().id()).as("ids stay").isEqualTo(change.equals("add") ? nodes + 1 : nodes);
    }

    @Test
    void aNewNodeGetsTheFenceMethodsOfTheOthersWithItsOwnPlugs() throws IOException {
        var draft = of(2, "", FENCE).add("new", Optional.empty(), Map.of("plug", "7", "b:plug", "8"));

        assertThat(new String(draft.bytes(), UTF_8).replaceAll(">\\s+<", "><").replace('"', '\''))
                .contains(FENCE.replaceFirst("#", "7").replace("#", "8"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 | a:plug=3         | the fence device b needs plug=VALUE
        1 | action=off       | the fence device a needs plug=VALUE
        2 | plug=3 port=3    | no other node has the fence parameter "port"
        """)
    void thePlugOfAnotherNodeIsNeverCopied(int nodes, String words, String message) {
        assertThatThrownBy(() -> of(nodes, "", FENCE).add("new", Optional.empty(),
                Settings.parse(List.of(words.split(" "))))).hasMessageContaining(message);
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # first node      | second node | words                | the new node       | because
        timeout=30        |             | ''                   | timeout=30         | a time selects no machine
        plug=1 lanplus=1  |             | plug=3               | plug=3 lanplus=1   | nor does a protocol
        plug=1 delay=5    | plug=2      | plug=3               | plug=3             | the delay is one node's
        port=1            | port=2      | plug=3               | port=3             | the file has an old spelling
        port=1            | plug=2      | plug=3               | plug=3             | the file has both spellings
        ip=x              | ip=y        | ip=z ipport=6230     | ip=z ipport=6230   | the agent knows the parameter
        ''                | ''          | a:plug=vm3           | plug=vm3           | the others go by their names
        """)
    void aNewNodeNeedsOnlyWhatSelectsIt(String first, String second, String words, String expected, String because)
            throws IOException {
        var drafts = of(second == null ? 1 : 2, "", "<fence><method name='1'><device name='a' own#/></method></fence>");
        String file = new String(drafts.file().bytes(), UTF_8).replace("own1", first)
                .replace("own2", String.valueOf(second)).replaceAll("=(\\w+)", "='$1'");

        var draft = new NodeDrafts(new Draft(file.getBytes(UTF_8)), drafts.fenceAgents()).add("new", Optional.empty(),
                Settings.parse(words.isEmpty() ? List.of() : List.of(words.split(" "))));

        assertThat(read(draft).node("new").orElseThrow().methods().getFirst().devices().getFirst().own())
                .as(because).map(one -> one.name() + "=" + one.value()).containsExactly(expected.split(" "));
    }

    @Test
    void nodesWithDevicesOfTheirOwnAreNoPattern() {
        assertThatThrownBy(() -> of(2, "", "<fence><method name='1'><device name='board#'/></method></fence>")
                .add("new", Optional.empty(), Map.of())).hasMessageContaining("different fence devices");
    }

    @Test
    void failoverDomainsFollowARenameAndARemoval() throws IOException {
        var drafts = of(3, "<rm><failoverdomains><failoverdomain name='d'><failoverdomainnode name='n1'/>"
                + "<failoverdomainnode name='n2'/></failoverdomain></failoverdomains></rm>", FENCE);

        var renamed = drafts.rename("n2", "db2");

        assertThat(read(renamed).node("db2").orElseThrow().id()).isEqualTo(4);
        assertThat(new String(renamed.bytes(), UTF_8)).doesNotContain("n2").contains("failoverdomainnode name='db2'");
        assertThat(new String(drafts.remove("n2").bytes(), UTF_8)).doesNotContain("n2");
    }
}
