package org.quorate.rgmanager.core.lifecycle;

import static org.quorate.protocol.rgmanager.ServiceRequest.INIT;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_EXITING;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;

import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.order.HandsOffNode;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.wording.Phrase;

/** How far this manager takes part in the cluster: whether it may join the others, and how it leaves them and ends. */
public final class ManagerLifecycle {
    private final CoreContext context;
    private final Workers workers;
    private final HandsOffNode handsOff;
    /** Starts as CLEANING; JOINING is entered only from WAITING, with quorum. */
    private Phase phase = Phase.CLEANING;
    /** Why this manager is to end; once present, it never joins again. */
    private Optional<String> endWhy = Optional.empty();
    /** Whether cmand or dlmd went away; implies {@link #endWhy} and is never reset. */
    private boolean lost;
    /** Whether the log already says that the fence domain is missing; false whenever it is not. */
    private boolean domainWaitLogged;

    public ManagerLifecycle(CoreContext context, Workers workers, HandsOffNode handsOff) {
        this.handsOff = handsOff;
        this.context = context;
        this.workers = workers;
    }

    public boolean is(Phase one) {
        return phase == one;
    }

    public Phase phase() {
        return phase;
    }

    public void enter(Phase next) {
        phase = next;
    }

    /** Why this manager is to end, if it is. */
    Optional<String> endWhy() {
        return endWhy;
    }

    /** Marks this manager to end as soon as no service runs here. */
    public void isToEnd(String why) {
        endWhy = Optional.of(why);
        context.end();
    }

    /** Notes that cmand or dlmd went away, so this manager's end is not an orderly one. */
    public void isLost(String why) {
        lost = true;
        isToEnd(why);
    }

    /** Start-up recovery is complete, so this manager can join. */
    void waits() {
        phase = Phase.WAITING;
        if (endWhy.isPresent()) {
            end(endWhy.get());
        } else {
            joinIfReady();
        }
    }

    /** Asks to take part once the cluster may act and could fence this node. */
    public void joinIfReady() {
        boolean domain = context.members().inFenceDomain();
        boolean safe = domain || !context.configuration().hasFenceDevice(context.self());
        boolean waitsForDomain = phase == Phase.WAITING && context.quorate() && !safe;
        if (waitsForDomain && !domainWaitLogged) {
            context.say(Weight.EVENT, "waiting for this node to join the fence domain; see fence_tool ls");
        }
        domainWaitLogged = waitsForDomain;
        if (phase == Phase.WAITING && context.quorate() && safe) {
            phase = Phase.JOINING;
            context.put(new ServicesEffect.JoinGroup("the cluster is quorate"
                    + (domain ? " and this node is in the fence domain" : "")));
        }
    }

    /** Stops the local services, so that other members take them over, and then ends this manager. */
    public void leave() {
        context.tell(new GroupMessage.Exiting());
        for (var service : workers.services()) {
            var worker = workers.of(service);
            int owner = context.record(service).owner();
            if (worker.arrival().isHeld() && owner != context.self() && !context.isOnline(owner)) {
                worker.accept(Job.own(INIT, 0, "rgmanager is shutting down, and the VM may have migrated here"));
            } else if (owner == context.self() || worker.isBusy()) {
                worker.accept(Job.own(STOP_EXITING, 0, "rgmanager is shutting down"));
            }
        }
        workers.each(Worker::lookAtLock);
    }

    /** Ends a leaving manager once no service runs here. */
    public void endIfLeft() {
        if (phase == Phase.LEAVING && context.agreed() && workers.isIdle()) {
            end("no service is left to stop");
        }
    }

    public void end(String why) {
        if (phase == Phase.LEAVING || phase == Phase.JOINING) {
            context.put(new ServicesEffect.LeaveGroup(why));
        }
        if (phase != Phase.CLEANING) {
            handsOff.letGo(why);
        }
        // A lock is kept for whatever could not be stopped. During the clean-up it is not known yet which are held.
        boolean allStopped = phase != Phase.CLEANING && !workers.holdsAny() && !context.parts().holdsAny();
        phase = Phase.ENDED;
        // Messages still arrive until the process exits, and must not make it take locks again.
        context.agreed(false);
        context.put(new ServicesEffect.End(!lost, allStopped, endWhy.orElse(why),
                workers.held().stream().map(this::whyLeft).toList()));
    }

    private String whyLeft(ServiceName service) {
        var record = context.record(service);
        var decisions = context.history().of(service);
        if (record.is(FAILED)) {
            return service + " has failed" + (decisions.isEmpty() ? "" : ": " + decisions.getLast().why());
        }
        return service + (record.frozen() ? " is " + Phrase.FROZEN.mark() + ", and keeps running" : " may still run");
    }
}
