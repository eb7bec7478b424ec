package org.quorate.rgmanager.core.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;

/**
 * The second lock of a VM, shared by all members that it may have been sent to. It stays with such a member's node
 * when its manager dies, and so tells whoever is about to start the VM what no manager may know any more.
 */
public final class MigrationLock {
    private final ServiceName service;
    private final CoreContext context;
    /** Callers to answer when the lock is granted or refused. */
    private final List<Consumer<Answer>> asking = new ArrayList<>();
    /** Whether a request to dlmd is open; never together with {@link #held}. */
    private boolean asked;
    /** Whether this node holds the lock, which means that the VM may be here. */
    private boolean held;
    /** The number of the latest request to take the lock; at most {@link #number}. */
    private long askedBy;
    /** The number of the latest request to take or test the lock; only grows. */
    private long number;
    /** Migrations announced so far; only grows, so a search for the VM notices one begun meanwhile. */
    private long expectations;

    MigrationLock(ServiceName service, CoreContext context) {
        this.service = service;
        this.context = context;
    }

    /** Whether the VM may have come here. */
    public boolean isHeld() {
        return held;
    }

    /** How often it was said that the VM may come. */
    long expectations() {
        return expectations;
    }

    /** Holds it since before this manager was started. */
    public void adopt() {
        held = true;
    }

    /** The VM may be sent here as soon as this is answered with success. */
    void expect(Consumer<Answer> answered) {
        expectations++;
        if (held) {
            answered.accept(new Answer(ServiceResult.SUCCESS, 0, ""));
            return;
        }
        asking.add(answered);
        if (!asked) {
            asked = true;
            askedBy = ++number;
            context.put(new ServicesEffect.TakeArrival(service, askedBy));
        }
    }

    /** Has it looked whether any node holds it, this one included; gives the number that the answer will have. */
    long tryIt() {
        context.put(new ServicesEffect.TryArrival(service, ++number));
        return number;
    }

    /** It is this node's now, or not to be had. */
    void answered(long which, boolean granted, String why) {
        if (!asked || which != askedBy) {
            return;
        }
        asked = false;
        held = granted;
        if (!granted) {
            context.put(new ServicesEffect.DropArrival(service, "the migration lock was refused"));
        }
        answerAll(granted ? new Answer(ServiceResult.SUCCESS, 0, "")
                : new Answer(ServiceResult.TRY_AGAIN, 0,
                        context.nameOf(context.self()) + " cannot prepare to receive " + service + ": " + why));
    }

    private void answerAll(Answer answer) {
        var all = List.copyOf(asking);
        asking.clear();
        all.forEach(one -> one.accept(answer));
    }

    /** The VM is not here and does not come, or its own lock has come with it. */
    void drop(String why) {
        if (asked || held) {
            asked = false;
            held = false;
            context.put(new ServicesEffect.DropArrival(service, why));
        }
    }

    /** Nothing is to come here any more; what may have come stays protected. */
    void refuse(String why) {
        if (!held) {
            drop(why);
        }
        answerAll(new Answer(ServiceResult.NO_QUORUM, 0, why));
    }
}
