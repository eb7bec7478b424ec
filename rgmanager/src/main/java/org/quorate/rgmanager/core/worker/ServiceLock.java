package org.quorate.rgmanager.core.worker;

import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;

/** The lock of one service, as far as this member has to do with it: who holds it may run the service. */
public final class ServiceLock {
    private final ServiceName service;
    private final CoreContext context;
    /** Whether request {@link #number} to dlmd is open; never together with {@link #held}. */
    private boolean asked;
    /** Whether this node holds the lock, by a grant or as an orphan of the previous manager. */
    private boolean held;
    /** The number of the latest request; only grows, and answers to earlier ones are ignored. */
    private long number;

    ServiceLock(ServiceName service, CoreContext context) {
        this.service = service;
        this.context = context;
    }

    public boolean isHeld() {
        return held;
    }

    /** Whether it is held or requested. */
    public boolean isWanted() {
        return held || asked;
    }

    /** Number of the asking that is answered now or will be. */
    long number() {
        return number;
    }

    /** Holds it since before this manager was started. */
    public void adopt() {
        held = true;
    }

    /** Asks for it, if that is not done yet. */
    void takeUnlessAsked() {
        if (!asked && !held) {
            asked = true;
            number++;
            context.put(new ServicesEffect.TakeLock(service, number));
        }
    }

    /** It was granted; false if it is not wanted any more: then it was given up before, and is being unlocked. */
    boolean granted(long asking) {
        if (!asked || asking != number) {
            return false;
        }
        assert !held : "the lock of " + service + " was granted twice";
        asked = false;
        held = true;
        return true;
    }

    /** It was refused; false if it was not wanted any more. */
    boolean refused(long asking) {
        boolean mine = asked && asking == number;
        asked = asked && !mine;
        return mine;
    }

    /** Gives it up, granted or not. */
    void drop(String why) {
        if (asked || held) {
            asked = false;
            held = false;
            context.put(new ServicesEffect.DropLock(service, why));
            context.parts().release(service);
        }
    }

    /** Stops waiting for it. */
    void dropUnlessHeld(String why) {
        if (!held) {
            drop(why);
        }
    }

    /**
     * Gives it up if nothing runs here. What failed to stop here may still run in parts: then it is kept until
     * somebody says that they are gone, by disabling the service.
     */
    void dropIfNotMine() {
        var record = context.record(service);
        if ((held || asked) && context.agreed() && record.holder() != context.self()) {
            drop("it is " + record.state().text() + (record.owner() == 0 ? ""
                    : " on " + context.nameOf(record.owner())));
        }
    }
}
