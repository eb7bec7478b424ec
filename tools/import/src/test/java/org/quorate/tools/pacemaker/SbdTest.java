package org.quorate.tools.pacemaker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.meta;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;

/** What becomes of sbd's disk. */
class SbdTest {
    private static final String SBD = primitive("sbd", "stonith:fence_sbd", parameters("devices=/dev/sdb"));

    @TempDir
    Path folder;

    private String corosync(int token, String quorum, String firstNode) throws IOException {
        return Files.writeString(folder.resolve("corosync.conf"), """
                totem {
                  cluster_name: shop
                  token: %d
                }
                quorum {
                %s
                }
                nodelist {
                  node {
                    name: n1
                %s
                  }
                }
                """.formatted(token, quorum, firstNode)).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '§', textBlock = """
        fence_sbd    # devices=/dev/disk/by-id/scsi-1,/dev/sdc        # /dev/disk/by-id/scsi-1
        external/sbd # sbd_device=/dev/sdb;/dev/sdc|pcmk_delay_max=30 # /dev/sdb
        external/sbd # ''                                             # DEVICE
        fence_sbd    # devices=$(reboot)                              # DEVICE
        """)
    void aPairGetsAQuorumDiskAndWatchdogs(String agent, String given, String device) throws IOException {
        var result = new CibText(2).resources(primitive("sbd", "stonith:" + agent, parameters(given)))
                .imported(corosync(5000, "two_node: 1", "nodeid: 1084783297"));

        assertThat(result.elements("cman", "totem", "quorumd", "fence_daemon", "clusternode")).containsExactly(
                "cman transport=udpu wait_for_all=1", "quorumd label=shop-qdisk", "fence_daemon watchdog=/dev/watchdog",
                "clusternode name=n1 nodeid=1", "clusternode name=n2 nodeid=2");
        assertThat(result.err()).containsSubsequence("stop and disable Pacemaker", "releases the watchdog",
                "mkqdisk -c " + device + " -l shop-qdisk'", "DESTROYS", "not covered").contains("below 10000 ms")
                .doesNotContain("NO FAILOVER", "uses no disk");
        assertThat(result.err().contains("SBD_DEVICE")).isEqualTo(device.equals("DEVICE"));
        assertThat(ClusterValidation.of(ClusterFile.parse(result.out().getBytes(UTF_8))).problems()).isEmpty();
    }

    @Test
    void aPairKeepsItsFenceDevicesAndALongToken() throws IOException {
        var result = new CibText(2).resources(SBD, primitive("pdu", "stonith:fence_apc",
                parameters("pcmk_host_map=n1:1;n2:2|pcmk_delay_max=15"))).imported(corosync(30000, "two_node: 1", ""));

        assertThat(result.elements("totem", "quorumd", "fence_daemon", "method")).containsExactly("totem token=30000",
                "quorumd label=shop-qdisk", "fence_daemon watchdog=/dev/watchdog",
                "method name=pdu [device name=pdu port=1]", "method name=pdu [device name=pdu port=2]");
        assertThat(result.err()).contains("without two_node a delay has no use");
    }

    @Test
    void noDiskIsOfferedWhereItIsNotNeededOrWouldNotDecide() throws IOException {
        assertThat(CibText.of(SBD).imported().elements("quorumd")).isEmpty();
        assertThat(new CibText(2).resources(SBD)
                .imported(corosync(10000, "device {\nmodel: net\nnet {\nhost: judge\n}\n}", "")).elements("quorumd"))
                .containsExactly("quorumd arbiter=judge");
        assertThat(new CibText(2).resources(SBD).imported(corosync(10000, "", "quorum_votes: 2")).elements("quorumd"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"fence_watchdog, ''", "fence_sbd, target-role=Stopped"})
    void aPairWithoutADiskInUseStillLacksAThirdVote(String agent, String options) {
        var result = new CibText(2).resources(primitive("sbd", "stonith:" + agent, meta(options))).imported();

        assertThat(result.elements("quorumd")).isEmpty();
        assertThat(result.err()).contains("NO FAILOVER YET");
    }
}
