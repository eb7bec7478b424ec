package org.quorate.tools.admin.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;

class FenceDevicesTest {
    private static final String FILE = """
            <cluster><clusternodes>
              <clusternode name='n1'><fence><method name='m'>
                <device name='pdu' port='1' action='off'/><device name='pdu' port='1' action='on'/>
              </method></fence></clusternode>
              <clusternode name='n2'><fence><method name='m'>
                <device name='pdu' port='2'/><device name='pdu' port='3'/>
              </method></fence></clusternode>
              <clusternode name='n3'/>
            </clusternodes>
            <fencedevices><fencedevice name='pdu' agent='a' ip='h' passwd='old' pin='7'/></fencedevices></cluster>""";
    private static final Draft DRAFT = new Draft(FILE.getBytes(StandardCharsets.UTF_8));

    private static String set(String device, String node, String key) throws WrongInput {
        return new String(DRAFT.edited((edit, names) -> new FenceDevices(names)
                .set(edit, device, Optional.ofNullable(node), key, "new")).bytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({", password, old", ", ipaddr, h", "n1, plug, 1"})
    void aSettingKeepsItsSpellingAndChangesInEachUse(String node, String key, String old) throws WrongInput {
        assertThat(set("pdu", node, key)).isEqualTo(FILE.replace("'" + old + "'", "'new'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        pud |    | ip   | did you mean "pdu"?
        pdu |    | plug | is set for each node
        pdu | n1 | ip   | is set for all nodes
        pdu | n2 | plug | has several values
        pdu | n3 | plug | does not use pdu
        pdu |    | name | rename it
        """)
    void aSettingThatWouldMissItsAimIsRefused(String device, String node, String key, String message) {
        assertThatThrownBy(() -> set(device, node, key)).isInstanceOf(WrongInput.class).hasMessageContaining(message);
    }

    @Test
    void secretsAreHidden() throws WrongInput {
        assertThat(FenceDevices.withoutSecrets(new FenceDevices(DRAFT.names()).all().getFirst(), Set.of("pin")))
                .isEqualTo(Map.of("ip", "h", "passwd", "(hidden)", "pin", "(hidden)"));
    }
}
