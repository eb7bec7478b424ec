package org.quorate.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadTest {
    private final Payload payload = new Payload();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # byte order | machine | deb   | rpm
          01         | 3e00    | amd64 | x86_64
          01         | b700    | arm64 | aarch64
          02         | 0016    | s390x | s390x
        """)
    void architectureIsThatOfTheNativeCode(String byteOrder, String machine, String deb, String rpm) {
        payload.addText("/usr/sbin/script", "#!/bin/sh\necho a script runs anywhere\n");
        addProgram("/usr/sbin/program", byteOrder, machine);

        assertThat(payload.architecture().deb()).isEqualTo(deb);
        assertThat(payload.architecture().rpm()).isEqualTo(rpm);
    }

    @Test
    void packageWithoutNativeCodeRunsAnywhere() {
        payload.addText("/etc/empty", "");

        assertThat(payload.architecture()).isEqualTo(Architecture.ANY);
    }

    @Test
    void refusesCodeThatACrossBuildHasLeftBehind() {
        addProgram("/usr/sbin/crossed", "01", "b700");
        addProgram("/usr/sbin/forgotten", "01", "3e00");

        assertThatThrownBy(payload::architecture).hasMessageContaining("AMD64=/usr/sbin/forgotten");
    }

    private void addProgram(String path, String byteOrder, String machine) {
        byte[] header = HexFormat.of().parseHex("7f454c4602" + byteOrder + "00".repeat(12) + machine);
        payload.entries().put(path, new Payload.File(header, true));
    }
}
