package org.quorate.tools.admin.fence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.fencing.OffVerdict;
import org.quorate.fencing.StatusCheck;

class DeviceStatusTest {
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # agents and answers           | passed | because
        kdump:UNASKED ipmilan:ON       | true   | a device that only listens has nothing to test
        kdump:UNASKED ipmilan:UNKNOWN  | false  | the board fails
        kdump:UNKNOWN ipmilan:ON       | false  | the agent is missing
        kdump:UNASKED                  | false  | nothing was tested
        glue:UNASKED ipmilan:ON        | false  | a device that switches was not tested
        """)
    void theTestPassesIfAllThatSwitchHaveAnswered(String answers, boolean passed, String because) {
        var results = Stream.of(answers.split(" ")).map(word -> word.split(":")).map(parts -> new DeviceStatus("a",
                new StatusCheck.Answer(new FenceDevice(parts[0], "fence_" + parts[0], List.of(), List.of()),
                        StatusCheck.State.valueOf(parts[1]), Duration.ZERO, ""), OffVerdict.NONE)).toList();

        assertThat(DeviceStatus.allPassed(results)).as(because).isEqualTo(passed);
    }
}
