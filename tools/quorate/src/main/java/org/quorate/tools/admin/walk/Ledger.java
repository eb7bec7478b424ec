package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkStore;

/** A journal with the place where it is stored. Nothing is changed before its step's beginning has been stored. */
final class Ledger {
    private final Journal journal;
    private final WalkStore store;
    private final LongSupplier clock;
    private final Aborts aborts;
    /** What was stored last: the length of the journal, the progress, and the node of the step. Guarded by this. */
    private int length;
    private String progress = "it begins";
    private String node = "";

    /** The cluster has not confirmed a write. The step stays open, whatever has become of it. */
    static final class Unstored extends IOException {
        private static final long serialVersionUID = 1;

        Unstored(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** {@code clock} is the wall clock. */
    Ledger(Journal journal, WalkStore store, LongSupplier clock) {
        this.journal = journal;
        this.store = store;
        this.clock = clock;
        aborts = new Aborts(journal);
        length = journal.text().length();
    }

    Journal journal() {
        return journal;
    }

    Aborts aborts() {
        return aborts;
    }

    long now() {
        return clock.getAsLong();
    }

    /** Stores that a step is about to change something, unless it has begun before. */
    void begin(int index) throws Unstored, InterruptedException {
        requireWanted(index);
        if (journal.beginning(index).isEmpty()) {
            begin(index, "");
        }
    }

    /** Stores a beginning with what the step needs to know after an interruption. */
    void begin(int index, String mark) throws Unstored, InterruptedException {
        requireWanted(index);
        journal.begin(index, mark, now());
        save("it is at ", index, "");
    }

    private void requireWanted(int index) throws InterruptedException {
        if (journal.isAborted() && !journal.step(index).restores()) {
            throw new InterruptedException();
        }
    }

    /** Stores the journal, with a progress that has these words around those of a step. */
    synchronized void save(String before, int index, String after) throws Unstored {
        progress = before + journal.inWords(index) + after;
        node = journal.step(index).node();
        write();
    }

    /** Stores the journal, with a progress that is about no step. */
    synchronized void save(String words) throws Unstored {
        progress = words;
        node = "";
        write();
    }

    /** Stores what other threads have added to the journal, unless the walk is over. */
    synchronized void flush() throws Unstored {
        if (journal.text().length() != length && journal.overMs() == 0) {
            write();
        }
    }

    private void write() throws Unstored {
        try {
            int before = journal.text().length();
            store.write(journal, progress, node);
            length = before;
        } catch (IOException unconfirmed) {
            throw new Unstored(unconfirmed);
        }
    }
}
