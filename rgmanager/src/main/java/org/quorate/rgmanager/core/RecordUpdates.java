package org.quorate.rgmanager.core;

import static org.quorate.api.rgmanager.ServiceState.STARTED;
import static org.quorate.api.rgmanager.ServiceState.STARTING;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.policy.Evaluation;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.Notices;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.StateChangeLog;
import org.quorate.rgmanager.core.worker.Assignments;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/** The consequences of a write to a service record, by this or another member. */
final class RecordUpdates {
    private final CoreContext context;
    private final Workers workers;
    private final Reconfiguration reconfiguration;
    private final DeferredPlacements deferred;
    private final StateChangeLog stateLog;
    private final Notices notices;
    private final EventMaster events;
    /** The records owned by this node, as last given to the state file or read from it. */
    private List<VersionedRecord> remembered = List.of();
    /** The configuration edition in the last Remember effect; 0 before the first. */
    private int rememberedVersion;
    /** Services that run by an older edition, with that edition, as in the last Remember effect. */
    private SortedMap<ServiceName, Integer> rememberedKept = new TreeMap<>();

    RecordUpdates(CoreContext context, Workers workers, Reconfiguration reconfiguration, DeferredPlacements deferred,
            EventMaster events) {
        this.deferred = deferred;
        this.reconfiguration = reconfiguration;
        this.context = context;
        this.events = events;
        this.workers = workers;
        stateLog = new StateChangeLog(context);
        notices = new Notices(context);
    }

    /** A member writes, perhaps this one; all members hear it at the same place among all messages. */
    void written(int from, GroupMessage.Write write) {
        var service = write.record().name();
        var before = context.record(service);
        boolean accepted = context.agreed() && context.records().write(write);
        if (accepted) {
            context.history().add(service, write.decided());
            stateLog.of(before, write, from == context.self()).forEach(context::put);
            context.put(new ServicesEffect.Publish(write.record()));
            // A start that failed is written as started, to be stopped as if it ran.
            if (write.event() || !write.record().is(STARTED)) {
                notices.changed(before, write.record());
            }
            reconfiguration.written(from, before, write);
            deferred.written(service);
            remember();
        }
        if (from == context.self()) {
            workers.of(service).written(write, accepted);
        }
        if (accepted) {
            follow(from, write);
            if (before.frozen() && !write.record().frozen()) {
                deferred.release(service);
                endIfGone(write.record());
            }
        }
    }

    /** It was left running only since it was frozen. */
    private void endIfGone(ServiceRecord thawed) {
        if (!context.configuration().has(thawed.name()) && thawed.owner() == context.self()) {
            workers.of(thawed.name()).accept(Job.own(ServiceRequest.STOP, 0, "cluster.conf does not have it any more"));
        }
    }

    private void follow(int from, GroupMessage.Write write) {
        var record = write.record();
        workers.find(record.name()).ifPresent(Worker::lookAtLock);
        if (record.is(STOPPED) && write.forChange()) {
            deferred.isFree(record.name());
        }
        if (!write.event()) {
            return;
        }
        deferred.holdBackDependents(record.name());
        if (context.central()) {
            events.written(record, write.version());
            return;
        }
        boolean exiting = record.is(STOPPED) && context.members().isExiting(record.lastOwner());
        if (context.records().locked()) {
            if (exiting) {
                deferred.holdBack(record.name());
            }
            return;
        }
        if (exiting && from != context.self()) {
            workers.assign(new Assignments(context).places(List.of(record.name()), "its member shuts down"));
        }
        if (record.is(STOPPED) && from == context.self() && write.forChange()) {
            workers.entrust(Assignments.alone(context)
                    .places(List.of(record.name()), "it is new in the configuration"));
        }
        workers.assign(new Assignments(context).dependents(record));
        deferred.passOverDependents(record.name());
    }

    /** This is written down as running here. */
    void wasRemembered(List<VersionedRecord> running) {
        remembered = List.copyOf(running);
    }

    /** Has written down what runs here, if that is something else now. */
    void remember() {
        var mine = context.records().all().stream().filter(v -> v.record().owner() == context.self()).toList();
        int version = context.configuration().edition();
        var kept = kept();
        if (!mine.equals(remembered) || version != rememberedVersion || !kept.equals(rememberedKept)) {
            remembered = mine;
            rememberedVersion = version;
            rememberedKept = kept;
            context.put(new ServicesEffect.Remember(mine, version, kept));
        }
    }

    /** Has written down by what the rest runs; what runs stays written down until it is known to be stopped. */
    void rememberKept() {
        var kept = kept();
        if (!kept.equals(rememberedKept)) {
            rememberedKept = kept;
            context.put(new ServicesEffect.Remember(remembered, rememberedVersion, kept));
        }
    }

    /** What is being started runs by the configuration in use, whatever was left of it before. */
    private SortedMap<ServiceName, Integer> kept() {
        var kept = new TreeMap<ServiceName, Integer>();
        for (var service : workers.services()) {
            var record = context.record(service);
            if (record.owner() != context.self() || !record.is(STARTING)) {
                workers.of(service).keptConfiguration().ifPresent(by -> kept.put(service, by.edition()));
            }
        }
        return kept;
    }

    /** Starts are locked or unlocked by somebody. */
    void lockStarts(boolean locked) {
        if (context.records().locked() != locked) {
            context.records().lock(locked);
            context.say(Weight.EVENT, locked ? "Resource groups locked" : "Resource groups unlocked");
            deferred.release();
        }
    }

    /** A node's failures are settled: what waited for that goes on. */
    void fenced(int node, long through) {
        boolean awaited = context.members().awaitsFencing(node);
        context.members().settled(node, through);
        if (context.members().isVictim(node)) {
            return;
        }
        if (awaited) {
            notices.fenced(node);
            context.unstable().fenced(node, context.now());
        }
        workers.each(Worker::lookAtLock);
        if (context.agreed()) {
            markDown(node);
        }
    }

    /** What a fenced node ran and nobody is to take over is stopped, and one of the members says so. */
    void markDown(int node) {
        boolean first = context.online().stream().findFirst().filter(n -> n == context.self()).isPresent();
        if (!first || context.presence(node) != Presence.GONE) {
            return;
        }
        for (var written : context.records().all()) {
            var record = written.record();
            boolean takenOver = !context.records().locked() && !context.central()
                    && !new Assignments(context).starts(List.of(record.name()), "").isEmpty();
            if (Evaluation.wentDown(record, node) && !takenOver) {
                var stopped = Evaluation.stopped(record, context.wallSeconds());
                context.tell(new GroupMessage.Write(stopped, written.version() + 1, true, false,
                        new Decisions(context).of(record, stopped, ServiceRequest.STOP,
                                context.nameOf(node) + ", where it ran, is off")));
            }
        }
    }
}
