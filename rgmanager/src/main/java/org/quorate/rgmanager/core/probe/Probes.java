package org.quorate.rgmanager.core.probe;

import static org.quorate.api.rgmanager.ServiceState.STOPPED;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.placement.Track;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.worker.Workers;

/** All probing by this manager: the entry to this package. */
public final class Probes {
    private static final String CALLER = " (probe)";

    private final CoreContext context;
    private final SightingWrites sightings;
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
    /** False only in a rehearsal, which keeps the sightings that it began with, and probes only for an update. */
    private boolean looks = true;

    public Probes(CoreContext context, Workers workers, AttributeWrites writes) {
        this.context = context;
        sightings = new SightingWrites(context, workers, writes);
        prober = new Prober(context, workers, sightings);
        rounds = new ProbeRounds(context, prober);
        schedule = new ProbeSchedule(context, prober);
        probedVersion = context.configuration().version();
    }

    /** The name under which a service's probes call agents, beside the calls of its worker. */
    static ServiceName caller(ServiceName service) {
        return new ServiceName(service + CALLER);
    }

    /** The service on whose behalf an agent is called. */
    public static ServiceName serviceOf(ServiceName caller) {
        String name = caller.text();
        return name.endsWith(CALLER) ? new ServiceName(name.substring(0, name.length() - CALLER.length())) : caller;
    }

    public void rehearse() {
        looks = false;
    }

    public SightingWrites sightings() {
        return sightings;
    }

    /** Runs {@code then} once all members have probed these services. */
    public void after(ProbePurpose purpose, List<ServiceName> services, Runnable then) {
        ask(new GroupMessage.Probe(context.self(), ++ids, purpose, 0, services), then);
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
        ask(new GroupMessage.Probe(0, 0, ProbePurpose.UPDATE, next.version(), growing), () -> {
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

    /** All managers have reported. */
    public void agreed(ReportExchange complete) {
        rounds.agreed(complete.allProbe());
        var newcomers = complete.newcomers(context.self());
        if (looks && newcomers.contains(context.self())) {
            schedule.joined(cleaned::contains);
        }
        cleaned.clear();
        if (!newcomers.isEmpty()) {
            probeDisks();
        }
    }

    /** The stop at start-up does not find a disk that was mounted elsewhere while the whole cluster was down. */
    private void probeDisks() {
        var services = context.declared().stream().filter(service -> context.record(service).is(STOPPED)
                && context.record(service).lastOwner() == 0
                && context.configuration().parts(service).stream().anyMatch(part -> part.isOfKind("device"))).toList();
        var tracks = services.stream().map(context.targets().tracks()::of).toList();
        tracks.forEach(Track::probeBegan);
        ask(new GroupMessage.Probe(0, 0, ProbePurpose.SURVEY, 0, services), () -> {
            tracks.forEach(Track::probeEnded);
            services.forEach(context::touchWithRelatives);
        });
    }

    public void heard(GroupMessage.Probe request) {
        rounds.heard(request);
    }

    public void heard(int from, GroupMessage.Probed report) {
        rounds.heard(from, report);
    }

    /** A record was replaced. */
    public void written(ServiceRecord before, GroupMessage.Write write) {
        sightings.written(before, write);
        if (looks) {
            written.add(() -> schedule.written(before, write.record()));
        }
    }

    /** Takes the end of an agent call if it was a probe, and returns whether it was. */
    public boolean agentEnded(ServicesEvent.AgentEnded ended) {
        return prober.agentEnded(ended);
    }

    /** A few seconds have passed. */
    public void tick() {
        if (context.agreed()) {
            schedule.tick();
        }
    }

    /** Whether {@link #look} has to run again in this event. */
    public boolean hasWork() {
        return rounds.hasNewRequests() || !behindUpdate.isEmpty() && !holdsUpdate()
                || context.agreed() && context.attributes().sightings().hasChanged();
    }

    /** Does what the changes of this event call for. */
    public void look() {
        if (!prober.mayProbe()) {
            prober.abandon();
        }
        while (!written.isEmpty()) {
            written.remove().run();
        }
        while (!behindUpdate.isEmpty() && !holdsUpdate()) {
            behindUpdate.remove().run();
        }
        rounds.look();
        if (context.agreed()) {
            sightings.look();
        }
    }
}
