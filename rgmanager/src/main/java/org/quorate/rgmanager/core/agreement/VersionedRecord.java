package org.quorate.rgmanager.core.agreement;

import java.util.Comparator;
import org.quorate.protocol.rgmanager.ServiceRecord;

/**
 * A record with the number of times it was written.
 *
 * @param record  what is written
 * @param version at least 1; 0 is a record that nobody has written
 * @param start   which start of the owner's node this is about; 0 without an owner. What a node ran before it was
 *                started anew it runs no more.
 * @param note    what its recovery depends on
 */
public record VersionedRecord(ServiceRecord record, long version, long start, RecoveryNote note) {
    /** Later ones last. Members that never met may have written the same version: then all must prefer the same. */
    static final Comparator<VersionedRecord> BY_AGE = Comparator.comparingLong(VersionedRecord::version)
            .thenComparing(v -> v.record.state()).thenComparing(v -> v.record.owner())
            .thenComparing(v -> v.record.lastOwner()).thenComparing(v -> v.record.transition())
            .thenComparing(v -> v.record.restarts()).thenComparing(v -> v.record.flags())
            .thenComparing(VersionedRecord::start).thenComparing(VersionedRecord::note, RecoveryNote.BY_CONTENT);

    public VersionedRecord {
        note = note == null ? RecoveryNote.NONE : note;
    }

    /** A record of a service with which nothing has gone wrong. */
    public VersionedRecord(ServiceRecord record, long version, long start) {
        this(record, version, start, RecoveryNote.NONE);
    }
}
