package org.quorate.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.cbor.CBORFactory;

class CborReaderTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    private static CborReader reader(String hex) {
        return new CborReader(HexFormat.of().parseHex(hex));
    }

    @Test
    void readsWhatJacksonWrites() throws IOException {
        var random = new Random(FIRST_SEED + 1);
        for (int round = 0; round < 500; round++) {
            long number = random.nextLong() >> random.nextInt(Long.SIZE);
            // Jackson splits long texts into chunks.
            var letters = random.ints(random.nextInt(1 << random.nextInt(15)), 0, 6)
                    .map(i -> new int[] {0, 'a', 0xe4, 0x20ac, 0xfffd, 0x1f600}[i]).toArray();
            var text = new String(letters, 0, letters.length);
            var binary = new byte[random.nextInt(1 << random.nextInt(18))];
            random.nextBytes(binary);
            var written = new ByteArrayOutputStream();
            try (var out = new CBORFactory().createGenerator(ObjectWriteContext.empty(), written)) {
                out.writeStartObject();
                out.writePropertyId(number);
                out.writeString(text);
                out.writeName(text);
                out.writeBinary(binary);
                out.writeEndObject();
                out.writeNumber(number);
            }

            var in = new CborReader(written.toByteArray());
            var entries = in.beginMap();
            assertThat(entries.next()).isTrue();
            assertThat(in.readKey()).isEqualTo(Long.toString(number));
            assertThat(in.readText()).isEqualTo(text);
            assertThat(entries.next()).isTrue();
            assertThat(in.readKey()).isEqualTo(text);
            assertThat(in.readBytes()).isEqualTo(binary);
            assertThat(entries.next()).isFalse();
            assertThat(in.readLong()).isEqualTo(number);
        }
    }

    @Test
    void readsExactlyTheRangeOfEachNumberType() throws IOException {
        assertThat(reader("1b7fffffffffffffff").readLong()).isEqualTo(Long.MAX_VALUE);
        assertThat(reader("3b7fffffffffffffff").readLong()).isEqualTo(Long.MIN_VALUE);
        assertThat(reader("3a7fffffff").readInt()).isEqualTo(Integer.MIN_VALUE);
        assertThatThrownBy(reader("3b8000000000000000")::readLong).hasMessage("number out of range of long");
        assertThatThrownBy(reader("1a80000000")::readInt).hasMessage("2147483648 is out of range of int");
    }

    @ParameterizedTest
    @ValueSource(strings = {"00", "3bffffffffffffffff", "f4", "f6", "f7", "f8ff", "f93c00", "fb3ff0000000000000", "40",
        "5f4101420203ff", "7f6161ff", "80", "82018102", "9f9fffff", "a0", "a2010261618103", "bf616101ff", "c24101"})
    void skipsOneWholeValueAndRejectsAnyPartOfIt(String value) throws IOException {
        var in = reader(value + "07");
        in.skip();
        assertThat(in.readInt()).isEqualTo(7);

        for (int end = 0; end < value.length(); end += 2) {
            assertThatThrownBy(reader(value.substring(0, end))::skip).hasMessage("the message ends within a value");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ff                 | invalid value at byte 0
        1c                 | invalid value at byte 0
        bf01ff             | invalid value at byte 2
        7f4101ff           | invalid string chunk at byte 1
        7f7fffff           | invalid string chunk at byte 1
        5a7fffffff         | the message ends within a value
        9bffffffffffffffff | the message ends within a value
        """)
    void rejectsMalformedValues(String value, String why) {
        assertThatThrownBy(reader(value)::skip).hasMessage(why);
    }

    @Test
    void rejectsInvalidUtf8() {
        assertThatThrownBy(reader("62c328")::readText).hasMessage("invalid UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"81", "bf", "c1"})
    void limitsNesting(String head) {
        assertThatThrownBy(reader(head.repeat(100_000))::skip).hasMessage("values nested more than 100 deep");
    }
}
