package org.quorate.tools.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.cloned;
import static org.quorate.tools.pacemaker.CibText.location;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How fencing and quorum are converted, and that nothing gets less safe without a note. */
class FencingTest {
    private static final String PDU = primitive("pdu", "stonith:fence_apc",
            parameters("ip=pdu|password=hunter2|pcmk_host_map=n1:1;n2:2,3 n3=4|pcmk_delay_max=5"));

    @TempDir
    Path folder;

    private static String board(String id, String more) {
        return primitive(id, "stonith:fence_ipmilan", parameters("ip=" + id + "|" + more));
    }

    private static List<String> nodes(Imported result) {
        return result.elements("clusternode").stream()
                .map(line -> line.replaceAll("(clusternode|method|device) name=| nodeid=[0-9]+", "")).toList();
    }

    private String corosync(String quorum, String firstNode) throws IOException {
        return Files.writeString(folder.resolve("corosync.conf"), """
                totem {
                  cluster_name: shop
                  token: 3000
                }
                quorum {
                %s
                }
                nodelist {
                  node {
                    name: n1
                    nodeid: 70
                %s
                  }
                }
                """.formatted(quorum, firstNode)).toString();
    }

    @Test
    void aHostMapGivesEachNodeItsPortAndNoNoteShowsThePassword() {
        var result = CibText.of(PDU).imported();
        assertThat(nodes(result)).containsExactly("n1 [fence [pdu [pdu port=1]]]", "n2 [fence [pdu [pdu port=2,3]]]",
                "n3 [fence [pdu [pdu port=4]]]");
        assertThat(result.elements("fencedevice", "fence_daemon"))
                .containsExactly("fencedevice name=pdu agent=fence_apc ip=pdu password=hunter2");
        assertThat(result.err()).contains("pcmk_delay_max").doesNotContain("hunter2");
    }

    @Test
    void aBackslashInAHostMapEscapesTheNextCharacter() {
        var result = CibText.of(PDU.replace("n1:1;n2:2,3 n3=4", "n1:db\\ one;n2:a\\;b\\:c n3:[::1]")).imported();
        assertThat(nodes(result)).containsExactly("n1 [fence [pdu [pdu port=db one]]]",
                "n2 [fence [pdu [pdu port=a;b:c]]]", "n3 [fence [pdu [pdu port=[::1]]]]");
        assertThat(result.err()).doesNotContain("pcmk_host_map");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n3:web one", "n3:", "n3", ":4"})
    void reportsAHostMapThatIsNotAllPairs(String entry) {
        assertThat(CibText.of(PDU.replace("n3=4", entry)).imported().err()).contains("pcmk_host_map is no NODE:PLUG");
    }

    @Test
    void levelsBecomeMethodsInTheOrderOfTheirIndex() {
        var result = CibText.of(PDU, board("b1", "")).section("""
                <fencing-topology>
                  <fencing-level id='second' target='n1' index='2' devices='pdu,b1'/>
                  <fencing-level id='first' target-pattern='1$' index='1' devices='b1'/>
                  <fencing-level id='half' target='n1' index='3' devices='pdu,missing'/>
                </fencing-topology>""").imported();
        assertThat(nodes(result)).startsWith("n1 [fence [first [b1]] [second [pdu port=1] [b1]]]",
                "n2 [fence [pdu [pdu port=2,3]]]");
    }

    @Test
    void aBoardFencesOnlyTheNodeThatItIsKeptAwayFrom() {
        var result = CibText.of(board("b2", "")).constraints(location("b2", "n2", "-INFINITY")).imported();
        assertThat(nodes(result)).containsExactly("n1", "n2 [fence [b2 [b2]]]", "n3");
        assertThat(result.kinds("b2")).containsExactly("approximated");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "pcmk_host_list=n1 n2", "pcmk_host_list=n1|pcmk_reboot_action=status"})
    void aBoardThatMightReportSuccessWhileTheNodeRunsIsNotUsed(String parameters) {
        var result = CibText.of(board("b", parameters)).imported();
        assertThat(nodes(result)).containsExactly("n1", "n2", "n3");
        assertThat(result.kinds("b")).containsExactly("left out");
    }

    @Test
    void aDisabledDeviceIsNotUsed() {
        assertThat(nodes(CibText.of(cloned("c", meta("target-role=Stopped"), PDU)).imported())).contains("n1");
    }

    @Test
    void storageFencingGetsAnUnfence() {
        assertThat(nodes(CibText.of(primitive("s", "stonith:fence_scsi", parameters("devices=/dev/sdb"))).imported()))
                .contains("n1 [fence [s [s action=off]]] [unfence [s action=on]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | fence_scsi    | true  | false
            3 | fence_scsi    | false | false
            3 | fence_brocade | false | false
            2 | fence_brocade | false | true
            """)
    void storageFencingGetsAWatchdog(int nodes, String agent, boolean twoNode, boolean lacksThirdVote) {
        var result = new CibText(nodes).resources(primitive("s", "stonith:" + agent)).imported();
        assertThat(result.elements("fence_daemon")).containsExactly("fence_daemon watchdog=/dev/watchdog");
        assertThat(result.elements("cman").getFirst().contains("two_node=1")).isEqualTo(twoNode);
        assertThat(result.err().contains("NO FAILOVER YET")).isEqualTo(lacksThirdVote);
    }

    @Test
    void aPairWithStorageFencingKeepsItsHeadStart() {
        var result = new CibText(2)
                .resources(primitive("s", "stonith:fence_scsi", parameters("pcmk_delay_max=15"))).imported();
        assertThat(result.elements("fence_daemon"))
                .containsExactly("fence_daemon race_delay=15 watchdog=/dev/watchdog");
    }

    @Test
    void translatesTheIpmiPlugin() {
        var result = CibText.of(primitive("i", "stonith:external/ipmi",
                parameters("hostname=n2|ipaddr=b2|userid=u|passwd=p|interface=lanplus")))
                .options("stonith-action=poweroff").imported();
        assertThat(result.elements("fencedevice"))
                .containsExactly("fencedevice name=i agent=fence_ipmilan ip=b2 username=u password=p lanplus=1");
        assertThat(nodes(result)).containsExactly("n1", "n2 [fence [i [i action=off]]]", "n3");
    }

    @ParameterizedTest
    @CsvSource({"external/riloe, hostlist=n2|ilo_hostname=b2|ilo_user=u|ilo_password=p, fence_ilo",
        "external/ibmrsa-telnet, nodename=n2|ip_address=b2|username=u|password=p, fence_rsa"})
    void translatesThePluginsOfOtherBoards(String plugin, String parameters, String agent) {
        var result = CibText.of(primitive("i", "stonith:" + plugin, parameters(parameters))).imported();
        assertThat(result.elements("fencedevice"))
                .containsExactly("fencedevice name=i agent=" + agent + " ip=b2 username=u password=p");
        assertThat(nodes(result)).containsExactly("n1", "n2 [fence [i [i]]]", "n3");
    }

    @ParameterizedTest
    @CsvSource({"hostlist=n1 n2, n1 [fence [p [p port=n1]]]", "hostlist=AUTO, n1 [fence [p [p port=n1]]]",
        "hostlist=n2, n1"})
    void translatesTheRackPduPlugin(String parameters, String node) {
        assertThat(nodes(CibText.of(primitive("p", "stonith:external/rackpdu", parameters("pduip=pdu|" + parameters)))
                .imported())).startsWith(node);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '§', textBlock = """
            external/vcenter # HOSTLIST=n1=vm1;n2=vm2|VI_SERVER=v # n1 n2    # plugin_HOSTLIST=n1=vm1;n2=vm2
            external/libvirt # hostlist=n3:vm3,other              # n3       # plugin_hostlist=n3:vm3,other
            ibmhmc           # ipaddr=hmc|priority=2              # n1 n2 n3 # plugin_ipaddr=hmc
            apcmaster        # port=23|pcmk_host_list=n2          # n2       # plugin_port=23
            external/own     # hostname=n2                        # n2       # plugin_hostname=n2
            external/own     # hostname=switch                    # n1 n2 n3 # plugin_hostname=switch
            external/ipmi    # hostname=n1|passwd_method=file     # n1       # plugin_passwd_method=file
            external/rackpdu # hostlist=n1|outlet_config=/etc/o   # n1       # plugin_outlet_config=/etc/o
            """)
    void fenceGlueRunsAPluginThatNoAgentReplacesExactly(String plugin, String given, String fenced, String passed) {
        var result = CibText.of(primitive("p", "stonith:" + plugin, parameters(given))).imported();
        assertThat(result.elements("fencedevice")).singleElement().asString()
                .startsWith("fencedevice name=p agent=fence_glue plugin=" + plugin).contains(" " + passed)
                .doesNotContain("priority", "pcmk");
        assertThat(nodes(result).stream().filter(node -> node.contains("[fence")).map(node -> node.substring(0, 2)))
                .containsExactly(fenced.split(" "));
        assertThat(result.status()).isZero();
    }

    @Test
    void aPluginForOneMachineIsNotUsedForSeveralNodes() {
        var result = CibText.of(primitive("p", "stonith:external/own", parameters("hostname=n1 n2"))).imported();
        assertThat(nodes(result)).containsExactly("n1", "n2", "n3");
        assertThat(result.kinds("p")).contains("left out");
    }

    @Test
    void aGuestIsNotMerelyAskedToReboot() {
        var result = CibText.of(primitive("p", "stonith:external/libvirt", parameters("reset_method=reboot")))
                .imported();
        assertThat(result.elements("fencedevice"))
                .containsExactly("fencedevice name=p agent=fence_glue plugin=external/libvirt");
        assertThat(result.err()).contains("switched off and on");
    }

    @Test
    void givesASlowDeviceItsTime() {
        var result = CibText.of(primitive("a", "stonith:fence_apc", parameters("pcmk_reboot_timeout=8min"))).imported();
        assertThat(result.elements("fencedevice"))
                .containsExactly("fencedevice name=a agent=fence_apc power_timeout=480 login_timeout=480"
                        + " shell_timeout=480");
        assertThat(result.err()).doesNotContain("pcmk_reboot_timeout");
    }

    @Test
    void looksThroughTheWrappersOfAgentsAndPlugins() {
        var result = CibText.of(primitive("a", "stonith:rhcs/apc"),
                primitive("b", "stonith:fence_legacy", parameters("plugin=ibmhmc")),
                primitive("c", "stonith:fence_legacy", parameters("plugin=external/ssh"))).imported();
        assertThat(result.elements("fencedevice")).containsExactly("fencedevice name=a agent=fence_apc",
                "fencedevice name=b agent=fence_glue plugin=ibmhmc");
    }

    @ParameterizedTest
    @CsvSource({"diag, [b]", "reset, [b]", "poweroff, [b action=off]"})
    void anActionBecomesOneThatCutsThePower(String action, String device) {
        var result = CibText.of(board("b", "pcmk_host_list=n1|pcmk_reboot_action=" + action)).imported();
        assertThat(nodes(result)).startsWith("n1 [fence [b " + device + "]]");
        assertThat(result.err().contains("no crash dump")).isEqualTo(action.equals("diag"));
    }

    @ParameterizedTest
    @CsvSource({"fence_apc, target-role=Stopped, n1", "external/stonith-helper, '', n1 [fence [pdu [pdu port=1]]]"})
    void whatIsLeftOfALevelFencesAloneOnlyIfTheRestSwitchedNothing(String other, String options, String node) {
        var result = CibText.of(PDU, primitive("other", "stonith:" + other, meta(options))).section("""
                <fencing-topology><fencing-level id='l' target='n1' index='1' devices='other,pdu'/></fencing-topology>
                """).imported();
        assertThat(nodes(result)).startsWith(node, "n2 [fence [pdu [pdu port=2,3]]]");
    }

    @ParameterizedTest
    @CsvSource({"external/sbd, 0", "null, 0", "external/ssh, 0", "fence_kdump, 0", "external/kdumpcheck, 0",
        "fence_dummy, 0", "fence_pcmk, 0", "fence_heuristics_ping, 0", "fence_legacy, 1", "../plugin, 1"})
    void theWatchdogTakesOverWhereNoDeviceIsLeft(String type, int status) {
        var result = CibText.of(primitive("f", "stonith:" + type)).imported();
        assertThat(result.elements("fence_daemon")).containsExactly("fence_daemon watchdog=/dev/watchdog");
        assertThat(result.err()).contains("unsafe for a virtual machine");
        assertThat(result.status()).isEqualTo(status);
    }

    @Test
    void twoNodesWithAWatchdogAreToldToAddAThirdVote() {
        var result = new CibText(2).options("stonith-enabled=false|no-quorum-policy=ignore").imported();
        assertThat(result.elements("cman")).containsExactly("cman transport=udpu");
        assertThat(result.err()).contains("NO FAILOVER YET", "fencing cannot be switched off", "no-quorum-policy");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            two_node: 1                  | cman transport=udpu two_node=1 expected_votes=1 wait_for_all=1
            two_node: 1,wait_for_all: 0  | cman transport=udpu two_node=1 expected_votes=1
            provider: corosync_votequorum | cman transport=udpu
            """)
    void twoNodeKeepsItsImpliedWaitForAll(String quorum, String cman) throws IOException {
        assertThat(new CibText(2).resources(PDU).imported(corosync(quorum.replace(',', '\n'), ""))
                .elements("cman", "totem")).containsExactly(cman, "totem token=3000");
    }

    @Test
    void aQuorumDeviceBecomesAnArbiterWhichLimitsIdsAndToken() throws IOException {
        var result = new CibText(2).imported(corosync("device {\nmodel: net\nnet {\nhost: judge\n}\n}", ""));
        assertThat(result.elements("quorumd", "totem", "clusternode")).containsExactly("quorumd arbiter=judge",
                "clusternode name=n1 nodeid=1", "clusternode name=n2 nodeid=2");
        assertThat(result.err()).contains("corosync.conf:3: ignored: totem.token").doesNotContain("NO FAILOVER");
    }

    @Test
    void takesIdsVotesAndTheSecondLinkFromCorosync() throws IOException {
        var result = new CibText(3).node("n2", parameters("standby=on"))
                .imported(corosync("", "ring0_addr: 192.0.2.1\nring1_addr: n1-b\nring2_addr: n1-c\nquorum_votes: 2"));
        assertThat(result.elements("clusternode")).startsWith(
                "clusternode name=n1 nodeid=70 votes=2 [altname name=n1-b]",
                "clusternode name=n2 nodeid=2 maintenance=1");
        assertThat(result.err()).contains("resolve to 192.0.2.1", "ring2_addr");
    }
}
