package org.quorate.rgmanager.core.lifecycle;

import static org.quorate.protocol.rgmanager.ServiceRequest.INIT;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.order.HandsOffNode;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * Recovery of what the previous manager left running on this node: it is looked after again, or stopped. Only the first
 * manager of a boot stops all other services too. Later on, whatever else is active here is somebody's work by hand.
 */
public final class StartupRecovery {
    private final CoreContext context;
    private final Workers workers;
    private final RecordUpdates records;
    private final EpochSync sync;
    private final Emergency emergency;
    private final ManagerLifecycle lifecycle;
    private final HandsOffNode handsOff;
    /** Services whose clean-up stop has not ended; the manager does not join before it is empty. */
    private final SortedSet<ServiceName> toClean = new TreeSet<>();
    /** The services that got no clean-up stop because they seemed paused; empty from the first agreement on. */
    private final SortedSet<ServiceName> spared = new TreeSet<>();
    /** Services that may run here, and no configuration says how to stop them. */
    private final SortedSet<ServiceName> unknown = new TreeSet<>();
    /** Whether the Began event has arrived; never reset. */
    private boolean known;
    /** Whether all services get the clean-up stop; set with {@link #known}. */
    private boolean cleansAll;
    /** Whether this manager has ever agreed with the others. */
    private boolean joined;
    /** The newest version of cluster.conf that came before it had {@link #joined}; 0 for none. */
    private int missedVersion;

    public StartupRecovery(CoreContext context, Workers workers, RecordUpdates records, EpochSync sync,
            Emergency emergency, ManagerLifecycle lifecycle, HandsOffNode handsOff) {
        this.handsOff = handsOff;
        this.context = context;
        this.workers = workers;
        this.records = records;
        this.sync = sync;
        this.emergency = emergency;
        this.lifecycle = lifecycle;
    }

    /** Whether this manager has learned what its predecessor left on this node. */
    public boolean isKnown() {
        return known;
    }

    /** Takes what the previous manager left on this node, and begins to adopt or stop it. */
    public void begin(ServicesEvent.Began left) {
        known = true;
        cleansAll = left.clean();
        var orphans = new LinkedHashSet<>(left.orphans());
        context.parts().found(left.parts());
        new TreeMap<>(left.kept()).forEach((service, by) -> workers.of(service).keepConfiguration(by));
        var adopted = new TreeSet<ServiceName>();
        var started = left.remembered().stream().map(VersionedRecord::record).filter(record -> record.is(STARTED))
                .map(ServiceRecord::name).filter(service -> orphans.contains(service) || handsOff.covers(service))
                .collect(Collectors.toCollection(TreeSet::new));
        for (var written : left.remembered()) {
            var record = written.record();
            if (started.contains(record.name()) && canStop(record.name()) && hasItsInstance(record.name(), started)) {
                adopt(written);
                adopted.add(record.name());
            }
        }
        records.wasRemembered(left.remembered());
        records.remember();
        adopted.stream().filter(service -> !orphans.contains(service)).forEach(handsOff::found);
        // Without their locks, the resources of hands-off services would not be spared by the stop of another service.
        toClean.addAll(handsOff.unlocked().isEmpty() ? suspects(left) : List.of());
        toClean.stream().filter(this::isPaused).forEach(spared::add);
        toClean.removeAll(spared);
        left.arrivals().forEach(spared::remove);
        // Of two services with one resource, the older definition has it; the other still waits for it.
        var running = orphans.stream().filter(o -> adopted.contains(o) || left.kept().containsKey(o))
                .sorted(Comparator.comparingInt(o -> left.kept().getOrDefault(o, context.configuration()).version()))
                .toList();
        running.forEach(this::holdOrphan);
        var first = new TreeSet<>(running);
        orphans.stream().filter(o -> !first.contains(o)).forEach(this::holdOrphan);
        left.arrivals().forEach(vm -> expect(vm, orphans.contains(vm)));
        toClean.removeAll(adopted);
        // One that may have run is stopped even so: the traversal skips the resources that another service has.
        var owned = new TreeSet<>(left.remembered().stream().map(written -> written.record().name()).toList());
        toClean.removeIf(service -> context.parts().isTaken(service, context.configuration())
                && !owned.contains(service) && !context.parts().hasAny(service));
        if (toClean.isEmpty()) {
            cleaned();
        }
        List.copyOf(toClean).forEach(this::clean);
    }

    /** The services that may be active here without a lock. A record outlasts the lock if dlmd has lost that. */
    private List<ServiceName> suspects(ServicesEvent.Began left) {
        return left.clean() ? context.services() : left.remembered().stream().map(written -> written.record().name())
                .filter(context.configuration()::has).toList();
    }

    /** A version of cluster.conf is in force. */
    public void offered(int version) {
        if (!joined) {
            missedVersion = Math.max(missedVersion, version);
        }
    }

    /** Whether a version came into force while this node's manager was restarted, so that it stops nothing new here. */
    public boolean hasMissed(int version) {
        return version <= missedVersion && !cleansAll;
    }

    /** At first by the orders on this node's disk. Somebody may run the service by hand; the resume will probe it. */
    private boolean isPaused(ServiceName unit) {
        var service = context.configuration().replicated().serviceOf(unit);
        return context.isHandsOff(context.self()) || context.attributes().reservations().holder(service).isPresent()
                || context.isFrozenByOrder(service);
    }

    /** Makes up for the stops that were left out for a pause, if that turns out to have ended long ago. */
    public void look() {
        joined |= context.agreed();
        while (!spared.isEmpty() && context.agreed()) {
            var service = spared.removeFirst();
            if (!isPaused(service) && !workers.of(service).lock().isWanted()
                    && context.record(service).holder() != context.self()) {
                clean(service);
            }
        }
    }

    private void clean(ServiceName service) {
        workers.of(service).accept(Job.own(INIT, 0, "stopping leftover resources at start-up"));
    }

    /** A primary whose instance is cleaned up has to be stopped with it. */
    private boolean hasItsInstance(ServiceName service, Set<ServiceName> started) {
        return workers.of(service).configuration().filter(by -> by.replicated().has(service)).isEmpty()
                || started.contains(ReplicatedServices.instance(service, context.self()));
    }

    /** By the configuration in use, or by the one that what runs was started by. */
    private boolean canStop(ServiceName service) {
        return context.configuration().has(service)
                || workers.find(service).flatMap(Worker::keptConfiguration).isPresent();
    }

    private void adopt(VersionedRecord written) {
        var service = written.record().name();
        context.say(Weight.EVENT, "Service " + service + " still runs here; adopting it");
        context.records().merge(written);
        context.configuration().root(service).ifPresent(context.configuration().resources().tree()::adopt);
        workers.of(service).sending().mayHaveBegun();
        sync.stillRuns(service);
    }

    private void holdOrphan(ServiceName service) {
        if (canStop(service)) {
            workers.of(service).lock().adopt();
            workers.of(service).configuration().ifPresent(by -> {
                context.parts().adopt(service, by);
                // Any of its resources may run, so a stop that cannot find one has failed.
                by.root(service).ifPresent(by.resources().tree()::adopt);
            });
            toClean.add(service);
        } else {
            sayUnknown(service);
        }
    }

    /** A VM may have arrived here without a manager. No other node starts it, and this one finds and adopts it. */
    private void expect(ServiceName vm, boolean locked) {
        if (!context.configuration().has(vm)) {
            sayUnknown(vm);
            return;
        }
        workers.of(vm).arrival().adopt();
        if (!locked) {
            toClean.remove(vm);
        }
    }

    private void sayUnknown(ServiceName service) {
        unknown.add(service);
        context.say(Weight.HARM, "service " + service + " may still run here but is not in the configuration, so it"
                + " cannot be stopped; reboot this node to release its lock");
    }

    /** Takes the end of a job, which may be the clean-up stop of a service. */
    public void ended(ServiceName service, ServiceResult result) {
        if (!toClean.remove(service)) {
            return;
        }
        if (result != ServiceResult.SUCCESS && workers.of(service).lock().isHeld()) {
            context.say(Weight.HARM, "leftover resources of service " + service + " could not be stopped; this node"
                    + " keeps its lock, and tries again once it has joined");
        }
        if (toClean.isEmpty() && lifecycle.is(Phase.CLEANING)) {
            cleaned();
        }
    }

    private void cleaned() {
        context.say(Weight.EVENT, "Services Initialized");
        context.put(new ServicesEffect.CleanedUp());
        context.parts().finishAdoption(unknown);
        // Before the first epoch nothing is known of quorum: it is there in a moment, and decides.
        boolean unprotected = context.members().isKnown() && !context.quorate();
        if (workers.holdsAny() && (lifecycle.endWhy().isPresent() || unprotected)) {
            lifecycle.enter(Phase.WAITING);
            emergency.declare(lifecycle.endWhy().orElse("adopted services cannot keep running without quorum"));
        } else {
            lifecycle.waits();
        }
    }
}
