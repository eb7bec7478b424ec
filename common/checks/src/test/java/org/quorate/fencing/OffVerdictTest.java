package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.ClusterConfig;
import org.quorate.fencing.OffVerdict.Presence;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;

/** A node has a storage method and a power method, and each says "on" or "off". */
class OffVerdictTest {
    @ParameterizedTest(name = "{0}, storage {1}, power {2}, unfenced by {3}")
    @CsvSource(delimiter = '|', textBlock = """
            # node  | storage | power | the device of <unfence>          | of storage    | of power
            JOINED  | ON      | ON    | name="san" port="7"              | NONE          | NONE
            JOINED  | OFF     | ON    | name="san" port="7"              | NOT_UNFENCED  | NONE
            JOINED  | OFF     | ON    | name="san" aptpl="1" action="on" | NOT_UNFENCED  | NONE
            JOINED  | OFF     | OFF   | name="san" port="7" action="on"  | NOT_UNFENCED  | WRONG_PLUG
            JOINED  | ON      | OFF   | name="san" port="7"              | NONE          | OUTVOTED
            JOINED  | OFF     | OFF   | name="san" port="8"              | WRONG_PLUG    | WRONG_PLUG
            JOINED  | OFF     | OFF   | name="san" key="1"               | WRONG_PLUG    | WRONG_PLUG
            JOINING | OFF     | ON    | name="san" port="7"              | UNFENCING_DUE | NONE
            JOINING | OFF     | OFF   | name="san" port="7"              | UNFENCING_DUE | WRONG_PLUG
            ABSENT  | OFF     | OFF   | name="san" port="7"              | NONE          | NONE
            """)
    void judgesEachDevice(Presence presence, State storage, State power, String unfence, OffVerdict ofStorage,
            OffVerdict ofPower) {
        var node = ReservationKey.complete(ClusterConfig.read("""
                <cluster name="test" config_version="1"><clusternodes><clusternode name="n1" nodeid="1">
                  <fence>
                    <method name="1"><device name="san" port="7" action="off"/></method>
                    <method name="2"><device name="pdu" port="7"/></method>
                  </fence>
                  <unfence><device %s/></unfence>
                </clusternode></clusternodes><fencedevices>
                  <fencedevice name="san" agent="fence_scsi"/><fencedevice name="pdu" agent="fence_apc"/>
                </fencedevices></cluster>
                """.formatted(unfence).getBytes(StandardCharsets.UTF_8)).config().orElseThrow()).getFirst();
        var plugs = TestReport.plugsOf(node);
        var answers = List.of(new Answer(plugs.getFirst(), storage, Duration.ZERO, ""),
                new Answer(plugs.getLast(), power, Duration.ZERO, ""));

        assertThat(answers).map(answer -> OffVerdict.of(answer, answers, node, presence))
                .containsExactly(ofStorage, ofPower);
    }
}
