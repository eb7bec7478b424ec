package org.quorate.api.dlm;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/** Decides which released locks a {@link LockSession} keeps granted for their next use. Not thread-safe. */
final class LockCache {
    /** How long a name is not cached after somebody else wanted it, so that all take turns in dlmd's queue. */
    private static final Duration CONTENDED = Duration.ofSeconds(1);
    /** How long after its first release a notification may still be on its way to a lock. */
    private static final Duration PROBATION = Duration.ofMillis(50);

    private final int capacity;
    private final Clock clock;
    private final Consumer<Entry> unlock;

    /** All locks that dlmd knows of: requested, in use or idle. */
    private final Map<Integer, Entry> entries = new HashMap<>();
    /** Granted locks that are not in use, least recently used first; at most {@link #capacity}. */
    private final SequencedMap<String, Entry> idle = new LinkedHashMap<>();
    /** Names that are not cached, and until when; at most {@link #capacity}. */
    private final SequencedMap<String, Moment> contended = new LinkedHashMap<>();
    private int lastNumber;

    /** One lock in dlmd, used by one thread at a time. */
    static final class Entry {
        final int number;
        final String name;
        final LockMode mode;
        boolean keep;
        /** The end of its probation; null before its first release. */
        private Moment trustedFrom;
        /** Whether that moment has passed; saves reading the clock. */
        private boolean trusted;

        private Entry(int number, String name, LockMode mode) {
            this.number = number;
            this.name = name;
            this.mode = mode;
        }
    }

    LockCache(int capacity, Clock clock, Consumer<Entry> unlock) {
        this.capacity = capacity;
        this.clock = clock;
        this.unlock = unlock;
    }

    /** Whether the idle lock of this name is so new that others may be waiting for it unnoticed. */
    boolean isOnProbation(String name) {
        var entry = idle.get(name);
        if (entry == null || entry.trusted) {
            return false;
        }
        entry.trusted = entry.trustedFrom.isBefore(clock.now());
        return !entry.trusted;
    }

    /** Takes an idle lock of this name and mode into use; null if there is none. */
    Entry take(String name, LockMode mode) {
        var entry = idle.remove(name);
        if (entry != null && entry.mode != mode) {
            drop(entry);
            return null;
        }
        return entry;
    }

    /** Registers a lock that is about to be requested. */
    Entry create(String name, LockMode mode) {
        do {
            lastNumber++;
        } while (entries.containsKey(lastNumber));
        var entry = new Entry(lastNumber, name, mode);
        var until = contended.get(name);
        entry.keep = capacity > 0 && (until == null || until.isBefore(clock.now()));
        entries.put(entry.number, entry);
        return entry;
    }

    /** Ends the use of a granted lock. */
    void release(Entry entry) {
        if (entry.keep && entry.trustedFrom == null) {
            entry.trustedFrom = clock.now().plus(PROBATION);
        }
        if (!entry.keep || idle.putIfAbsent(entry.name, entry) != null) {
            drop(entry);
        } else if (idle.size() > capacity) {
            drop(idle.pollFirstEntry().getValue());
        }
    }

    /** Unlocks a lock that is not idle. */
    void drop(Entry entry) {
        entries.remove(entry.number);
        unlock.accept(entry);
    }

    void on(DlmEvent event) {
        switch (event) {
            case DlmEvent.Blocking(var number, _) -> Optional.ofNullable(entries.get(number)).ifPresent(this::wanted);
            case DlmEvent.QuorumLost() -> List.copyOf(entries.values()).forEach(this::evict);
        }
    }

    private void wanted(Entry entry) {
        contended.putLast(entry.name, clock.now().plus(CONTENDED));
        if (contended.size() > capacity) {
            contended.pollFirstEntry();
        }
        evict(entry);
    }

    private void evict(Entry entry) {
        entry.keep = false;
        if (idle.remove(entry.name, entry)) {
            drop(entry);
        }
    }
}
