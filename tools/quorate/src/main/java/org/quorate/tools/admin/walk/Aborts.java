package org.quorate.tools.admin.walk;

import java.util.Optional;
import org.quorate.walk.Journal;

/** Lets an abort cut short the step that is being taken, whatever that waits for. Any thread may call it. */
final class Aborts {
    private final Journal journal;
    /** The thread that takes a step which an abort may cut short. */
    private Optional<Thread> exposed = Optional.empty();
    private boolean shielded;
    /** Whether that thread was interrupted. */
    private boolean hit;

    /** The end of a part of a step that must not be cut short. */
    interface Shield extends AutoCloseable {
        @Override
        void close();
    }

    Aborts(Journal journal) {
        this.journal = journal;
    }

    /** Aborts the walk. It is called again and again, because a step may swallow an interrupt. */
    synchronized void abort() {
        if (!journal.cleansUp() && journal.overMs() == 0) {
            journal.abort();
        }
        if (exposed.isPresent() && !shielded) {
            hit = true;
            exposed.get().interrupt();
        }
    }

    /** The caller begins a step that is no part of a clean-up. */
    synchronized void expose() {
        exposed = Optional.of(Thread.currentThread());
    }

    /** The caller has ended its step. Returns whether an abort has interrupted that. */
    synchronized boolean cover() {
        boolean was = hit;
        hit = false;
        exposed = Optional.empty();
        Thread.interrupted();
        return was;
    }

    /** Puts an abort off until the result is closed. */
    synchronized Shield shield() throws InterruptedException {
        if (journal.isAborted()) {
            throw new InterruptedException();
        }
        shielded = true;
        return () -> {
            synchronized (this) {
                shielded = false;
            }
        };
    }
}
