package org.quorate.rgmanager.core.lifecycle;

import static org.quorate.protocol.rgmanager.ServiceRequest.CONDITIONAL_START;
import static org.quorate.protocol.rgmanager.ServiceRequest.CONDITIONAL_STOP;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.INIT;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.change.ChangeScope;
import org.quorate.rgmanager.core.change.Delta;
import org.quorate.rgmanager.core.change.ServiceDelta;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.StatusChecks;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.time.Moment;

/**
 * From one configuration to the next: what goes away or changes is stopped by the old one, then the new one takes
 * effect, then what is new or changed is started by it. Only the services of its {@link ChangeScope} wait for it, and
 * it waits only for them.
 */
public final class Reconfiguration {
    /** After this time, a change that still waits reports what it waits for. */
    private static final Duration SLOW = Duration.ofSeconds(5);
    /** A report names so many services, and goes into the history of so many. */
    private static final int FEW = 10;

    private final CoreContext context;
    private final Workers workers;
    private final Consumer<ServiceConfiguration> inUse;
    private final IntPredicate missed;
    /** The newest configuration whose change has not begun; never older than the one in use. */
    private Optional<ServiceConfiguration> wanted = Optional.empty();
    /** The services of the running change, or else of the wanted one; empty without either, and after giveUp. */
    private Optional<ChangeScope> scope = Optional.empty();
    /** When {@link #scope} was computed. */
    private Moment waitingSince;
    /** The last report of a slow change, so that it is not repeated. */
    private String reported = "";
    /** The difference between the old configuration and {@link #next}; present from the first change on. */
    private Optional<ServiceDelta> delta = Optional.empty();
    /** The job of each service that the current stage waits for; empty in stage NONE. */
    private final SortedMap<ServiceName, ServiceRequest> awaited = new TreeMap<>();
    /** Those of {@link #awaited} not passed to their workers yet; empty between events. */
    private final SortedMap<ServiceName, ServiceRequest> notGivenOut = new TreeMap<>();
    /** The services that a change has stopped here, each with the epoch in which it was last freed; 0 before that. */
    private final SortedMap<ServiceName, Long> stopped = new TreeMap<>();
    /** By service, what of it still runs here when the old configuration has been stopped where it changed. */
    private final SortedMap<ServiceName, SortedSet<Part>> stuck = new TreeMap<>();
    /** Services that run here without what the configuration in use added to them. */
    private final SortedSet<ServiceName> growing = new TreeSet<>();
    /** The target of the current or last change, in use from UP on; null before the first. */
    private ServiceConfiguration next;
    /** Goes NONE, DOWN, UP, NONE; an emergency resets it. */
    private Stage stage = Stage.NONE;
    private final Watchlist toFree;

    private enum Stage { NONE, DOWN, UP }

    /**
     * Nothing is going on.
     *
     * @param inUse  given the former configuration as soon as another is the one in use
     * @param missed whether a version came into force while this node's manager was restarted
     */
    public Reconfiguration(CoreContext context, Workers workers, Consumer<ServiceConfiguration> inUse,
            IntPredicate missed) {
        this.missed = missed;
        this.inUse = inUse;
        this.context = context;
        this.workers = workers;
        toFree = context.changes().watch("stopped for a change", service -> stage == Stage.NONE && context.agreed()
                && stopped.containsKey(service) && stopped.get(service) != context.members().epoch());
    }

    /** Takes a new configuration. If several arrive before the change begins, the last one counts. */
    public void begin(ServiceConfiguration configuration) {
        if (configuration.version() < latest()) {
            // This configuration was postponed, and a later one has arrived meanwhile.
            return;
        }
        wanted = Optional.of(configuration);
        if (stage == Stage.NONE) {
            prepare();
        }
    }

    /** Holds the services that the wanted change concerns, and lets all others go on. */
    private void prepare() {
        scope = wanted.map(coming -> ChangeScope.of(context.configuration(), coming));
        waitingSince = context.now();
        context.hold(held());
        held().forEach(service -> workers.find(service).map(Worker::checks).ifPresent(StatusChecks::endSoon));
        workers.each(Worker::goOn);
    }

    private SortedSet<ServiceName> held() {
        return scope.map(ChangeScope::held).orElse(Collections.emptySortedSet());
    }

    private boolean isChanged(ServiceName service) {
        return scope.orElseThrow().changed().contains(service);
    }

    /** The services that the change waits for. */
    private Stream<ServiceName> obstacles() {
        return stage != Stage.NONE ? awaited.keySet().stream() : held().stream().filter(this::isInTheWay);
    }

    private boolean isInTheWay(ServiceName service) {
        return workers.find(service).filter(worker -> !worker.isAtRest()).isPresent();
    }

    /** Says what a slow change waits for: in the history of each service that it holds, or once if they are many. */
    public void reportWaits() {
        if (scope.isEmpty() || waitingSince.until(context.now()).compareTo(SLOW) < 0) {
            return;
        }
        String what = "postpone version " + (stage == Stage.NONE ? wanted.orElseThrow() : next).version() + " on "
                + context.nameOf(context.self());
        var obstacles = obstacles().map(ServiceName::text).toList();
        String why = "it waits for the agents of " + obstacles.stream().limit(FEW).collect(Collectors.joining(", "))
                + (obstacles.size() > FEW ? " and " + (obstacles.size() - FEW) + " more services" : "");
        if (reported.equals(what + why)) {
            return;
        }
        reported = what + why;
        if (held().size() > FEW) {
            context.say(Weight.EVENT, held().size() + " services: " + what + ": " + why);
        } else {
            held().forEach(service -> new Decisions(context).tell(service, what, why));
        }
    }

    /** Whether a configuration waits, or is being taken into use. */
    public boolean isUnderWay() {
        return wanted.isPresent() || stage != Stage.NONE;
    }

    private int latest() {
        int coming = stage == Stage.NONE ? 0 : next.version();
        return Math.max(wanted.map(ServiceConfiguration::version).orElse(0),
                Math.max(coming, context.configuration().version()));
    }

    /** Begins the wanted change once no job is in its way. */
    public void look() {
        if (stage == Stage.NONE && scope.isPresent() && obstacles().findAny().isEmpty()) {
            down();
        }
        free();
    }

    private void down() {
        assert awaited.isEmpty() : "a change begins while the last one waits for " + awaited;
        next = wanted.orElseThrow();
        wanted = Optional.empty();
        stage = Stage.DOWN;
        context.say(Weight.EVENT, "applying configuration version " + next.version());
        var old = context.configuration();
        var marks = new ServiceDelta(old, next);
        delta = Optional.of(marks);
        for (var service : old.services().stream().filter(this::isChanged).toList()) {
            var record = context.record(service);
            if (remains(record) || isLockedLeftover(record)) {
                workers.of(service).keepConfiguration();
            } else if (record.owner() != context.self()) {
                // The service does not run here, and its owner knows which configuration it runs by.
                continue;
            } else if (marks.rolls(service)) {
                workers.of(service).keepConfiguration();
            } else if (leftFrozen(record)) {
                workers.of(service).keepConfiguration();
                context.say(Weight.WARNING, service + " is frozen: its resources are left unchanged"
                        + (next.has(service)
                        ? "" : " and unmanaged until it is back in cluster.conf"));
            } else {
                switch (marks.down(service)) {
                    case DISABLE -> await(service, STOP, "it was removed or replaced");
                    case CONDITIONAL_STOP -> await(service, CONDITIONAL_STOP, "stopping its changed resources");
                    case LEAVE -> context.say(Weight.EVENT,
                            service + " was removed from cluster.conf and is left running");
                }
            }
        }
        giveOut();
    }

    /** An administrator works on a frozen service, so a change must not stop or start any of its resources. */
    private static boolean leftFrozen(ServiceRecord record) {
        return record.frozen();
    }

    /** Resources that a failed stop left here can be stopped only by the configuration that has them. */
    private boolean remains(ServiceRecord record) {
        return record.is(FAILED) && record.lastOwner() == context.self();
    }

    /**
     * Whether a crash would leave a lock whose service the next configuration does not describe: one found at
     * start-up, which is held until the members agree, or that of a waiting start.
     */
    private boolean isLockedLeftover(ServiceRecord record) {
        return record.owner() != context.self() && workers.find(record.name()).map(Worker::lock)
                .filter(lock -> next.has(record.name()) ? lock.isHeld() && !context.agreed() : lock.isWanted())
                .isPresent();
    }

    private void await(ServiceName service, ServiceRequest request, String why) {
        awaited.put(service, request);
        notGivenOut.put(service, request);
        context.say(Weight.DETAIL, request.words() + " of " + service + ": " + why);
    }

    /** Passes the jobs to their workers. All are registered before, since the first may end at once. */
    private void giveOut() {
        var jobs = new TreeMap<>(notGivenOut);
        notGivenOut.clear();
        jobs.forEach((service, request) -> workers.of(service).accept(job(request)));
        goOn();
    }

    private Job job(ServiceRequest request) {
        return new Job(request, 0, RequestPurpose.PLAIN, new Job.Origin.Change(),
                "version " + next.version() + " of the configuration");
    }

    /** Takes the result of a job that the change may be waiting for. */
    public void ended(ServiceName service, Job job, ServiceResult result) {
        if (!job.isForChange() || awaited.get(service) != job.request()) {
            return;
        }
        awaited.remove(service);
        if (stage == Stage.DOWN && remains(context.record(service))) {
            // The next configuration lacks the resources that are left running.
            workers.of(service).keepConfiguration();
        }
        if (job.request() == STOP) {
            stopped.put(service, 0L);
        }
        if (job.request() == CONDITIONAL_STOP && result != ServiceResult.SUCCESS) {
            // Only the old configuration can stop these resources.
            await(service, STOP, "one of its resources could not be stopped");
            giveOut();
        } else {
            goOn();
        }
    }

    private void goOn() {
        if (!awaited.isEmpty()) {
            return;
        }
        switch (stage) {
            case NONE -> { /* nothing is going on */ }
            case DOWN -> up();
            case UP -> over();
        }
    }

    private void up() {
        stage = Stage.UP;
        var old = context.configuration();
        // The records have decided what to stop. If one was wrong, only the old definition can stop the rest.
        old.services().stream().filter(this::isChanged).filter(delta.orElseThrow()::leavesBehind)
                .flatMap(service -> workers.find(service).stream()).filter(worker -> worker.lock().isHeld())
                .forEach(Worker::keepConfiguration);
        delta.orElseThrow().carryOver();
        next.services().stream().filter(service -> !isChanged(service))
                .forEach(service -> next.root(service).orElseThrow().continueFrom(old.root(service).orElseThrow()));
        stuck.clear();
        old.services().forEach(service -> stuck.put(service, old.partsInUse(service)));
        context.configure(next);
        inUse.accept(old);
        // RHCS's event master starts all stopped services after an update.
        next.services().stream().filter(service -> context.central() && !stopped.containsKey(service)
                || !old.has(service) || isChanged(service) && delta.orElseThrow().up(service) == Delta.Up.INITIALIZE)
                .forEach(context.records()::resume);
        for (var service : next.services().stream().filter(this::isChanged).toList()) {
            if (leftFrozen(context.record(service)) || delta.orElseThrow().rolls(service)) {
                if (context.record(service).owner() == context.self()) {
                    // Another service that shares a resource with this one must not stop that resource.
                    next.resources().tree().adopt(next.root(service).orElseThrow());
                }
                continue;
            }
            switch (delta.orElseThrow().up(service)) {
                case INITIALIZE -> {
                    // The stop stands in for a probe that could not tell.
                    if (!context.findings().takeCertain(service) && !context.parts().isTaken(service, next)
                            && !context.isHandsOff(context.self()) && takesCharge(old, service)) {
                        await(service, INIT, "it is new");
                    }
                }
                case CONDITIONAL_START -> {
                    var record = context.record(service);
                    if (record.owner() == context.self() && record.is(STARTED)) {
                        grow(service);
                    }
                }
                case LEAVE -> { /* the reconciler starts it */ }
            }
        }
        giveOut();
    }

    /** Whether the change brings resources of a service under the cluster's control now, and not only redefines it. */
    private boolean takesCharge(ServiceConfiguration old, ServiceName service) {
        return !missed.test(next.version()) && (next.replicated().isUnit(service) || !old.has(service)
                || !old.parts(service).containsAll(next.parts(service))
                || next.root(service).orElseThrow().subtree().anyMatch(use -> !old.hasResource(use.path())));
    }

    /** What is new in a service that runs here may still be a part of another one elsewhere. Nobody waits for that. */
    private void grow(ServiceName service) {
        if (workers.of(service).keptConfiguration().isPresent()) {
            // The service was frozen during an earlier update, so it still runs by that older configuration.
            return;
        }
        context.parts().reduce(service, stuck.getOrDefault(service, Collections.emptySortedSet()));
        if (context.parts().has(service, next) && new SightingRules(context, service).againstGrowth().isEmpty()) {
            // Nothing waits for it: later jobs of the service queue up behind it.
            workers.of(service).accept(job(CONDITIONAL_START));
        } else {
            growing.add(service);
        }
    }

    private void over() {
        stage = Stage.NONE;
        stopped.keySet().forEach(toFree::add);
        prepare();
        growing.forEach(service -> workers.of(service).growLater());
        growing.clear();
    }

    /** Lets the services that a change has stopped start again. A write is lost with its epoch, and is repeated. */
    private void free() {
        for (var service : toFree.take()) {
            var record = context.record(service);
            boolean removed = !context.configuration().has(service);
            // A removed service is new should it come again, and members with the old configuration must not start it.
            if (!record.is(STOPPED) || (removed ? record.transition() == 0
                    : stopped.get(service) != 0 && context.note(service).intent() != Intent.STOP)) {
                stopped.remove(service);
                continue;
            }
            stopped.put(service, context.members().epoch());
            context.tell(new GroupMessage.Write(record.in(STOPPED, removed ? 0 : record.transition()),
                    context.records().version(service) + 1, false, true, List.of(),
                    removed ? Intent.STOP : Intent.RUN));
        }
    }

    /** A service's record was replaced, so the stop of a change is not what holds it any more. */
    public void written(ServiceName service) {
        if (stopped.getOrDefault(service, 0L) != 0) {
            stopped.remove(service);
        }
    }

    /** Abandons the change for an emergency stop. Each service stops by the configuration that started it. */
    public void giveUp() {
        if (stage == Stage.DOWN && wanted.isEmpty()) {
            wanted = Optional.of(next);
        }
        awaited.clear();
        notGivenOut.clear();
        stopped.clear();
        growing.clear();
        stage = Stage.NONE;
        scope = Optional.empty();
        context.hold(held());
    }

    /** If nothing runs, a configuration that waits takes effect as it is; otherwise it is offered again. */
    void afterEmergency(boolean nothingRuns) {
        wanted.ifPresent(nothingRuns ? context::configure
                : later -> context.wake(Duration.ZERO, new ServicesEvent.Configured(later)));
        wanted = Optional.empty();
    }
}
