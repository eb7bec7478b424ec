package org.quorate.rgmanager.core.agreement;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;

/** The records of all services. Equal on all members that have heard the same. */
public final class ReplicatedRecords {
    private final IntToLongFunction startOf;
    private final Consumer<ServiceName> changed;
    /** The record of each service ever written; a write counts only if it has the next version. */
    private final Map<ServiceName, VersionedRecord> records = new LinkedHashMap<>();
    /** Whether starts are locked in the whole cluster; changes together with {@link #lockings}. */
    private boolean locked;
    /** How often starts were locked or unlocked; in a new epoch the report with the highest count wins. */
    private long lockings;

    /**
     * Nothing is written yet.
     *
     * @param startOf which start of a node is a member in the present epoch, 0 for none; the same for all members
     * @param changed is told of each service whose record is replaced or forgotten
     */
    public ReplicatedRecords(IntToLongFunction startOf, Consumer<ServiceName> changed) {
        this.changed = changed;
        this.startOf = startOf;
    }

    /** What is written of a service. */
    public ServiceRecord record(ServiceName service) {
        var written = records.get(service);
        return written == null ? ServiceRecord.unwritten(service) : written.record();
    }

    /** How often that was written. */
    public long version(ServiceName service) {
        var written = records.get(service);
        return written == null ? 0 : written.version();
    }

    /** All that was written, by name. */
    public List<VersionedRecord> all() {
        return where(_ -> true);
    }

    /** What was written of a service, if anything. */
    public Optional<VersionedRecord> find(ServiceName service) {
        return Optional.ofNullable(records.get(service));
    }

    /** All that was written and meets a condition, by name. */
    public List<VersionedRecord> where(Predicate<VersionedRecord> condition) {
        return records.values().stream().filter(condition).sorted(Comparator.comparing(one -> one.record().name()))
                .toList();
    }

    /** What the recovery of a service depends on. */
    public RecoveryNote note(ServiceName service) {
        var written = records.get(service);
        return written == null ? RecoveryNote.NONE : written.note();
    }

    /** Writes, unless somebody else did since the writer last looked. */
    public boolean write(GroupMessage.Write write) {
        var record = write.record();
        if (write.version() != version(record.name()) + 1) {
            return false;
        }
        records.put(record.name(), new VersionedRecord(record, write.version(), startOfOwner(record),
                note(record.name()).after(record(record.name()), write)));
        changed.accept(record.name());
        return true;
    }

    /** Writes what all members conclude alike at the same point. */
    public void conclude(ServiceName service, UnaryOperator<ServiceRecord> change) {
        var next = change.apply(record(service));
        var note = record(service).is(DISABLED) ? note(service).meantToRun() : note(service);
        records.put(service, new VersionedRecord(next, version(service) + 1, startOfOwner(next), note.in(next)));
        changed.accept(service);
    }

    /** Ends a service's stop that lasts until a change. All members do so alike, so the version stays. */
    public void resume(ServiceName service) {
        var written = records.get(service);
        if (written != null && written.record().is(STOPPED, STARTED, RECOVERING)
                && (written.note().intent() == Intent.STOP || written.note().startDue())) {
            records.put(service, new VersionedRecord(written.record(), written.version(), written.start(),
                    written.note().meantToRun()));
            changed.accept(service);
        }
    }

    /** Ends, for all services, each stop that lasts until a change. */
    public void resumeAll() {
        List.copyOf(records.keySet()).forEach(this::resume);
    }

    /** Forgets a service's failed starts. All members do so alike, so the version stays. */
    public void forgetFailedStarts(ServiceName service) {
        records.computeIfPresent(service, (_, written) -> new VersionedRecord(written.record(), written.version(),
                written.start(), written.note().withoutFailedStarts()));
        changed.accept(service);
    }

    /** The start of the owner's node, as of before when that is no member at present. */
    private long startOfOwner(ServiceRecord record) {
        long now = record.owner() == 0 ? 0 : startOf.applyAsLong(record.owner());
        var before = records.get(record.name());
        return now == 0 && before != null && before.record().owner() == record.owner() ? before.start() : now;
    }

    /** Whether what is written is of an earlier start of its owner's node: it is over. */
    boolean isOver(VersionedRecord written) {
        long now = written.record().owner() == 0 ? 0 : startOf.applyAsLong(written.record().owner());
        return now != 0 && written.start() != 0 && now != written.start();
    }

    /** Learns what somebody else has seen. */
    public void merge(VersionedRecord seen) {
        records.merge(seen.record().name(), seen, (a, b) -> VersionedRecord.BY_AGE.compare(a, b) < 0 ? b : a);
        changed.accept(seen.record().name());
    }

    /** Whether starts are locked. */
    public boolean locked() {
        return locked;
    }

    /** How often that was changed. */
    public long lockings() {
        return lockings;
    }

    /** Locks or unlocks starts. */
    public void lock(boolean now) {
        locked = now;
        lockings++;
    }

    /** Begins again with what these managers report. Equal tables of records need to be given only once. */
    void learn(Collection<List<VersionedRecord>> tables, Collection<GroupMessage.Report> reports) {
        forget();
        tables.forEach(table -> table.forEach(this::merge));
        for (var report : reports) {
            if (report.lockings() > lockings) {
                locked = report.locked();
                lockings = report.lockings();
            }
        }
    }

    /** Forgets everything: without quorum nothing is known. */
    public void forget() {
        records.keySet().forEach(changed);
        records.clear();
        locked = false;
        lockings = 0;
    }
}
