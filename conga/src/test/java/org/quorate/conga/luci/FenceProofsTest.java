package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.node.NodeAgents;

class FenceProofsTest {

    private static final String CONF = """
            <cluster><clusternodes>
              <clusternode name="a"><fence><method><device name="pdu" port="1"/></method></fence></clusternode>
              <clusternode name="b"><fence><method><device name="pdu" port="2"/></method></fence></clusternode>
            </clusternodes><fencedevices><fencedevice name="pdu" passwd="old"/></fencedevices></cluster>""";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"<cluster>, <cluster><rm/>, '[a, b]'", "2, 3, [a]", "old, new, []"})
    void proofLastsUntilItsSettingsChange(String from, String to, String nodes) throws IOException {
        record(CONF, "a on", "b off");
        assertThat(proofs(CONF.replace(from, to)).stream().map(FenceProofs.Proof::node).toList()).hasToString(nodes);
    }

    @Test
    void valueCannotPoseAsSeveralAttributes() throws IOException {
        record(CONF.replace("passwd=\"old\"", "login='a' mode='b'"), "a on");
        assertThat(proofs(CONF.replace("passwd=\"old\"", "login='a, mode=b'"))).isEmpty();
    }

    @Test
    void failureReplacesOnlyTheProofOfTheSameSettings() throws IOException {
        record(CONF, "a on");
        record(CONF.replace("old", "new"), "a unknown");
        assertThat(proofs(CONF)).map(FenceProofs.Proof::state).containsExactly("on");
        record(CONF, "a on", "a unknown", "a on");
        assertThat(proofs(CONF)).map(FenceProofs.Proof::state).containsExactly("unknown");
    }

    private void record(String text, String... answers) throws IOException {
        new FenceProofs(folder.resolve("tests")).record(new NodeAgents.FenceTest(text, "pdu"), Stream.of(answers)
                .map(one -> one.split(" ")).map(one -> new NodeAgents.Power(one[0], one[1], "")).toList(), 1);
    }

    private List<FenceProofs.Proof> proofs(String text) throws IOException {
        return new FenceProofs(folder.resolve("tests")).validFor(new ConfigText(text));
    }
}
