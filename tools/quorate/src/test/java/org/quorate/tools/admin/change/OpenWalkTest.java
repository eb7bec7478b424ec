package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenWalkTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # command     | changes | interrupts | crosses
        node resume   | true    | false      | true
        node resume   | false   | false      | false
        node drain    | false   | false      | true
        config apply  | true    | false      | true
        config apply  | false   | false      | false
        stop          | true    | false      | true
        start         | true    | false      | false
        service clear | true    | false      | false
        service start | true    | true       | true
        """)
    void everyChangeButAMildRepairCrossesAWalk(String command, boolean changes, boolean interrupts, boolean crosses) {
        var effect = new Effect(List.of(), List.of(new Effect.Service("service:db", interrupts, false, List.of())),
                List.of());

        assertThat(OpenWalk.crosses(new PlannedChange(effect, changes, true, _ -> { }), "quorate " + command))
                .isEqualTo(crosses);
    }
}
