package org.quorate.postgres.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.archive.WalFiles;

class ControlFileTest {
    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # start  | length | end      | because
          40     | 114    | 160      | a record is padded to 8 bytes
          8072   | 114    | 8192     | one that fills its page ends before the next header
          8184   | 114    | 8328     | the next page begins with a header of 24 bytes
          1048568 | 114   | 1048728  | the next segment begins with one of 40 bytes
        """)
    void aRecordEndsBehindTheHeadersThatItCrosses(long start, int length, long end, String because) {
        assertThat(ControlFile.after(start, length, 8192, 1 << 20)).as(because).isEqualTo(end);
    }

    @Test
    void theNameOfASegmentGivesItsStart() {
        assertThat(WalFiles.segmentStart("0000000200000016000000B3", 16 << 20))
                .isEqualTo(ControlFile.position("16/B3000000"));
    }
}
