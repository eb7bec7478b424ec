package org.quorate.postgres.simulation;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.postgres.core.fact.Upkeep;

/** The slots of a data directory, and the WAL that they and the last checkpoint keep. */
final class ModelRoom {
    static final long SEGMENT_BYTES = 1 << 20;
    /** The WAL after which a server makes a checkpoint by itself. */
    private static final long CHECKPOINT_BYTES = 48 << 20;
    private static final long LOST = -1;

    /** The oldest WAL that each slot keeps, or {@link #LOST}. */
    final SortedMap<String, Long> slots = new TreeMap<>();
    /** The file {@code quorate.slots}. */
    List<String> remembered = List.of();
    /** {@code max_slot_wal_keep_size}. A third of it is {@code wal_keep_size}. */
    long bound;
    long redo;
    /** The position before which it has no WAL. */
    long oldest;

    ModelRoom copy() {
        var copy = new ModelRoom();
        copy.slots.putAll(slots);
        copy.remembered = remembered;
        copy.redo = redo;
        copy.oldest = oldest;
        return copy;
    }

    long usedBytes(Wal wal) {
        return Math.max(0, wal.end() - oldest);
    }

    boolean needsCheckpoint(long end) {
        return end - redo > CHECKPOINT_BYTES;
    }

    /** Only a checkpoint invalidates slots and removes WAL. */
    void checkpoint(Wal wal, long position) {
        redo = Math.max(redo, position);
        slots.replaceAll((_, restart) -> restart < Math.min(redo, wal.end() - bound) ? LOST : restart);
        oldest = Math.max(oldest, slots.values().stream().filter(restart -> restart != LOST)
                .reduce(Math.min(redo, wal.end() - bound / 3), Math::min));
        wal.oldest = Math.max(wal.oldest, oldest);
    }

    void create(String name) {
        slots.putIfAbsent(name, Math.max(1, redo));
    }

    void advance(String name, long position) {
        slots.computeIfPresent(name, (_, restart) -> restart == LOST ? LOST : Math.max(restart, position));
    }

    List<Upkeep.Slot> slots(Predicate<String> active) {
        return slots.keySet().stream().map(name -> new Upkeep.Slot(name, Upkeep.Kind.PHYSICAL, active.test(name),
                Math.max(0, slots.get(name)), slots.get(name) == LOST)).toList();
    }

    Upkeep.Retention retention(Wal wal) {
        return new Upkeep.Retention(usedBytes(wal), SEGMENT_BYTES, bound, true);
    }

    /** That of a backup, which has no slots and no older WAL. */
    static ModelRoom at(Optional<Wal> wal) {
        var room = new ModelRoom();
        room.redo = wal.map(Wal::end).orElse(0L);
        room.oldest = room.redo;
        return room;
    }
}
