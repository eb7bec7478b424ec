package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.xml.Setting;

class UndeclaredStorageTest {
    @ParameterizedTest(name = "{6}")
    @CsvSource(delimiter = '|', textBlock = """
        # agent      | offers        | default | configured | unfenced | found | because
          fence_san  | on off        | off     | off        | false    | true  | it describes itself as storage
          fence_san  | on off        | off     | off        | true     | false | its unfencing declares that
          fence_san  | on off        | off     | disable    | false    | false | so does the old action
          fence_scsi | on off        | off     | off        | false    | false | and a known name
          fence_pdu  | on off reboot | off     | off        | false    | false | storage cannot reboot
          fence_pdu  | on off        | ''      | off        | false    | false | its default is a reboot
          fence_pdu  | on off        | off     | off on     | false    | false | a cycle is one of the power
          fence_apc  | on off        | off     | off        | false    | false | it is known to switch power
        """)
    void isFoundByItsMetadata(String agent, String offers, String preset, String configured, boolean unfenced,
            boolean found, String because) {
        var metadata = new AgentMetadata(Map.of("action", preset), List.of(), Set.of(offers.split(" ")),
                Optional.empty());
        var method = Stream.of(configured.split(" "))
                .map(action -> new FenceDevice("dev", agent, List.of(new Setting("action", action)), List.of()))
                .toList();

        assertThat(UndeclaredStorage.in(method, unfenced ? method : List.of(), _ -> metadata).isPresent()).as(because)
                .isEqualTo(found);
    }
}
