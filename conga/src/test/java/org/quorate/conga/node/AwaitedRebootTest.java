package org.quorate.conga.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwaitedRebootTest {
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # exit | rebooted | minutes | state     | because
        0      | false    | 1       | running   | the shutdown has only begun
        143    | false    | 1       | running   | the shutdown has killed the process
        0      | false    | 16      | failed    | the shutdown never came
        1      | false    | 0       | failed    | reboot has refused
        1      | true     | 60      | failed    | a later boot does not undo the refusal
        ''     | true     | 60      | succeeded | the machine is back
        """)
    void endsOnlyWithARefusalOrANewBoot(String exit, boolean rebooted, long minutes, String state, String because) {
        var task = new Task("a", Operation.of(AwaitedReboot.ACTION), "ann", 0, "running", "", List.of(), "", List.of());

        assertThat(AwaitedReboot.judge(task, exit.lines().toList(), "", rebooted, minutes * 60_000).state())
                .as(because).isEqualTo(state);
    }
}
