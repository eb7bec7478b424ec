package org.quorate.tools.admin.change;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceResult;

class ProbingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # probes  | is told | needs force
        SUCCESS   | false   | false
        WARNING   | true    | false
        TRY_AGAIN | true    | true
        """)
    void probesThatWereNotMadeAreNeverPassedOver(ServiceResult result, boolean told, boolean needsForce) {
        var effect = Probing.effectOf(new RgReply.Ended(result, 0, "the cause"));

        assertThat(effect.lines().stream().anyMatch(line -> line.endsWith("the cause"))).isEqualTo(told);
        assertThat(effect.objections()).hasSize(needsForce ? 1 : 0);
    }
}
