package org.quorate.tools.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;

class BusyServicesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state  | seconds | note
        STARTING | 200     | Note: service:db has been starting for 200 s
        STOPPING | 10      | Note: service:db has been stopping for 10 s
        STARTING | 9       | ''
        STARTED  | 200     | ''
        """)
    void namesServicesWhoseStartOrStopIsSlow(ServiceState state, int seconds, String note) {
        var db = new ServiceRecord(ServiceName.parse("db"), 1, 0, state, 0, 1000, false, false);

        var notes = BusyServices.notes(List.of(db), Instant.ofEpochSecond(1000 + seconds));

        assertThat(String.join("", notes).split("\\.")[0]).isEqualTo(note);
    }
}
