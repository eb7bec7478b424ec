package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.fencing.AgentMetadata;

class LikelySlipsTest {
    private static final LikelySlips SLIPS = new LikelySlips(_ -> Optional.of(
            new AgentMetadata(Map.of("plug", "", "power_wait", ""), List.of(), Set.of(), Optional.empty())));

    private static Element cluster(String options, String parameter) {
        return ClusterFile.parse("""
                <cluster name="c" config_version="1"><clusternodes><clusternode name="n" nodeid="1"><fence>
                <method name="1"><device name="d" %s="1"/></method></fence></clusternode></clusternodes>
                <fencedevices><fencedevice name="d" agent="fence_x"/></fencedevices>
                <rm><service name="s"><fs name="f" options="%s"/></service></rm></cluster>"""
                .formatted(parameter, options).getBytes(StandardCharsets.UTF_8)).root().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # mount options             | fence parameter | suggestion
        rw,noatmie                  | plug            | noatime
        erors=remount-ro            | plug            | errors
        noatime,usrjquota=a,inode64 | port            |
        rw                          | pulg            | plug
        rw                          | power-wait      |
        rw                          | site            |
        """)
    void onlyANewSlipIsReported(String options, String parameter, String meant) {
        var draft = cluster(options, parameter);

        assertThat(SLIPS.added(cluster("", "plug"), draft)).hasSize(meant == null ? 0 : 1)
                .allMatch(line -> line.endsWith('"' + meant + "\"?"));
        assertThat(SLIPS.added(draft, draft)).isEmpty();
    }
}
