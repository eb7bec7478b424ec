package org.quorate.ccsd.nodeagent.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;

class ConfigOutlineTest {
    private static String outline(String inside) {
        var root = ClusterFile.parse(("<cluster name='c'>" + inside + "</cluster>").getBytes(UTF_8)).root();
        byte[] outline = ConfigOutline.of(root.orElseThrow());
        assertThat(ClusterFile.parse(outline).root()).isPresent();
        assertThat(ClusterValidation.of(ClusterFile.parse(outline)).problems()).singleElement()
                .matches(problem -> problem.isError() && problem.what().contains("outline"));
        return new String(outline, UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<!-- 4711 -->", "<cman own='4711'/>", "<own any='4711'/>",
        "<fencedevices><fencedevice name='p' passwd='4711' login='4711' pin='4711' token='4711'/></fencedevices>",
        "<quorumd><heuristic program='probe 4711'/></quorumd>", "<rm><notify program='mail 4711'/></rm>",
        "<rm><check program='probe 4711'/></rm>", "<rm><events><event name='e'>4711</event></events></rm>",
        "<rm><service><netfs options='4711'/><script file='/x 4711'/><own pin='4711'/><ocf pin='4711'/></service></rm>",
        "<rm><vm name='v' hypervisor_uri='4711' own='4711'/></rm>"})
    void hidesWhatMayBeASecret(String inside) {
        assertThat(outline(inside)).doesNotContain("4711");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<cman two_node='1' expected_votes='1'/><totem token='3000'/>",
        "<quorumd arbiter='third' votes='1'/><fence_daemon watchdog='/dev/watchdog'/>",
        "<clusternodes><clusternode name='a&lt;&#10;中' nodeid='1' votes='2' capacity='cpu=2'/></clusternodes>",
        "<rm><failoverdomains><failoverdomain name='d' restricted='1'><failoverdomainnode name='a' priority='1'/>"
                + "</failoverdomain></failoverdomains></rm>",
        "<rm><service name='s' domain='d' depend='service:t' apart='u' needs='cpu=1'><ip address='192.0.2.1'/>"
                + "<ocf name='o' provider='p' type='T'><action name='status' interval='5'/></ocf></service></rm>"})
    void keepsWhatDecidesQuorumAndPlacement(String inside) {
        assertThat(outline(inside)).doesNotContain("hidden");
    }
}
