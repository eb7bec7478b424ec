package org.quorate.rgmanager.core.worker;

import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.wording.Phrase;

/** A job's wait for the lock of its service, and each way in which that wait ends. */
public final class LockWait {
    private final ServiceName service;
    private final CoreContext context;
    private final JobQueue queue;
    private final StepRunner runner;
    private final RunPermission permission;
    private final ServiceLock lock;
    private final Worker.Endings endings;

    LockWait(ServiceName service, CoreContext context, JobQueue queue, StepRunner runner, RunPermission permission,
            Worker.Endings endings) {
        this.service = service;
        this.context = context;
        this.queue = queue;
        this.runner = runner;
        this.permission = permission;
        this.endings = endings;
        lock = permission.lock();
    }

    /** Ends the wait of this step if the lock can be used now, or is no longer needed. */
    void look(RequestStep.Own own) {
        if (!context.agreed()) {
            // The owner may have restarted. Only the exchange of reports establishes that its service has stopped.
            return;
        }
        var refused = permission.unconfigured().or(own.refused());
        if (refused.isPresent()) {
            lock.dropIfNotMine();
            lock.dropUnlessHeld("it is not needed any more");
            runner.go(own.otherwise().apply(refused.get()));
        } else if (permission.mayOwn()) {
            runner.go(own.waited().get());
        }
    }

    /** Ends the wait, if there is one, for a job that must not queue up behind it. */
    void yieldTo(Job job) {
        if (!(runner.waiting() instanceof WaitCondition.Lock(var own))) {
            return;
        }
        if (job.isForChange()) {
            // The lock cannot be used before the change is over, and the change would wait for whoever waits for it.
            lock.dropUnlessHeld("the configuration changes first");
            runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, "the configuration is changing")));
        } else if (job.endsWaiting()) {
            lock.dropUnlessHeld("its start was cancelled");
            runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, job.why())));
        }
    }

    /** The lock manager has refused the request with this number. */
    public void refused(long asking, String why) {
        if (lock.refused(asking) && runner.waiting() instanceof WaitCondition.Lock(var own)) {
            String line = "cannot acquire the lock of " + service + ": " + why;
            context.say(Weight.WARNING, line);
            runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, line)));
        }
    }

    /**
     * The start has waited quite long. It goes on waiting where something else has to end first; people are told what,
     * and need not wait with it.
     */
    public void late(long asking) {
        if (!(runner.waiting() instanceof WaitCondition.Lock(var own)) || asking != lock.number()) {
            return;
        }
        var start = new StartBlocker(service, context);
        if (start.lasts() || queue.current().map(Job::isOwn).orElse(false)) {
            new Decisions(context).tellOnce(service, "postpone the start on " + context.nameOf(context.self()),
                    start.why());
            var answer = new Answer(context.members().anyVictim() ? ServiceResult.FENCING : ServiceResult.TRY_AGAIN, 0,
                    start.why() + "; " + service + " starts as soon as that is over");
            // The manager that asks may hold what this start waits for, and cannot apply an update while it is busy.
            queue.detach(job -> job.isAskedStart() || job.isRemoteStart() && !context.members().anyVictim())
                    .forEach(job -> endings.ended(service, job, answer));
            permission.lookLater();
            return;
        }
        lock.dropUnlessInUse("timed out waiting for it");
        runner.go(own.otherwise().apply(new Answer(ServiceResult.TRY_AGAIN, 0, start.why()
                + "; try again when " + Phrase.SHOW_SERVICES.mark() + " shows that it is over")));
    }
}
