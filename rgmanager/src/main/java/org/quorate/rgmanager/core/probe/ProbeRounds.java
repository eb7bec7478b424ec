package org.quorate.rgmanager.core.probe;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Sighting.Credence;
import org.quorate.rgmanager.core.agreement.GroupMessage.Probe;
import org.quorate.rgmanager.core.agreement.GroupMessage.Probed;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/**
 * Probes by all members. Each publishes its sightings before it says that it is done, so all are known when a round
 * ends. A round does not outlast its epoch; whoever waits for one asks again in the next.
 */
final class ProbeRounds {
    /** A round that all members want is left to the steward for this long. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);
    /** A member waits this long for the version of cluster.conf that it is to probe by. */
    private static final Duration FOR_UPDATE = Duration.ofSeconds(15);
    /** A member still has its disks and programs, so rounds wait this long for the restart of its lost manager. */
    private static final Duration FOR_RESTART = Duration.ofSeconds(10);
    private static final int REMEMBERED = 8;

    private final CoreContext context;
    private final Prober prober;
    /** The rounds that this manager waits for, oldest first. */
    private final List<Wanted> wanted = new ArrayList<>();
    /** The unfinished rounds of this epoch, by their numbers. */
    private final SortedMap<Long, Round> open = new TreeMap<>();
    /** The last {@link #REMEMBERED} shared requests of this epoch; the same on all members. */
    private final Deque<Probe> shared = new ArrayDeque<>();
    /** The members whose manager was lost at the last agreement, each with the end of the wait for it. */
    private final SortedMap<Integer, Moment> restarting = new TreeMap<>();
    /** The number of rounds that have begun in this epoch; the same on all members. */
    private long begun;
    /** Whether a request was added since the last {@link #look} began. */
    private boolean asked;

    /** A request of this manager. */
    private static final class Wanted {
        private final Probe request;
        private final Runnable then;
        /** When to send the request; empty once it was sent or heard in this epoch. */
        private Optional<Moment> sendAt = Optional.empty();
        /** When to go on without the answers; empty for never. */
        private Optional<Moment> limit = Optional.empty();

        Wanted(Probe request, Runnable then) {
            this.request = request;
            this.then = then;
        }
    }

    /** The progress of this node in a round. */
    private enum Stage { AWAITS_UPDATE, PROBING, AWAITS_OTHERS, CONCLUDING, DONE }

    /** One round. */
    private static final class Round {
        private final Probe request;
        private final Moment deadline;
        /** The members that have reported, each with whether that was its last word. */
        private final SortedMap<Integer, Boolean> heard = new TreeMap<>();
        /** This node's readings of each service that it has probed. */
        private final SortedMap<ServiceName, Evidence> own = new TreeMap<>();
        /** The credences that those readings had when they were published. */
        private final SortedMap<ServiceName, List<Optional<Credence>>> published = new TreeMap<>();
        private final OtherReadings others = new OtherReadings();
        private final OtherReadings all = new OtherReadings();
        /** Only moves forward. */
        private Stage stage = Stage.AWAITS_UPDATE;
        /** The number of this node's probes that have not ended. */
        private int running;

        Round(Probe request, Moment deadline) {
            this.request = request;
            this.deadline = deadline;
        }
    }

    ProbeRounds(CoreContext context, Prober prober) {
        this.context = context;
        this.prober = prober;
    }

    /** Runs {@code then} when all members have probed, or when this manager can no longer ask them. */
    void ask(Probe request, Runnable then) {
        wanted.add(new Wanted(request, then));
        schedule(wanted.getLast());
        asked = true;
    }

    /** Waits only so long for a request, if this manager still does. Its round goes on. */
    void limit(Probe request, Duration most) {
        wanted.stream().filter(one -> one.request.equals(request)).forEach(one -> {
            one.limit = Optional.of(context.now().plus(most));
            context.wake(most, new ServicesEvent.RecoveryDue());
        });
    }

    boolean hasNewRequests() {
        return asked;
    }

    private void schedule(Wanted one) {
        boolean defers = one.request.isShared() && context.members().steward() != context.self();
        var due = Stream.concat(Stream.of(defers ? context.now().plus(HEAD_START) : context.now()),
                restarting.values().stream()).reduce((first, other) -> first.isBefore(other) ? other : first);
        one.sendAt = due;
        due.filter(context.now()::isBefore).ifPresent(later ->
                context.wake(context.now().until(later), new ServicesEvent.RecoveryDue()));
    }

    /** The requests that this manager waits for. */
    Stream<Probe> awaited() {
        return wanted.stream().map(one -> one.request);
    }

    void agreed() {
        var lost = context.members().lost();
        restarting.keySet().retainAll(lost);
        lost.forEach(node -> restarting.putIfAbsent(node, context.now().plus(FOR_RESTART)));
        open.clear();
        shared.clear();
        begun = 0;
        wanted.forEach(this::schedule);
    }

    void heard(Probe request) {
        if (request.isShared()) {
            if (shared.contains(request)) {
                return;
            }
            shared.add(request);
            if (shared.size() > REMEMBERED) {
                shared.remove();
            }
        }
        open.put(++begun, new Round(request, context.now().plus(FOR_UPDATE)));
        if (prober.newest().version() < request.version()) {
            context.wake(FOR_UPDATE, new ServicesEvent.RecoveryDue());
        }
    }

    void heard(int from, Probed report) {
        var round = open.get(report.round());
        if (round != null) {
            round.heard.put(from, report.last());
            round.all.add(report);
            report.inactive().forEach(prober.credibility()::wasInactiveElsewhere);
            report.suspect().stream().flatMap(answer -> Reading.activeIn(answer).stream())
                    .forEach(prober.credibility()::passedOnStandby);
            if (from != context.self() && round.stage != Stage.DONE) {
                round.others.add(report);
            }
        }
    }

    /** Whether a round can be had, now or once the managers agree. */
    boolean arePossible() {
        return prober.mayProbe();
    }

    void look() {
        asked = false;
        if (wanted.isEmpty() && open.isEmpty()) {
            return;
        }
        end(one -> one.limit.filter(limit -> !context.now().isBefore(limit)).isPresent());
        if (!arePossible()) {
            open.clear();
            end(_ -> true);
        } else if (context.agreed()) {
            new TreeMap<>(open).forEach(this::advance);
            end(one -> one.sendAt.isPresent() && shared.contains(one.request)
                    && open.values().stream().noneMatch(round -> round.request.equals(one.request)));
            wanted.forEach(this::sendIfDue);
        }
    }

    private void sendIfDue(Wanted one) {
        if (one.sendAt.isPresent() && shared.contains(one.request)) {
            one.sendAt = Optional.empty();
        } else if (one.sendAt.filter(due -> !context.now().isBefore(due)).isPresent()) {
            one.sendAt = Optional.empty();
            context.tell(one.request);
        }
    }

    private void advance(long number, Round round) {
        boolean current = prober.newest().version() >= round.request.version();
        if (round.stage == Stage.AWAITS_UPDATE && (current || !context.now().isBefore(round.deadline))) {
            if (!current) {
                context.say(Weight.WARNING, "this node lacks version " + round.request.version()
                        + " of cluster.conf, and cannot probe what that adds");
            }
            probe(round, Stage.PROBING, round.request.services());
        }
        if (round.stage == Stage.PROBING && round.running == 0) {
            var report = OtherReadings.of(number, round.own.values());
            round.stage = report.last() ? Stage.DONE : Stage.AWAITS_OTHERS;
            context.tell(report);
        }
        if (round.stage == Stage.AWAITS_OTHERS && round.heard.keySet().containsAll(context.online())) {
            round.own.values().forEach(round.others::applyTo);
            probe(round, Stage.CONCLUDING, round.own.keySet().stream()
                    .filter(service -> !round.own.get(service).credences().equals(round.published.get(service)))
                    .toList());
        }
        if (round.stage == Stage.CONCLUDING && round.running == 0) {
            round.stage = Stage.DONE;
            context.tell(new Probed(number, List.of(), true, List.of(), new TreeMap<>()));
        }
        if (round.stage == Stage.DONE
                && context.online().stream().allMatch(node -> round.heard.getOrDefault(node, false))) {
            open.remove(number);
            context.startProbes().probed(round.request.services());
            round.request.services().forEach(one -> context.startProbes().noteOpen(one, isOpen(round, one)));
            end(one -> one.request.equals(round.request));
        }
    }

    /** Whether a script's program may also run on a standby. Only a probe after the owner has stopped it can tell. */
    private boolean isOpen(Round round, ServiceName service) {
        return prober.scope(service, round.request.purpose()).unshared().anyMatch(use -> Credibility.isInQuestion(use)
                && round.all.leavesOpen(use) && !prober.credibility().isAlwaysActive(use));
    }

    /** An owner first tells the identities that the others need for their own readings. */
    private void probe(Round round, Stage stage, List<ServiceName> services) {
        var owed = services.stream().filter(prober::owesIdentity).toList();
        round.stage = stage;
        round.running = owed.size() + services.size();
        owed.forEach(service -> prober.probe(service, ProbePurpose.IDENTITY, _ -> round.running--));
        services.forEach(service -> prober.probe(service, round.request.purpose(), evidence -> {
            round.own.put(service, evidence);
            round.published.put(service, evidence.credences());
            round.running--;
        }));
    }

    private void end(Predicate<Wanted> over) {
        var ended = wanted.stream().filter(over).toList();
        wanted.removeAll(ended);
        ended.forEach(one -> one.then.run());
    }
}
