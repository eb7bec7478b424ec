package org.quorate.rgmanager.core.lifecycle;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.order.StoredOrders;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.StopOrder;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.recovery.EventMaster;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Notices;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.StateChangeLog;
import org.quorate.rgmanager.core.tracking.ServiceIndex;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/** The consequences of a write to a service record, by this or another member. */
public final class RecordUpdates {
    private final CoreContext context;
    private final Workers workers;
    private final StoredOrders orders;
    private final Probes probes;
    private final StateChangeLog stateLog;
    private final Notices notices;
    private final EventMaster events;
    /** The records owned by this node, as last given to the state file or read from it. */
    private List<VersionedRecord> remembered = List.of();
    /** The configuration edition in the last Remember effect; 0 before the first. */
    private int rememberedVersion;
    /** Services that run by an older edition, with that edition, as in the last Remember effect. */
    private SortedMap<ServiceName, Integer> rememberedKept = new TreeMap<>();
    /** The revisions of {@link #owned} and {@link #kept} that were last compared with what is remembered, or -1. */
    private long ownedRevision = -1;
    /** See {@link #ownedRevision}. */
    private long keptRevision = -1;
    private final ServiceIndex<VersionedRecord> owned;
    private final ServiceIndex<Integer> kept;

    public RecordUpdates(CoreContext context, Workers workers, StoredOrders orders, EventMaster events, Probes probes) {
        this.probes = probes;
        this.orders = orders;
        this.context = context;
        this.events = events;
        this.workers = workers;
        stateLog = new StateChangeLog(context);
        notices = new Notices(context);
        owned = new ServiceIndex<>(context.changes(), "owned",
                service -> context.records().find(service).filter(one -> one.record().owner() == context.self()));
        kept = new ServiceIndex<>(context.changes(), "kept", this::keptEdition);
    }

    /** A member writes, perhaps this one; all members hear it at the same place among all messages. */
    public void written(int from, GroupMessage.Write write) {
        var service = write.record().name();
        var before = context.record(service);
        boolean accepted = context.agreed() && context.records().write(write);
        if (accepted) {
            context.troubles().written(before, write.record());
            context.history().add(service, write.decided());
            context.steps().written(before, write);
            stateLog.of(before, write, from == context.self()).forEach(context::put);
            if (!context.configuration().replicated().isInstance(service)) {
                context.put(new ServicesEffect.Publish(Replication.summary(context, service)));
            }
            // The migration of a VM and a freeze are written without an event.
            if (write.event() || !write.record().is(STARTED)) {
                notices.changed(before, write.record());
            }
            orders.written(before, write);
            probes.written(before, write);
            remember();
        }
        if (from == context.self()) {
            workers.of(service).written(write, accepted);
        }
        if (accepted) {
            keepStopOrder(before, write.record());
            follow(write);
            if (before.frozen() && !write.record().frozen()) {
                endIfGone(write.record());
            }
        }
    }

    private void keepStopOrder(ServiceRecord before, ServiceRecord after) {
        var order = new StopOrder(context);
        if (StopOrder.isPlanned(before.state(), after.state())) {
            order.toStopHere(after.name()).forEach(dependent -> workers.of(dependent)
                    .accept(Job.ownForDependency("its dependency " + after.name() + " is about to stop")));
        }
        order.concernedBy(after.name()).forEach(workers::reviewPause);
    }

    /** Stops a service that was removed from cluster.conf, and kept running only because it was frozen. */
    private void endIfGone(ServiceRecord thawed) {
        if (!context.configuration().has(thawed.name()) && thawed.owner() == context.self()) {
            workers.of(thawed.name()).accept(Job.own(ServiceRequest.STOP, 0, "cluster.conf does not have it any more"));
        }
    }

    private void follow(GroupMessage.Write write) {
        var record = write.record();
        workers.find(record.name()).ifPresent(Worker::lookAtLock);
        if (write.successor() == context.self()) {
            workers.of(record.name()).expectStart();
        }
        if (write.event() && record.is(STARTED)) {
            context.configuration().dependents(record.name()).forEach(context.records()::resume);
        }
        if (write.event() && context.central() && !context.configuration().replicated().isInstance(record.name())) {
            events.written(record, write.version());
        }
    }

    /** Takes the local services that were read from the state file. */
    void wasRemembered(List<VersionedRecord> running) {
        remembered = List.copyOf(running);
        ownedRevision = -1;
    }

    /** Has the state file written if the local services have changed. */
    public void remember() {
        int version = context.configuration().edition();
        boolean otherOwned = takeOwned();
        if (takeKept() || otherOwned || version != rememberedVersion) {
            rememberedVersion = version;
            context.put(new ServicesEffect.Remember(remembered, version, rememberedKept));
        }
    }

    /** Has the state file's configurations updated. Its services stay until they are known to be stopped. */
    public void rememberKept() {
        if (takeKept()) {
            context.put(new ServicesEffect.Remember(remembered, rememberedVersion, rememberedKept));
        }
    }

    /** Brings {@link #remembered} up to date; returns whether it has changed. */
    private boolean takeOwned() {
        if (ownedRevision == owned.revision()) {
            return false;
        }
        ownedRevision = owned.revision();
        var before = remembered;
        remembered = List.copyOf(owned.entries().values());
        return !remembered.equals(before);
    }

    /** Brings {@link #rememberedKept} up to date; returns whether it has changed. */
    private boolean takeKept() {
        if (keptRevision == kept.revision()) {
            return false;
        }
        keptRevision = kept.revision();
        var before = rememberedKept;
        rememberedKept = new TreeMap<>(kept.entries());
        return !rememberedKept.equals(before);
    }

    /** What is being started runs by the configuration in use, whatever was left of it before. */
    private Optional<Integer> keptEdition(ServiceName service) {
        var record = context.record(service);
        return workers.find(service).filter(_ -> record.owner() != context.self() || !record.is(STARTING))
                .flatMap(Worker::keptConfiguration).map(ServiceConfiguration::edition);
    }

    /** Applies a member's lock or unlock of all starts. */
    public void lockStarts(boolean locked) {
        if (context.records().locked() != locked) {
            orders.give(OrderNames.LOCKED, locked);
            context.records().lock(locked);
            context.changes().touchAll();
            context.say(Weight.EVENT, locked ? "Resource groups locked" : "Resource groups unlocked");
        }
    }

    /** A node's failures are settled: what waited for that goes on. */
    public void fenced(int node, long through) {
        boolean awaited = context.members().awaitsFencing(node);
        context.members().settled(node, through);
        context.changes().touchAll();
        if (context.members().isVictim(node)) {
            return;
        }
        if (awaited) {
            notices.fenced(node);
            probes.sightings().fenced(node);
            context.targets().tracks().arrivals().fenced(node, context.now());
        }
        workers.each(Worker::lookAtLock);
    }
}
