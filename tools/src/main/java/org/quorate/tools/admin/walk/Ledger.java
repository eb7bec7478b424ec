package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkStore;

/**
 * A journal with the place where it is stored. Nothing is changed before its step's beginning has been stored.
 *
 * @param clock the wall clock
 */
record Ledger(Journal journal, WalkStore store, LongSupplier clock) {
    /** The cluster has not confirmed a write. The step stays open, whatever has become of it. */
    static final class Unstored extends IOException {
        private static final long serialVersionUID = 1;

        Unstored(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    long now() {
        return clock.getAsLong();
    }

    /** Stores that a step is about to change something, unless it has begun before. */
    void begin(int index) throws Unstored {
        if (journal.beginning(index).isEmpty()) {
            begin(index, "");
        }
    }

    /** Stores a beginning with what the step needs to know after an interruption. */
    void begin(int index, String mark) throws Unstored {
        journal.begin(index, mark, now());
        save("it is at ", index, "");
    }

    /** Stores the journal, with a progress that has these words around those of a step. */
    void save(String before, int index, String after) throws Unstored {
        write(before + journal.inWords(index) + after, journal.step(index).node());
    }

    /** Stores the journal, with a progress that is about no step. */
    void save(String progress) throws Unstored {
        write(progress, "");
    }

    private void write(String progress, String node) throws Unstored {
        try {
            store.write(journal, progress, node);
        } catch (IOException unconfirmed) {
            throw new Unstored(unconfirmed);
        }
    }
}
