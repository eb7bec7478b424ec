package org.quorate.rgmanager.core.worker;

import static org.quorate.api.rgmanager.ServiceState.DISABLED;
import static org.quorate.api.rgmanager.ServiceState.MIGRATING;
import static org.quorate.api.rgmanager.ServiceState.RECOVERABLE;
import static org.quorate.api.rgmanager.ServiceState.STARTED;
import static org.quorate.api.rgmanager.ServiceState.STARTING;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;
import static org.quorate.api.rgmanager.ServiceState.STOPPING;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.policy.Evaluation;
import org.quorate.rgmanager.core.policy.Evaluation.Verdict;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;

/**
 * Which member starts which service. All members compute the same from the same records, so that one of several equally
 * good ones does it, and the others need not race it for the lock: of those that may, the one that runs least; of
 * those, the last.
 */
public final class Assignments {
    private final CoreContext context;
    private final Evaluation evaluation;
    private final MemberChoice choice;
    /** Services that this plan has given to each member; they count as its load for later ones. */
    private final SortedMap<Integer, List<ServiceName>> planned = new TreeMap<>();

    /** One service is to be seen to by one member. */
    public record Assignment(ServiceName service, ServiceRequest request, int member, int target, String why) {
        /** What that member has to do. Only what depends on another service is stopped. */
        Job job() {
            return request == ServiceRequest.STOP ? Job.ownForDependency(why) : Job.own(request, target, why);
        }
    }

    /** What all members think of alike. */
    public Assignments(CoreContext context) {
        this(context, MemberChoice.ofAll(context));
    }

    private Assignments(CoreContext context, MemberChoice choice) {
        this.context = context;
        this.choice = choice;
        evaluation = new Evaluation(context, choice);
    }

    /** What this member alone thinks of: it counts what it has begun itself. */
    public static Assignments alone(CoreContext context) {
        return new Assignments(context, new MemberChoice(context));
    }

    /** Whether nobody runs a service that somebody may run. */
    public boolean isWanting(ServiceRecord record) {
        if (record.frozen() || context.isUnit(record.name())) {
            return false;
        }
        if (record.is(STOPPED)) {
            return true;
        }
        boolean ownerIsAway = switch (context.presence(record.owner())) {
            case VICTIM, GONE -> record.owner() != 0;
            case ONLINE, SILENT -> false;
        };
        return ownerIsAway && record.is(STARTED, STARTING, STOPPING, RECOVERABLE, MIGRATING);
    }

    /** Services that are not to start by themselves and were never started: they are disabled from now on. */
    public List<ServiceName> notAutomatic() {
        return context.services().stream().filter(s -> evaluation.considerStart(s, context.self())
                instanceof Verdict.Disable).toList();
    }

    /** Who is to start which of these services; services that are not to be started are left out. */
    public List<Assignment> starts(Collection<ServiceName> services, String why) {
        var assigned = new ArrayList<Assignment>();
        for (var service : services) {
            if (isWanting(context.record(service))) {
                memberFor(service).ifPresent(m -> assigned.add(plan(service, m, why)));
            }
        }
        return assigned;
    }

    /** The same; where nobody can be found, the first member puts down why. */
    public List<Assignment> places(Collection<ServiceName> services, String why) {
        return places(services, why, new TreeMap<>());
    }

    /**
     * The same.
     *
     * @param historians who puts it down, where that is not the first member
     */
    public List<Assignment> places(Collection<ServiceName> services, String why,
            SortedMap<ServiceName, Integer> historians) {
        var assigned = starts(services, why);
        int first = context.online().stream().findFirst().orElse(0);
        var placed = new TreeSet<>(assigned.stream().map(Assignment::service).toList());
        services.stream().filter(s -> isWanting(context.record(s)) && !placed.contains(s))
                .filter(s -> historians.getOrDefault(s, first) == context.self())
                .forEach(s -> new Decisions(context).tellOnce(s, "not started", whyNowhere(s, why)));
        return assigned;
    }

    private String whyNowhere(ServiceName service, String why) {
        boolean met = choice.dependencyMet(service);
        return why + "; " + (met ? new RefusalReasons(service, context).scores()
                : new RefusalReasons(service, context).dependency());
    }

    private Assignment plan(ServiceName service, int member, String why) {
        planned.computeIfAbsent(member, _ -> new ArrayList<>()).add(service);
        var record = context.record(service);
        String from = record.owner() == 0 || context.presence(record.owner()) == Presence.ONLINE ? ""
                : ", it ran on " + context.nameOf(record.owner());
        return new Assignment(service, ServiceRequest.START, member, member, why + from);
    }

    private Optional<Integer> memberFor(ServiceName service) {
        Integer best = null;
        long least = Long.MAX_VALUE;
        for (int member : context.online()) {
            long load = choice.load(member) + plannedFor(member).size();
            boolean fits = evaluation.considerStart(service, member) instanceof Verdict.Queue(var request, _)
                    && request == ServiceRequest.START && hasRoom(service, member);
            if (fits && load <= least) {
                best = member;
                least = load;
            }
        }
        return Optional.ofNullable(best);
    }

    private boolean hasRoom(ServiceName service, int member) {
        var others = plannedFor(member);
        // An exclusive service is planned only as the first, and then stays the only one.
        return others.isEmpty()
                || !context.policy(service).exclusive() && !context.policy(others.getFirst()).exclusive();
    }

    private List<ServiceName> plannedFor(int member) {
        return planned.getOrDefault(member, List.of());
    }

    /**
     * Where these services, which run here, are to go since this node takes none any more; what no other member can
     * take is stopped.
     */
    public List<Assignment> departures(Collection<ServiceName> services, String why) {
        var assigned = new ArrayList<Assignment>();
        for (var service : services) {
            Optional<Integer> target = context.online().stream().filter(n -> context.score(service, n, context.online())
                    != Score.ILLEGAL && choice.mayRunBeside(service, n) && hasRoom(service, n))
                    .max(Comparator.<Integer, Score>comparing(n -> context.score(service, n, context.online()))
                            .thenComparing(n -> -choice.load(n) - plannedFor(n).size()));
            target.ifPresent(n -> planned.computeIfAbsent(n, _ -> new ArrayList<>()).add(service));
            assigned.add(target.map(n -> new Assignment(service, ServiceRequest.RELOCATE, context.self(), n, why))
                    .orElseGet(() -> new Assignment(service, ServiceRequest.STOP, context.self(), 0,
                            why + ", and no other member can run it: " + new RefusalReasons(service, context)
                            .scores())));
        }
        return assigned;
    }

    /** What runs here and suits a newcomer better. */
    public List<Assignment> moves(Collection<Integer> newcomers) {
        return context.services().stream().filter(service -> context.record(service).owner() == context.self())
                .flatMap(service -> move(service, newcomers).stream()).toList();
    }

    /** To which of the newcomers its owner is to move a service that runs, if any suits it better. */
    public Optional<Assignment> move(ServiceName service, Collection<Integer> newcomers) {
        var record = context.record(service);
        if (!record.is(STARTED, STARTING) || record.frozen() || !context.isOnline(record.owner())) {
            return Optional.empty();
        }
        Optional<Assignment> best = Optional.empty();
        for (int newcomer : newcomers) {
            boolean better = best.isEmpty() || context.score(service, newcomer, context.online())
                    .compareTo(context.score(service, best.get().target(), context.online())) >= 0;
            boolean room = choice.mayRunBeside(service, newcomer) && hasRoom(service, newcomer);
            if (newcomer != record.owner() && better && room
                    && !context.unstable().isOnProbation(newcomer, context.now())
                    && evaluation.considerMove(service, newcomer) instanceof Verdict.Queue(var request, int to)) {
                best = Optional.of(new Assignment(service, request, record.owner(), to,
                        context.nameOf(newcomer) + " joined and is preferred"));
            }
        }
        return best;
    }

    /**
     * What follows for services that depend on one that came or went.
     *
     * @param leftAlone all that run here without their dependency, whichever that is
     */
    public List<Assignment> dependents(ServiceRecord other, Collection<ServiceName> leftAlone) {
        var concerned = Stream.concat(context.configuration().dependents(other.name()).stream(), leftAlone.stream());
        var following = new ArrayList<ServiceName>();
        var assigned = new ArrayList<Assignment>();
        for (var service : context.configuration().inOrder(concerned)) {
            switch (evaluation.onService(service, other)) {
                case Verdict.Queue(var request, int target) when request == ServiceRequest.STOP ->
                        assigned.add(new Assignment(service, request, context.self(), target,
                                "its dependency is not running"));
                case Verdict.Queue _, Verdict.Disable _, Verdict.Leave _ -> follow(service, other, following);
            }
        }
        assigned.addAll(places(following, "its dependency " + other.name() + " is running"));
        return assigned;
    }

    /** All members have to think of the same starts, also those that are not meant themselves. */
    private void follow(ServiceName service, ServiceRecord other, List<ServiceName> following) {
        boolean depends = context.policy(service).depend().contains(other.name());
        if (depends && other.is(STARTED) && context.record(service).is(STOPPED)
                && !context.record(service).is(DISABLED)) {
            following.add(service);
        }
    }
}
