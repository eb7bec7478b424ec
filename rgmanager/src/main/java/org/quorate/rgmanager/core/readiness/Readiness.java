package org.quorate.rgmanager.core.readiness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.lastrelease.LastRelease;
import org.quorate.time.Moment;

/**
 * The rounds in which all members test whether they are ready for some services: the entry to this package.
 *
 * <p>A member writes its findings before its answer, so all members know them when a round ends. All members follow
 * each round, and so agree on whether a move is still owed.
 */
public final class Readiness {
    /** A member that has not answered by then counts as it did before. */
    public static final Duration LIMIT = Duration.ofSeconds(10);
    /** A member that does not act for a service leaves the question to the one that does for this long. */
    private static final Duration BYSTANDER_DELAY = Duration.ofSeconds(1);
    /** A preview waits no longer than this. The move itself waits for the rest. */
    private static final Duration BEFORE_PREVIEW = Duration.ofSeconds(3);

    private final CoreContext context;
    private final AttributeWrites writes;
    private final OwnTests own;
    /** The open rounds by their ids; each agreement ends them. */
    private final SortedMap<String, Round> rounds = new TreeMap<>();
    /** The services of the next question of this member; empty between events. */
    private final SortedSet<ServiceName> wanted = new TreeSet<>();
    /** The requests that wait for the answers to that question; empty between events. */
    private final List<Request> requests = new ArrayList<>();
    /** The services that wait for a test, and that another member acts for; each with the end of this one's delay. */
    private final SortedMap<ServiceName, Moment> watched = new TreeMap<>();
    /** The previews that wait for a round; each stays for at most {@link #BEFORE_PREVIEW}. */
    private final List<Preview> previews = new ArrayList<>();
    /** The managers of the last agreement. */
    private List<Integer> testers = List.of();
    /** The number of this manager's questions; only grows. */
    private long questions;

    /**
     * One question.
     *
     * @param versions the version of each service's record when this member learned of the question
     * @param silent   the members that have not answered
     */
    private record Round(SortedMap<ServiceName, Long> versions, int configuration, SortedSet<Integer> silent,
            Moment end, List<Request> requests) {}

    /** An administrator's move, with the node id of its named target or 0. A preview has neither service nor target. */
    private record Request(Optional<ServiceName> service, int target, Runnable then) {}

    private record Preview(Moment end, Runnable then) {}

    public Readiness(CoreContext context, AttributeWrites writes) {
        this.context = context;
        this.writes = writes;
        own = new OwnTests(context, writes);
    }

    /** Tests this node for all services, so that starts, which wait for no test, can prefer ready nodes. */
    public void survey() {
        own.survey();
    }

    /**
     * Runs {@code then} once the members have been tested for a service. The managers have agreed.
     *
     * @param target node id of a member whose passed test is enough, or 0. A move is often ordered because the owner
     *               hangs, and then so may the owner's test
     */
    public void after(ServiceName service, int target, Runnable then) {
        wanted.add(service);
        requests.add(new Request(Optional.of(service), target, then));
    }

    /** Runs {@code then} once the members have been tested for these services, or sooner if a test is slow. */
    public void beforePreview(List<ServiceName> services, Runnable then) {
        if (services.isEmpty() || !context.agreed()) {
            then.run();
            return;
        }
        var preview = new Preview(context.now().plus(BEFORE_PREVIEW), then);
        previews.add(preview);
        wanted.addAll(services);
        requests.add(new Request(Optional.empty(), 0, () -> release(preview)));
        context.wake(BEFORE_PREVIEW, new ServicesEvent.ReadinessDue());
    }

    private void release(Preview preview) {
        if (previews.remove(preview)) {
            preview.then().run();
        }
    }

    /** The members whose test holds up a move of a service, as far as this member knows of that move. */
    public List<Integer> awaited(ServiceName service) {
        var members = new TreeSet<Integer>();
        for (var round : context.agreed() ? rounds.values() : List.<Round>of()) {
            if (round.versions().containsKey(service) && context.targets().of(service).equals(Target.TEST)) {
                members.addAll(round.silent());
            }
            round.requests().stream().filter(one -> one.service().equals(Optional.of(service))).forEach(one ->
                    members.addAll(round.silent().contains(one.target()) ? List.of(one.target()) : round.silent()));
        }
        return List.copyOf(members);
    }

    /**
     * Has a service tested if its target waits for that.
     *
     * @param acts whether this member carries out the target
     */
    public void follow(ServiceName service, Target target, boolean acts) {
        if (!target.equals(Target.TEST)) {
            watched.remove(service);
            if (target.lasts()) {
                // The next move may be due much later.
                context.targets().tracks().of(service).tested(false);
            }
        } else if (rounds.values().stream().anyMatch(round -> round.versions().containsKey(service))) {
            watched.remove(service);
        } else if (acts || watched.containsKey(service) && !context.now().isBefore(watched.get(service))) {
            watched.remove(service);
            wanted.add(service);
        } else if (watched.putIfAbsent(service, context.now().plus(BYSTANDER_DELAY)) == null) {
            context.wake(BYSTANDER_DELAY, new ServicesEvent.PlanDue(service));
        }
    }

    /** All managers have reported. Questions and answers of the epoch before may be lost. */
    public void agreed(ReportExchange complete) {
        testers = List.copyOf(complete.managers().keySet());
        watched.clear();
        List.copyOf(rounds.keySet()).forEach(id -> end(id, false));
    }

    /** The group delivers a question or an answer. */
    public void heard(int from, GroupMessage.OfReadiness message) {
        switch (message) {
            case GroupMessage.ReadinessAsked(var id, var services) -> answer(id, services);
            case GroupMessage.ReadinessAnswered(var id) when rounds.containsKey(id) -> {
                var silent = rounds.get(id).silent();
                if (silent.remove(from) && silent.isEmpty()) {
                    end(id, true);
                } else {
                    releaseReady(rounds.get(id));
                }
            }
            case GroupMessage.ReadinessAnswered _ -> { /* its round is over */ }
        }
    }

    private void releaseReady(Round round) {
        var ready = round.requests().stream().filter(one -> context.isOnline(one.target())
                && !round.silent().contains(one.target())
                && PlacementRules.written(context).lack(one.service().orElseThrow(), one.target()).isEmpty()).toList();
        round.requests().removeAll(ready);
        ready.forEach(one -> one.then().run());
    }

    private void answer(String id, List<ServiceName> services) {
        if (!rounds.containsKey(id)) {
            open(id, services);
        }
        var rules = PlacementRules.written(context);
        own.test(services.stream().flatMap(service -> rules.withFollowers(service).stream()).toList(),
                () -> send(new GroupMessage.ReadinessAnswered(id)));
    }

    private Round open(String id, List<ServiceName> services) {
        var versions = new TreeMap<ServiceName, Long>();
        services.forEach(service -> versions.put(service, context.records().version(service)));
        var silent = new TreeSet<>(testers);
        silent.retainAll(context.online());
        rounds.put(id, new Round(versions, context.configuration().version(), silent, context.now().plus(LIMIT),
                new ArrayList<>()));
        context.wake(LIMIT, new ServicesEvent.ReadinessDue());
        return rounds.get(id);
    }

    private void end(String id, boolean counts) {
        var round = rounds.remove(id);
        round.versions().forEach((service, version) -> {
            if (counts && version == context.records().version(service)
                    && round.configuration() == context.configuration().version()) {
                context.targets().tracks().of(service).tested(true);
            }
            context.changes().touch(service);
        });
        round.requests().forEach(one -> one.then().run());
    }

    /** Without an agreement nothing is sent, since the next one ends the round. */
    private void send(GroupMessage.OfReadiness message) {
        if (LastRelease.isIn(context.members().installed())) {
            writes.send(LastRelease.attributeFor(context.self(), message));
        } else if (context.agreed()) {
            context.tell(message);
        }
    }

    /** This node's test has ended, with a line for each service for which it lacks something. */
    public void tested(Map<ServiceName, String> lacks) {
        own.ended(lacks);
    }

    /** The time of a round or of a preview may be up. */
    public void due() {
        rounds.keySet().stream().filter(id -> !context.now().isBefore(rounds.get(id).end())).toList()
                .forEach(id -> end(id, true));
        previews.stream().filter(one -> !context.now().isBefore(one.end())).toList().forEach(this::release);
    }

    /** A few seconds have passed. */
    public void tick() {
        own.tick();
    }

    /** Asks one question for all services that this event has left waiting. */
    public void look() {
        if (!wanted.isEmpty()) {
            String id = context.members().epoch() + "." + context.self() + "." + ++questions;
            open(id, List.copyOf(wanted)).requests().addAll(requests);
            send(new GroupMessage.ReadinessAsked(id, List.copyOf(wanted)));
            wanted.clear();
            requests.clear();
        }
        own.look();
    }
}
