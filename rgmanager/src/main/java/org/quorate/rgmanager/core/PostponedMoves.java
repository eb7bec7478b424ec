package org.quorate.rgmanager.core;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Assignments;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Workers;

/** Failbacks that were refused because of a victim. They are considered again once it is fenced. */
final class PostponedMoves {
    private final CoreContext context;
    private final Workers workers;
    /** Services that run here, each with the members that it was to move to. */
    private final SortedMap<ServiceName, SortedSet<Integer>> targets = new TreeMap<>();
    private final Watchlist changed;

    PostponedMoves(CoreContext context, Workers workers) {
        this.context = context;
        this.workers = workers;
        changed = context.changes().watch("postponed moves",
                service -> targets.containsKey(service) && (hasLeft(service) || mayMove(service)));
    }

    /** A job has ended. A client's request is not kept: the client has been told to try again. */
    void ended(ServiceName service, Job job, Answer answer) {
        if (job.request() == ServiceRequest.RELOCATE && job.origin() instanceof Job.Origin.Self && job.target() != 0
                && answer.result() == ServiceResult.FENCING) {
            targets.computeIfAbsent(service, _ -> new TreeSet<>()).add(job.target());
            changed.add(service);
            new Decisions(context).tellOnce(service, "postpone the move", answer.why());
        }
    }

    void look() {
        if (!context.agreed()) {
            return;
        }
        for (var service : changed.take()) {
            var online = targets.remove(service).stream().filter(context.online()::contains).toList();
            if (!hasLeft(service)) {
                workers.assign(Assignments.alone(context).move(service, online).stream().toList());
            }
        }
    }

    private boolean hasLeft(ServiceName service) {
        return context.record(service).owner() != context.self();
    }

    private boolean mayMove(ServiceName service) {
        return context.victims().isEmpty() && !context.locked() && workers.of(service).isIdle()
                && !context.reconfiguring(service);
    }
}
