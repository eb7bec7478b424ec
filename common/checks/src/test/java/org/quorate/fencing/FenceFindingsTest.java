package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Problem;

class FenceFindingsTest {
    /** The parameters as fence-agents lists them: old names too, and no required address for a management board. */
    private static final Map<String, String> PARAMETERS = Map.of(
            "fence_apc", """
                    <parameter name="action" required="1"><content default="reboot"/></parameter>
                    <parameter name="ip" required="1" obsoletes="ipaddr"/><parameter name="ipaddr" required="1"/>
                    <parameter name="plug" required="1" obsoletes="port"/><parameter name="port" required="1"/>""",
            "fence_ipmilan", "<parameter name='ip'/><parameter name='plug'/><parameter name='port_as_ip'/>",
            "fence_vmware", "<parameter name='ip'/><parameter name='plug'/><parameter name='port_as_ip'/>",
            "fence_scsi", "<parameter name='plug' required='1'/>",
            "fence_named", "<parameter name='nodename' required='1'/>");

    private static Optional<AgentMetadata> metadata(String agent) {
        return Optional.ofNullable(PARAMETERS.get(agent)).flatMap(xml -> AgentMetadata.parse(
                ("<resource-agent><parameters>" + xml + "</parameters></resource-agent>")
                        .getBytes(StandardCharsets.UTF_8)));
    }

    /** Each node is "agent, fencedevice's attributes, device's attributes", separated by semicolons. */
    private static ClusterConfig config(String... nodes) {
        var uses = new StringBuilder();
        var devices = new StringBuilder();
        for (int id = 1; id <= nodes.length; id++) {
            var parts = nodes[id - 1].replaceAll("=([^ ;]*)", "='$1'").split(";", -1);
            uses.append("<clusternode name='n%d' nodeid='%<d'><fence><method name='1'>\n<device name='d%<d' %s/>"
                    .formatted(id, parts[2])).append("</method></fence></clusternode>");
            devices.append("<fencedevice name='d%d' agent='fence_%s' %s/>".formatted(id, parts[0].strip(), parts[1]));
        }
        return ClusterConfig.read(("<cluster name='c' config_version='1'><clusternodes>" + uses
                + "</clusternodes><fencedevices>" + devices + "</fencedevices></cluster>")
                .getBytes(StandardCharsets.UTF_8)).config().orElseThrow();
    }

    @Test
    void anUnknownAgentThatDescribesItselfAsStorageIsAMistake() {
        var storage = new AgentMetadata(Map.of("action", "off"), List.of(), Set.of("on", "off"), Optional.empty());

        assertThat(FenceFindings.undeclaredStorage(config("san; ; ", "scsi; ; "), _ -> Optional.of(storage)))
                .singleElement().matches(Problem::isMistake).asString().contains("n1", "fence-leaves-running");
    }

    @ParameterizedTest(name = "{0} and {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # first node                         | second node                              | same target
        apc; ipaddr=a; port=1                | apc; ipaddr=a; port=1                    | true
        apc; ipaddr=a; port=1                | apc; ipaddr=a; port=2                    | false
        apc; ipaddr=a; port=1                | apc; ipaddr=b; port=1                    | false
        apc; ipaddr=A login=x; port=1        | apc_snmp; login=y; ip=a. plug=01 delay=5 | true
        bladecenter; ipaddr=a; blade=1       | bladecenter; hostname=a plug=1;          | true
        apc; ip=a port=1;                    | apc; ip=a port=1; plug=2                 | false
        apc; ip=a; port=1,2                  | apc; ip=a; port=2,3                      | true
        apc; ip=a; port=1 switch=1           | apc; ip=a; port=1 switch=2               | false
        apc; ip=a; port=2:1                  | apc; ip=a; port=1 switch=2               | true
        ipmilan; ip=a;                       | ilo4; ipaddr=a ipport=623 lanplus=1;     | true
        ipmilan; ip=a ipport=6231;           | ipmilan; ip=a ipport=6232;               | false
        ipmilan; ip=a; target=0x82           | ipmilan; ip=a; target=0x84               | false
        ipmilan; ip=a; port=n1               | ipmilan; ip=a; port=n2                   | true
        ipmilan; port_as_ip=1; port=a        | ipmilan; ip=a;                           | true
        vmware; ip=a; port=vm1               | vmware; ip=a; port=vm2                   | false
        vmware; ip=a; port=vm1               | vmware; ip=a; port=vm1                   | true
        redfish; ip=a; systems_uri=/1        | redfish; ip=a; systems_uri=/2            | false
        xvm; ; domain=vm1                    | xvm; ; port=vm1                          | true
        gce; zone=a; plug=vm                 | gce; zone=b; plug=vm                     | false
        manual; ;                            | manual; ;                                | false
        manual; ;                            | manual; ; nodename=n1                    | true
        named; ip=a;                         | named; ip=a;                             | false
        scsi; ;                              | scsi; ;                                  | false
        scsi; ; key=1                        | scsi; ; key=1                            | true
        """)
    void findsTwoNodesWithOneTarget(String first, String second, boolean same) {
        assertThat(FenceFindings.faults(config(first, second), FenceFindingsTest::metadata)).map(Problem::code)
                .isEqualTo(same ? List.of("fence-target-shared") : List.of());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # node                   | lacks
        apc; ipaddr=a; blade=1   |
        apc; ip=a;               | plug
        apc; ip=; port=1         | ip
        apc; ;                   | ip, plug
        ipmilan; login=x;        | ip
        ipmilan; ; target=0x82   |
        vmware; ip=a;            | plug
        absent; ;                |
        """)
    void findsMissingParameters(String node, String lacks) {
        assertThat(FenceFindings.faults(config(node), FenceFindingsTest::metadata))
                .map(problem -> problem.what().replaceAll(".* lacks (.*), which .*", "$1"))
                .isEqualTo(Stream.ofNullable(lacks).toList());
    }

    @Test
    void namesBothUsesOfATarget() {
        assertThat(FenceFindings.faults(config("apc; ip=a; port=1", "apc; ip=a; port=1"), _ -> Optional.empty()))
                .singleElement().asString().startsWith("cluster.conf:3:1: warning: device \"d2\" of clusternode \"n2\""
                        + " has the same target as device \"d1\" of clusternode \"n1\" in line 2: \"1\" of a;");
    }

    @Test
    void runsNoOtherProgramThatAFileNames(@TempDir Path folder) throws IOException {
        var other = Files.writeString(folder.resolve("other"), "#!/bin/sh\ntouch " + folder.resolve("ran") + "\n");
        Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(folder.resolve("fence_link"), other);
        var catalogue = new AgentCatalogue(List.of(folder));

        assertThat(List.of("other", other.toString(), "fence_link")).map(catalogue::metadataIfInstalled)
                .containsOnly(Optional.empty());
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void twoValuesUnderTwoNamesOfOneParameterAreReported() {
        var config = config("apc; passwd=old password=new ip=a ipaddr=a; port=1 blade=2");

        assertThat(FenceFindings.secondSpellings(config, FenceFindingsTest::metadata)).map(Problem::what)
                .containsExactlyInAnyOrder("fencedevice \"d1\" has both passwd and password",
                        "device \"d1\" has both port and blade");
    }
}
