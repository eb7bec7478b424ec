package org.quorate.tools.pacemaker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster.conf of cman under Pacemaker, as on RHEL 6. */
class CmanFileTest {
    private static final String FILE = """
            <cluster name="shop" config_version="9">
              <cman two_node="1" expected_votes="1" transport="udpu" port="6809"/>
              <totem token="20000"/>
              <clusternodes>
                <clusternode name="n1" nodeid="3"><altname name="n1-b"/>
                  <fence><method name="m"><device name="redirect" port="n1"/></method></fence></clusternode>
                <clusternode name="n2" nodeid="5" votes="1"><altname name="n2-b"/></clusternode>
              </clusternodes>
              <fencedevices>
                <fencedevice name="redirect" agent="fence_pcmk"/>
                <fencedevice name="spare" agent="fence_apc" passwd="hunter2"/>
              </fencedevices>
              <rm><failoverdomains/><resources/></rm>
            </cluster>
            """;
    private static final CibText CIB = new CibText(2).options("no-quorum-policy=ignore")
            .resources(primitive("pdu", "stonith:fence_apc", parameters("pcmk_host_map=n1:1;n2:2")));

    @TempDir
    Path folder;

    @Test
    void standsInForCorosyncConf() throws IOException {
        var result = CIB.imported(Files.writeString(folder.resolve("cluster.conf"), FILE).toString());

        assertThat(result.out()).contains("<cluster name=\"shop\"").doesNotContain("fence_pcmk", "hunter2");
        assertThat(result.elements("cman", "totem", "clusternode")).containsExactly(
                "cman transport=udpu two_node=1 expected_votes=1", "totem token=20000",
                "clusternode name=n1 nodeid=3 [altname name=n1-b] [fence [method name=pdu [device name=pdu port=1]]]",
                "clusternode name=n2 nodeid=5 [altname name=n2-b] [fence [method name=pdu [device name=pdu port=2]]]");
        assertThat(result.err()).contains("cluster.conf:2: ignored: cluster.conf: these settings are not converted:"
                + " cman.port, fencedevices.spare\n").doesNotContain("corosync.conf", "hunter2");
    }

    @Test
    void inPlaceOfTheCibItGetsOneLineWithTheRemedy() {
        var result = Imported.run(Imported.NO_AGENTS, FILE.getBytes(UTF_8), "-");

        assertThat(result.err().lines()).singleElement().asString()
                .contains(":10: ", "of a Pacemaker cluster", "ccs_tool import cib.xml cluster.conf");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"<cluster passwd='hunter2", "<all><cluster name='c'/></all>"})
    void otherXmlIsRefusedInOneLine(String text) throws IOException {
        var result = Imported.run(Imported.NO_AGENTS, CIB.toString().getBytes(UTF_8), "-",
                Files.writeString(folder.resolve("cluster.conf"), text).toString());

        assertThat(result.err().lines()).singleElement().asString().contains("nor a well-formed cluster.conf")
                .doesNotContain("hunter2");
        assertThat(result.status()).isEqualTo(1);
    }
}
