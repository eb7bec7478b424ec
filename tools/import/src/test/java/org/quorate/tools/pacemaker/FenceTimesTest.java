package org.quorate.tools.pacemaker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.tools.pacemaker.CibText.parameters;
import static org.quorate.tools.pacemaker.CibText.primitive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.fencing.AgentCatalogue;

/** What a site knows about its fence devices: its delays and time limits. */
class FenceTimesTest {
    @TempDir
    Path folder;

    private static String board(int node, String more) {
        return primitive("b" + node, "stonith:fence_ipmilan",
                parameters("ip=b" + node + "|pcmk_host_list=n" + node + "|" + more));
    }

    @ParameterizedTest(name = "{0} and {1} with {2}")
    @CsvSource(delimiter = '#', commentCharacter = '§', textBlock = """
        ''                                   # ''                          # ''                          # 0
        pcmk_delay_max=30s                   # pcmk_delay_max=30s          # ''                          # 30
        pcmk_delay_max=15                    # ''                          # ''                          # 15
        ''                                   # pcmk_delay_base=1min        # ''                          # 60
        pcmk_delay_base=5                    # pcmk_delay_base=PT15S       # ''                          # 10
        pcmk_delay_base=10                   # pcmk_delay_base=10          # ''                          # 0
        pcmk_delay_base=5|pcmk_delay_max=20  # ''                          # ''                          # 20
        pcmk_delay_base=30|pcmk_delay_max=20 # ''                          # ''                          # 20
        pcmk_delay_base=7500ms               # pcmk_delay_max=0            # ''                          # 8
        pcmk_delay_base=n1:0s;n2:10s         # pcmk_delay_base=n1:0 N2:10s # ''                          # 10
        pcmk_delay_base=n2:10s               # ''                          # ''                          # 0
        ''                                   # ''                          # priority-fencing-delay=15s  # 15
        pcmk_delay_max=15                    # pcmk_delay_max=15           # priority-fencing-delay=30   # 45
        delay=15                             # ''                          # ''                          # 0
        delay=15                             # ''                          # priority-fencing-delay=15   # 30
        pcmk_delay_max=soon                  # pcmk_delay_base=n2:later    # priority-fencing-delay=-1   # 0
        """)
    void aPairKeepsItsLongestHeadStart(String first, String second, String options, int seconds) {
        var result = new CibText(2).resources(board(1, first), board(2, second)).options(options).imported();

        assertThat(result.elements("fence_daemon"))
                .isEqualTo(seconds == 0 ? List.of() : List.of("fence_daemon race_delay=" + seconds));
        for (String name : List.of("pcmk_delay_base", "pcmk_delay_max", "priority-fencing-delay")) {
            assertThat(result.err().contains(name)).as(name).isEqualTo((first + second + options).contains(name));
        }
        assertThat(result.out().contains(" delay=\"15\"")).isEqualTo(first.equals("delay=15"));
    }

    @Test
    void theDelaysOfALevelAddUpAndWaitingForADumpIsNoFencing() {
        String strip = "pcmk_host_map=n1:1;n2:2|pcmk_delay_base=n1:9;n2:2";
        var result = new CibText(2).resources(primitive("k", "stonith:fence_kdump"),
                primitive("a", "stonith:fence_apc", parameters("ip=a|" + strip)),
                primitive("b", "stonith:fence_apc", parameters("ip=b|" + strip))).section("""
                <fencing-topology>
                  <fencing-level id='dump' target-pattern='n' index='1' devices='k'/>
                  <fencing-level id='power' target-pattern='n' index='2' devices='a,b'/>
                </fencing-topology>""").imported();

        assertThat(result.elements("fence_daemon")).containsExactly("fence_daemon race_delay=14");
    }

    @Test
    void threeNodesAreToldThatTheyNeedNoDelay() {
        var result = CibText.of(board(1, "pcmk_delay_max=30"), board(2, ""), board(3, ""))
                .options("priority-fencing-delay=15").imported();

        assertThat(result.elements("fence_daemon")).isEmpty();
        assertThat(result.notes()).hasSize(2).allMatch(note -> note.contains("three or more nodes a delay has no use"));
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '#', commentCharacter = '§', textBlock = """
        ''                                            # stonith-timeout=60s  # 0    # 0
        pcmk_reboot_timeout=30|pcmk_status_timeout=20 # ''                   # 0    # 0
        ''                                            # stonith-timeout=150s # 150  # 150
        ''                                            # fencing-timeout=2min # 120  # 120
        pcmk_reboot_timeout=8min                      # stonith-timeout=900  # 480  # 480
        pcmk_off_timeout=90                           # ''                   # 90   # 90
        stonith-timeout=100                           # stonith-timeout=70   # 100  # 100
        pcmk_monitor_timeout=120s                     # ''                   # 0    # 120
        pcmk_status_timeout=200|pcmk_off_timeout=90   # ''                   # 90   # 200
        pcmk_reboot_timeout=5h                        # ''                   # 9999 # 9999
        """)
    void onlyLimitsAboveTheUsualOneAreWritten(String limits, String options, int power, int login) {
        var result = CibText.of(board(1, limits), board(2, ""), board(3, "")).options(options).imported();

        assertThat(result.elements("fencedevice")).first().isEqualTo("fencedevice name=b1 agent=fence_ipmilan ip=b1"
                + (power == 0 ? "" : " power_timeout=" + power)
                + (login == 0 ? "" : " login_timeout=" + login + " shell_timeout=" + login));
        assertThat(result.notes()).isEmpty();
    }

    @Test
    void anAgentsOwnTimeoutStays() {
        assertThat(CibText.of(board(1, "power_timeout=240|pcmk_reboot_timeout=900")).imported().elements("fencedevice"))
                .singleElement().asString().contains("power_timeout=240", "login_timeout=900");
    }

    @ParameterizedTest
    @CsvSource({"fence_own, ' power_timeout=90'", "fence_xvm, ''", "fence_kdump, ''"})
    void anAgentGetsOnlyTheTimeoutsThatItHas(String agent, String written) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("fence_own"), """
                #!/bin/sh
                echo '<resource-agent><parameters><parameter name="power_timeout"/></parameters></resource-agent>'
                """), PosixFilePermissions.fromString("rwx------"));
        var cib = CibText.of(primitive("f", "stonith:" + agent)).options("stonith-timeout=90");

        var result = Imported.run(Imported.NO_AGENTS, new AgentCatalogue(List.of(folder)), Imported.NO_PREDICTIONS,
                cib.toString().getBytes(UTF_8), "-");

        assertThat(result.elements("fencedevice")).containsExactly("fencedevice name=f agent=" + agent + written);
        assertThat(result.err().contains("time limit of 90 s")).isEqualTo(written.isEmpty());
    }
}
