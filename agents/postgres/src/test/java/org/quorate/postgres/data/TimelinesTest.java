package org.quorate.postgres.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary is on timeline 3. It has left timeline 1 at 0x100, and timeline 2 at 0x200. */
class TimelinesTest {
    private static final Timelines PRIMARY = Timelines.parse(3, "1\t0/100\twhy\n\n2\t0/200\twhy\n");

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # timeline | left 1 at | fork | misleads | because
          1        |           | 100  | false    | it has never left the first
          2        | 100       | 200  | false    | it has followed the second
          2        | 80        | 80   | true     | its second is another, which began earlier
          2        | 180       | 100  | true     | its second is another, which began later
          4        | 180       | 100  | false    | the primary knows nothing of its timeline
          2        |           | 200  | false    | its history file is gone
        """)
    void historiesForkAtTheEndOfTheLastTimelineThatBeginsAlike(int timeline, String leftAt, String fork,
            boolean misleads, String because) {
        var own = Timelines.parse(timeline, leftAt == null ? "" : "1\t0/" + leftAt + "\twhy\n");

        assertThat(Long.toHexString(own.forkFrom(PRIMARY))).as(because).isEqualTo(fork);
        assertThat(own.sharesOnlyNumberWith(PRIMARY)).as(because).isEqualTo(misleads);
    }
}
