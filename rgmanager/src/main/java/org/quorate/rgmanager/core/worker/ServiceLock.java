package org.quorate.rgmanager.core.worker;

import java.util.function.BooleanSupplier;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;

/**
 * The lock of one service, as far as this member has to do with it: who holds it may run the service. It is released
 * only when no resource of the service may run here, whatever the service's record says.
 */
public final class ServiceLock {
    private final ServiceName service;
    private final CoreContext context;
    /** Whether any resource of the service has a footprint that may run. */
    private final BooleanSupplier resourcesMayRun;
    /** Whether request {@link #number} to dlmd is open; never together with {@link #held}. */
    private boolean asked;
    /** Whether this node holds the lock, by a grant or as an orphan of the previous manager. */
    private boolean held;
    /** The number of the latest request; only grows, and answers to earlier ones are ignored. */
    private long number;
    /** How far a request ahead of a start has come; {@link #asked} is true unless this is NONE. */
    private Ahead ahead = Ahead.NONE;

    /** A grant that no start has taken up counts as still on its way, so nothing is done under it. */
    private enum Ahead { NONE, QUEUED, GRANTED }

    ServiceLock(ServiceName service, CoreContext context, BooleanSupplier resourcesMayRun) {
        this.resourcesMayRun = resourcesMayRun;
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

    /** Asks for it ahead of a start, and then for the locks of the parts. It is neither held nor requested. */
    void queueAhead() {
        takeUnlessAsked();
        ahead = Ahead.QUEUED;
        context.parts().queueAhead(service, () -> held || ahead == Ahead.GRANTED);
    }

    /** Whether it was requested ahead of a start that has not come. */
    boolean isAhead() {
        return ahead != Ahead.NONE;
    }

    /** Asks for it, if that is not done yet. A request that was made ahead becomes an ordinary one. */
    void takeUnlessAsked() {
        if (ahead == Ahead.GRANTED) {
            asked = false;
            held = true;
        }
        ahead = Ahead.NONE;
        if (!asked && !held) {
            asked = true;
            number++;
            context.put(new ServicesEffect.TakeLock(service, number));
        }
    }

    /** It was granted; false if no start has come for it yet, or if it was given up and is being unlocked. */
    boolean granted(long asking) {
        if (!asked || asking != number) {
            return false;
        }
        assert !held : "the lock of " + service + " was granted twice";
        if (isAhead()) {
            ahead = Ahead.GRANTED;
            return false;
        }
        asked = false;
        held = true;
        return true;
    }

    /** It was refused; false if it was not wanted any more. */
    boolean refused(long asking) {
        boolean mine = asked && asking == number;
        if (mine) {
            asked = false;
            ahead = Ahead.NONE;
        }
        return mine;
    }

    /** Whether it is held, and something under it may run. */
    public boolean isInUse() {
        return held && resourcesMayRun.getAsBoolean();
    }

    /** Whether something under it may run although the record does not give the service to this node. */
    boolean isStray() {
        return context.agreed() && context.record(service).holder() != context.self() && isInUse();
    }

    /** Gives it up, granted or not. Nothing under it may run. */
    void drop(String why) {
        assert !isInUse() : "the lock of " + service + " is released while its resources may run: " + why;
        release(why);
    }

    private void release(String why) {
        if (asked || held) {
            asked = false;
            held = false;
            ahead = Ahead.NONE;
            context.put(new ServicesEffect.DropLock(service, why));
            context.parts().release(service);
        }
    }

    /** Gives it up under running resources, which a firm reservation protects instead. */
    void leaveToReservation(String why) {
        release(why);
    }

    /** Stops waiting for it. */
    void dropUnlessHeld(String why) {
        if (!held) {
            drop(why);
        }
    }

    /** Gives it up unless something under it may run. */
    void dropUnlessInUse(String why) {
        if (!isInUse()) {
            drop(why);
        }
    }

    /** Gives it up if the record gives the service to another node or to none, and nothing of it may run here. */
    void dropIfNotMine() {
        var record = context.record(service);
        if ((held || asked) && !isAhead() && context.agreed() && record.holder() != context.self()) {
            dropUnlessInUse("it is " + record.state().text() + (record.owner() == 0 ? ""
                    : " on " + context.nameOf(record.owner())));
        }
    }
}
