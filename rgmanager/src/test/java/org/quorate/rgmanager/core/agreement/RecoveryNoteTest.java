package org.quorate.rgmanager.core.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.api.rgmanager.Decision;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.wire.Cbor;

/** Notes and intents between this rgmanager and one of 0.2.0, in messages and in rgmanager.state. */
class RecoveryNoteTest {
    private static final ServiceRecord STOPPING =
            ServiceRecord.unwritten(ServiceName.parse("web")).ownedBy(2).in(ServiceState.STOPPING, 5);
    private static final VersionedRecord NOTED = new VersionedRecord(STOPPING, 4, 1,
            new RecoveryNote(Intent.STOP, true, new TreeMap<>(Map.of(2, 3)), 77));

    record OldRecord(ServiceRecord record, long version, long start) {}

    record OldWrite(ServiceRecord record, long version, boolean event, boolean forChange, List<Decision> decided) {}

    @Test
    void noteSurvivesAnOlderMembersReport() throws Exception {
        var stripped = Cbor.read(Cbor.write(Cbor.read(Cbor.write(NOTED), OldRecord.class)), VersionedRecord.class);
        assertThat(stripped).isEqualTo(new VersionedRecord(STOPPING, 4, 1));

        var records = new ReplicatedRecords(_ -> 1, _ -> { });
        List.of(stripped, Cbor.read(Cbor.write(NOTED), VersionedRecord.class), stripped).forEach(records::merge);

        assertThat(records.all()).containsExactly(NOTED);
    }

    @Test
    void olderMembersStopHasAnUnknownIntent() throws Exception {
        var sent = new GroupMessage.Write(STOPPING, 1, false, false, List.of(), Intent.FENCE);
        var old = Cbor.read(Cbor.write(sent), OldWrite.class);
        var records = new ReplicatedRecords(_ -> 1, _ -> { });

        records.write(Cbor.read(Cbor.write(old), GroupMessage.Write.class));

        assertThat(records.note(STOPPING.name()).intent()).isEqualTo(Intent.UNKNOWN);
    }
}
