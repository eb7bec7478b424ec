package org.quorate.rgmanager.core.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.wire.Cbor;

/** Records without a note, as release 0.2.0 stored them in rgmanager.state. */
class RecoveryNoteTest {
    private static final ServiceRecord STOPPING =
            ServiceRecord.unwritten(ServiceName.parse("web")).ownedBy(2).in(ServiceState.STOPPING, 5);
    private static final VersionedRecord NOTED = new VersionedRecord(STOPPING, 4, 1,
            new RecoveryNote(Intent.STOP, true, new TreeMap<>(Map.of(2, 3)), 77));

    record OldRecord(ServiceRecord record, long version, long start) {}

    @Test
    void noteSurvivesAMergeWithACopyThatLacksIt() throws Exception {
        var stripped = Cbor.read(Cbor.write(Cbor.read(Cbor.write(NOTED), OldRecord.class)), VersionedRecord.class);
        assertThat(stripped).isEqualTo(new VersionedRecord(STOPPING, 4, 1));

        var records = new ReplicatedRecords(_ -> 1, _ -> { });
        List.of(stripped, Cbor.read(Cbor.write(NOTED), VersionedRecord.class), stripped).forEach(records::merge);

        assertThat(records.all()).containsExactly(NOTED);
    }
}
