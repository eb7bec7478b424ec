package org.quorate.rgmanager.core.agreement;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPING;

import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceRecord;

/**
 * The part of a service's past that its recovery depends on. Every member derives it from the same writes, and reports
 * it with the record, so it outlives any single node.
 *
 * @param intent       whether it is meant to run, or why not; never FENCE
 * @param startDue     whether a failure has kept it from running, so that it is to be started whenever it is stopped
 * @param failedStarts by node id, how often it failed to start there since it last ran
 * @param fencedAt     when it last had a node fenced, in seconds since 1970; 0 for never
 */
public record RecoveryNote(Intent intent, boolean startDue, SortedMap<Integer, Integer> failedStarts, long fencedAt) {
    /** Nothing has gone wrong, or the record is from a release without notes. */
    public static final RecoveryNote NONE = new RecoveryNote(Intent.RUN, false, null, 0);

    /** Notes that say more come last. */
    static final Comparator<RecoveryNote> BY_CONTENT = Comparator.comparingLong(RecoveryNote::fencedAt)
            .thenComparing(RecoveryNote::intent).thenComparing(RecoveryNote::startDue)
            .thenComparing(RecoveryNote::rounds);

    public RecoveryNote {
        intent = Objects.requireNonNullElse(intent, Intent.UNKNOWN);
        failedStarts = failedStarts == null || failedStarts.isEmpty() ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(failedStarts));
    }

    /** How many times in a row the members were tried in vain. */
    public int rounds() {
        return failedStarts.values().stream().max(Integer::compare).orElse(0);
    }

    /** The note after a write that replaces {@code before}. */
    RecoveryNote after(ServiceRecord before, GroupMessage.Write write) {
        var record = write.record();
        if (write.failedStart()) {
            var failed = new TreeMap<>(failedStarts);
            failed.merge(record.owner(), 1, Integer::sum);
            return new RecoveryNote(Intent.RUN, true, failed, fencedAt);
        }
        if (before.is(FAILED) && record.is(STOPPED)) {
            return new RecoveryNote(intent, intent == Intent.RUN, null, fencedAt);
        }
        if (write.forChange() && record.is(STOPPED, DISABLED)) {
            // Its owner frees it when the next configuration is in use there. Others may still have the old one.
            boolean held = record.is(STOPPED) && (before.is(STOPPING) || write.intent() == Intent.STOP);
            return new RecoveryNote(held ? Intent.STOP : Intent.RUN, false, null, fencedAt);
        }
        return switch (write.intent()) {
            case STOP, DISABLE -> new RecoveryNote(write.intent(), false, null, fencedAt);
            case FENCE -> new RecoveryNote(intent, startDue, failedStarts, record.transition());
            case UNKNOWN -> record.is(STOPPING) ? new RecoveryNote(Intent.UNKNOWN, startDue, failedStarts, fencedAt)
                    : in(record);
            case RUN -> before.is(STARTED, DISABLED) && !record.is(STARTED, DISABLED) ? meantToRun().in(record)
                    : in(record);
        };
    }

    /** The note once something has changed in the cluster: a stop ends, and so does the pause after failed starts. */
    RecoveryNote meantToRun() {
        return new RecoveryNote(Intent.RUN, false, failedStarts, fencedAt);
    }

    RecoveryNote withoutFailedStarts() {
        return new RecoveryNote(intent, startDue, null, fencedAt);
    }

    /** The note once the service has this record, for whatever purpose. */
    RecoveryNote in(ServiceRecord record) {
        if (record.is(STARTED, DISABLED)) {
            return new RecoveryNote(record.is(STARTED) ? Intent.RUN : Intent.DISABLE, false, null, fencedAt);
        }
        return record.is(STARTING) ? new RecoveryNote(Intent.RUN, startDue, failedStarts, fencedAt) : this;
    }
}
