package org.quorate.rgmanager.core.probe;

import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/** All probing by this manager: the entry to this package. */
public final class Probes {
    private static final String CALLER = " (probe)";
    /** Further starts share a round. One that hangs must leave room for the others. */
    private static final int MOST_ROUNDS_FOR_STARTS = 8;
    private static final Duration BEFORE_RESTART = Duration.ofSeconds(3);

    private final CoreContext context;
    private final Workers workers;
    private final SightingWrites sightings;
    private final DiskWrites disks;
    private final Prober prober;
    private final ProbeRounds rounds;
    private final ProbeSchedule schedule;
    /** The services that the start-up has stopped on this node; emptied by the first agreement. */
    private final SortedSet<ServiceName> cleaned = new TreeSet<>();
    /** The writes since the last {@link #look}. The locks that they end are still held when they are delivered. */
    private final Deque<Runnable> written = new ArrayDeque<>();
    /** The requests for services that an update is about to add. */
    private final Deque<Runnable> behindUpdate = new ArrayDeque<>();
    /** The newest version of cluster.conf whose additions need no more probes. */
    private int probedVersion;
    /** The id of this manager's latest round; only grows. */
    private long ids;
    /** The unfinished rounds that this manager has asked for on behalf of starts. */
    private int roundsForStarts;
    /** False only in a prediction, which keeps the sightings that it began with, and probes only for an update. */
    private boolean looks = true;
    /** Whether this manager has been through an agreement. In its first, the others may count it as known already. */
    private boolean hasAgreed;

    public Probes(CoreContext context, Workers workers, AttributeWrites writes) {
        this.context = context;
        this.workers = workers;
        var credibility = new Credibility();
        context.findings().judgeChecksBy(credibility::lies);
        sightings = new SightingWrites(context, workers, writes, credibility);
        context.findings().publishDisksBy(sightings::leftInUse);
        disks = new DiskWrites(context, writes);
        prober = new Prober(context, workers, sightings, credibility, new Identities(context, writes, disks));
        rounds = new ProbeRounds(context, prober);
        schedule = new ProbeSchedule(context, workers, prober);
        probedVersion = context.configuration().version();
    }

    /** The name under which a service's probes call agents, beside the calls of its worker. */
    static ServiceName caller(ServiceName service) {
        return new ServiceName(service + CALLER);
    }

    /** Whether an agent is called by the probes, and not by a service's worker. */
    public static boolean isCaller(ServiceName caller) {
        return caller.text().endsWith(CALLER);
    }

    /** The service on whose behalf an agent is called. */
    public static ServiceName serviceOf(ServiceName caller) {
        String name = caller.text();
        return isCaller(caller) ? new ServiceName(name.substring(0, name.length() - CALLER.length())) : caller;
    }

    public void enterPrediction() {
        looks = false;
        sightings.enterPrediction();
    }

    public SightingWrites sightings() {
        return sightings;
    }

    public DiskWrites disks() {
        return disks;
    }

    /** Runs {@code then} once all members have probed these services. */
    public void after(ProbePurpose purpose, List<ServiceName> services, Runnable then) {
        ask(new GroupMessage.Probe(context.self(), ++ids, purpose, 0, services, false), then);
    }

    /**
     * Runs {@code then} before an order stops a running service to start it again. A service that hangs may make its
     * probes hang too, so the order waits only briefly.
     */
    public void beforeRestart(ServiceName service, Runnable then) {
        var request = new GroupMessage.Probe(context.self(), ++ids, ProbePurpose.SURVEY, 0, List.of(service), true);
        ask(request, then);
        rounds.limit(request, BEFORE_RESTART);
    }

    private void ask(GroupMessage.Probe request, Runnable then) {
        if ((looks || request.purpose() == ProbePurpose.UPDATE) && rounds.arePossible()
                && !request.services().isEmpty()) {
            rounds.ask(request, then);
        } else {
            then.run();
        }
    }

    /** A service, and all that may start because it does. */
    public List<ServiceName> withDependents(ServiceName service) {
        var configuration = context.configuration();
        var all = new TreeSet<>(List.of(service));
        var open = new ArrayDeque<>(all);
        while (!open.isEmpty()) {
            var next = open.remove();
            Stream.concat(configuration.dependents(next).stream(), configuration.relations().affectedBy(next))
                    .map(configuration.replicated()::serviceOf).filter(other -> context.record(other).is(STOPPED))
                    .filter(all::add).forEach(open::add);
        }
        return List.copyOf(all);
    }

    /** Runs {@code then} once all members have probed what a configuration adds. The old one stays in use meanwhile. */
    public void beforeUpdate(ServiceConfiguration next, Runnable then) {
        prober.offered(next);
        List<ServiceName> growing = next.version() <= probedVersion ? List.of()
                : new AddedResources(context.configuration(), next).services().toList();
        ask(new GroupMessage.Probe(0, 0, ProbePurpose.UPDATE, next.version(), growing, false), () -> {
            probedVersion = Math.max(probedVersion, next.version());
            then.run();
        });
    }

    /** Whether an update waits for its probes. */
    public boolean holdsUpdate() {
        return rounds.awaited().anyMatch(request -> request.purpose() == ProbePurpose.UPDATE);
    }

    /** Whether that update adds this service. */
    public boolean isComing(ServiceName service) {
        return holdsUpdate() && prober.newest().has(service) && !context.configuration().has(service);
    }

    /** Runs {@code then} when no update waits for probes any more, and the last one has had its turn. */
    public void afterUpdate(Runnable then) {
        behindUpdate.add(then);
    }

    /** Whether the members can be probed now. */
    public boolean reachAll() {
        return rounds.arePossible();
    }

    /** The start-up has stopped a service on this node. */
    public void cleaned(ServiceName service) {
        cleaned.add(service);
    }

    /**
     * All managers have reported. A write that a new epoch has overtaken reaches this manager only by their reports.
     *
     * @param before this manager's records before the reports
     */
    public void agreed(ReportExchange complete, Collection<ServiceRecord> before) {
        rounds.agreed();
        var newcomers = complete.newcomers(context.self());
        if (looks && (!hasAgreed || newcomers.contains(context.self()))) {
            schedule.joined(cleaned::contains);
        }
        if (hasAgreed) {
            before.stream().filter(old -> !old.equals(context.record(old.name())))
                    .forEach(old -> replaced(old, context.record(old.name())));
        }
        hasAgreed = true;
        cleaned.clear();
    }

    /** Another configuration is in use. */
    public void configured(ServiceConfiguration old) {
        sightings.configured(old);
        disks.configured(old);
        var now = context.configuration();
        var kept = now.declared().stream().flatMap(service -> now.parts(service).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        prober.identities().forget(old.declared().stream().flatMap(service -> old.parts(service).stream())
                .filter(part -> !kept.contains(part)).toList());
    }

    private boolean mayAskForStarts() {
        return context.startProbes().hasRequests() && roundsForStarts < MOST_ROUNDS_FOR_STARTS;
    }

    private void askForStarts() {
        var services = context.startProbes().takeRequests();
        roundsForStarts++;
        after(ProbePurpose.SURVEY, services, () -> {
            roundsForStarts--;
            context.startProbes().answered(services);
            for (var service : services) {
                context.touchWithRelatives(service);
                workers.reviewPause(service);
                workers.find(service).ifPresent(Worker::lookAtLock);
            }
        });
    }

    public void heard(GroupMessage.Probe request) {
        if (request.restarts()) {
            request.services().forEach(context.startProbes()::probedForRestart);
        }
        rounds.heard(request);
    }

    public void heard(int from, GroupMessage.Probed report) {
        rounds.heard(from, report);
    }

    /** A record was replaced. */
    public void written(ServiceRecord before, GroupMessage.Write write) {
        sightings.written(before, write);
        disks.written(write);
        context.startProbes().written(before, write.record());
        replaced(before, write.record());
    }

    private void replaced(ServiceRecord before, ServiceRecord record) {
        if (looks) {
            written.add(() -> schedule.written(before, record));
        }
    }

    /** Takes the end of an agent call if it was a probe, and returns whether it was. */
    public boolean agentEnded(ServicesEvent.AgentEnded ended) {
        return prober.agentEnded(ended) || disks.agentEnded(ended);
    }

    /** A few seconds have passed. */
    public void tick() {
        if (context.agreed()) {
            prober.identities().compareAgain();
            disks.tick();
            schedule.tick();
        }
    }

    /** Whether {@link #look} has to run again in this event. */
    public boolean hasWork() {
        return rounds.hasNewRequests() || mayAskForStarts() || !behindUpdate.isEmpty() && !holdsUpdate()
                || context.agreed() && context.attributes().sightings().hasChanged();
    }

    /** Does what the changes of this event call for. */
    public void look() {
        if (!prober.mayProbe()) {
            prober.abandon();
        }
        disks.look();
        while (!written.isEmpty()) {
            written.remove().run();
        }
        while (!behindUpdate.isEmpty() && !holdsUpdate()) {
            behindUpdate.remove().run();
        }
        after(ProbePurpose.SURVEY, prober.takeUncompared(), () -> { });
        if (mayAskForStarts()) {
            askForStarts();
        }
        rounds.look();
        if (context.agreed()) {
            schedule.look();
            sightings.look();
        }
    }
}
