package org.quorate.qdisk.disk;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignDataTest {
    @ParameterizedTest
    @CsvSource({"0, SBD_SBD_, sbd", "0, XFSB, XFS", "512, LABELONE, LVM", "4086, SWAPSPACE2, swap"})
    void namesWhatADeviceHolds(int offset, String signature, String word) {
        var block = ByteBuffer.allocate(4096).put(offset, signature.getBytes(US_ASCII));

        assertThat(ForeignData.describe(block)).get().asString().contains(word);
    }
}
