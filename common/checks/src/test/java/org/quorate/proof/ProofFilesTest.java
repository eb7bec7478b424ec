package org.quorate.proof;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.protocol.ccs.Proof;
import org.quorate.system.Paths;

class ProofFilesTest {
    private static final String CONF = """
            <cluster name="c" config_version="1"><clusternodes><clusternode name="a" nodeid="1">
              <fence><method name="m"><device name="pdu" port="7"/></method></fence></clusternode></clusternodes>
            <fencedevices><fencedevice name="pdu" agent="fence_apc" passwd="old"/></fencedevices>
            <rm><resources><script name="s" file="/one"/></resources>
              <service name="my web%" recovery="restart"><script ref="s"/></service></rm></cluster>""";

    private static ClusterConfig config(String text) {
        return ClusterConfig.despiteErrors(ClusterFile.parse(text.getBytes(UTF_8)).root().orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"fence_ipmilan, 1", "fence_kdump, 0", "/usr/sbin/fence_kdump, 0", "fence_manual, 0"})
    void onlyAMethodThatCanFenceAHealthyNodeNeedsAProof(String agent, int proofs) {
        var config = config(CONF.replace("fence_apc", agent));

        assertThat(new Provable(config).fencingOf(config.nodes().getFirst())).hasSize(proofs);
    }

    @ParameterizedTest
    @CsvSource({"restart, relocate, method service", "/one, /two, method", "my web, other, method", "7, 8, service",
        "old, new, service", "fence_apc, fence_wti, service"})
    void aProofEndsWithItsDefinition(String from, String to, String kinds, @TempDir Path root) throws IOException {
        var files = new ProofFiles(new Paths(root));
        var run = new Proof(Proof.SERVICE, "service:my web%", "a", 5);
        files.writeServices(List.of(new ProofFiles.Entry(run, new Provable(config(CONF))
                .fingerprint(run).orElseThrow())));
        files.noteMethod("a", 1, config(CONF).nodes().getFirst().methods().getFirst());
        Files.writeString(new Paths(root).stateFolder().resolve("proofs/damaged"), "1 method % a 1 0\n\0");

        assertThat(files.validFor(config(CONF.replace(from, to)))).map(Proof::kind).containsExactly(kinds.split(" "));
    }
}
