package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.quorate.event.EventText;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkStore;

/** A journal with the place where it is stored. Nothing is changed before its step's beginning has been stored. */
final class Ledger {
    /** A walk that has had no driver for so long takes no further step, since nobody expects one any more. */
    static final Duration LONGEST_VACANCY = Duration.ofHours(1);
    private static final Duration SIGN_OF_LIFE = Duration.ofMinutes(5);

    private final Journal journal;
    private final WalkStore store;
    private final LongSupplier clock;
    private final Aborts aborts;
    /** What was stored last: the length of the journal, the progress, and the node of the step. Guarded by this. */
    private int length;
    private String progress = "it begins";
    private String node = "";
    /** False once the walk only cleans up, because the cluster stores nothing. Guarded by this. */
    private boolean stores = true;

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

    /** Notes that the walk has a driver, and gives it up if it has had none for too long. */
    synchronized void noteDriver() {
        long vacantMs = Math.abs(now() - journal.drivenMs());
        if (journal.cleansUp() || journal.overMs() != 0) {
            return;
        } else if (vacantMs > LONGEST_VACANCY.toMillis()) {
            journal.giveUp("no member has driven it for " + EventText.time(vacantMs) + ", so it has only cleaned up");
        } else if (vacantMs > SIGN_OF_LIFE.toMillis()) {
            journal.drive(now());
        }
    }

    /**
     * Leaves only the clean-up, and stores none of it. That is safe to repeat, whereas an absent node may know of later
     * steps than this journal.
     */
    synchronized void giveUpStoring() {
        stores = false;
        if (!journal.cleansUp() && journal.overMs() == 0) {
            journal.giveUp("the cluster has restarted without a node that may know how far it had come, so it has only"
                    + " cleaned up");
        }
    }

    synchronized boolean stores() {
        return stores;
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

    /** Stores the journal, with the progress that another driver has stored. */
    synchronized void save(WalkNote last) throws Unstored {
        progress = last.progress();
        node = last.node();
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
            if (stores) {
                store.write(journal, progress, node);
            }
            length = before;
        } catch (IOException unconfirmed) {
            throw new Unstored(unconfirmed);
        }
    }
}
