package org.quorate.rgmanager.core.order;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.recovery.Reconciler;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.report.Explanations;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.worker.Workers;

/**
 * The question whether the cluster has settled. Each manager judges its own work, and the {@link Target} of each
 * service that it acts for. The cluster has settled if all say so, and none has told the others anything meanwhile. A
 * message that was sent before an answer is also delivered before it, so no work can be on its way between managers.
 */
public final class Settling {
    private static final Answer SETTLED = new Answer(ServiceResult.SUCCESS, 0, "");
    /** After this time, a new resource is taken to be held up by its use elsewhere, which only a person ends. */
    private static final Duration GROWTH = Duration.ofSeconds(30);
    /** Of two answers, the one that says more comes last. */
    private static final Comparator<Answer> BY_WEIGHT = Comparator
            .<Answer, Boolean>comparing(answer -> answer.result() == ServiceResult.TRY_AGAIN)
            .thenComparing(answer -> answer.result() == ServiceResult.WARNING)
            .thenComparing(answer -> !answer.why().isEmpty());

    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final Workers workers;
    private final Reconciler reconciler;
    private final Replication replication;
    private final Readiness readiness;
    private final HandsOffNode handsOff;
    private final BooleanSupplier reconfiguring;
    private final BooleanSupplier deciding;
    /** How many messages that may bring work were delivered; only grows. */
    private long messages;
    /** The manager that last said no. It is asked first, which spares the others while it stays busy. */
    private int lastBusy;

    /** One question, with {@link #messages} at its beginning and the managers that it has gone to. */
    private record Round(OrderCall call, long messages, SortedSet<Integer> asked, Consumer<Answer> then) {}

    /**
     * Nothing is asked yet.
     *
     * @param reconfiguring whether another configuration waits here, or is being taken into use
     * @param deciding      whether this manager handles an event, or a failed stop
     */
    public Settling(CoreContext context, PeerCalls peerCalls, Workers workers, Reconciler reconciler,
            Replication replication, Readiness readiness, HandsOffNode handsOff, BooleanSupplier reconfiguring,
            BooleanSupplier deciding) {
        this.readiness = readiness;
        this.handsOff = handsOff;
        this.context = context;
        this.peerCalls = peerCalls;
        this.workers = workers;
        this.reconciler = reconciler;
        this.replication = replication;
        this.reconfiguring = reconfiguring;
        this.deciding = deciding;
    }

    /** A reply brings no work of its own: the manager that awaits it is busy until then. */
    public void heard(GroupMessage message) {
        boolean idle = message instanceof GroupMessage.Reply || message instanceof GroupMessage.Decided
                || message instanceof GroupMessage.Ask ask && PeerCalls.namesNoService(ask)
                && ask.orders().stream().allMatch(order -> order.kind() == OrderCall.Kind.CHECK_SETTLED
                        || order.kind() == OrderCall.Kind.RUN_CHECKS);
        messages += idle ? 0 : 1;
    }

    /** Asks one manager after the other; {@code then} gets TRY_AGAIN unless the cluster has settled. */
    void check(int version, List<ServiceOrder.CheckChange> change, Consumer<Answer> then) {
        askNext(new Round(new OrderCall(OrderCall.Kind.CHECK_SETTLED, "",
                Math.max(version, context.configuration().version()), change), messages, new TreeSet<>(), then),
                SETTLED);
    }

    private void askNext(Round round, Answer soFar) {
        var managers = context.members().managers().keySet();
        var next = Stream.concat(Stream.of(lastBusy).filter(managers::contains), managers.stream())
                .filter(node -> !round.asked().contains(node)).findFirst();
        if (next.isEmpty()) {
            round.then().accept(messages == round.messages() || soFar.result() == ServiceResult.TRY_AGAIN ? soFar
                    : busy("the services are still changing"));
            return;
        }
        round.asked().add(next.get());
        peerCalls.order(next.get(), round.call(), answer -> {
            // A busy manager must not hide a failure on another.
            boolean seeksFailure = answer.result() == ServiceResult.TRY_AGAIN && !round.call().change().isEmpty();
            if (seeksFailure || answer.result() == ServiceResult.SUCCESS || answer.result() == ServiceResult.WARNING) {
                askNext(round, Collections.max(List.of(soFar, answer), BY_WEIGHT));
            } else if (answer.result() == ServiceResult.TRY_AGAIN || answer.result() == ServiceResult.NO_NODE) {
                lastBusy = next.get();
                round.then().accept(busy(answer.why()));
            } else {
                round.then().accept(answer);
            }
        });
    }

    /** The answer of this manager. */
    Answer verdict(OrderCall call) {
        if (call.change().isEmpty()) {
            return verdict(call.number(), new TouchedUnits(context, Touched.ALL));
        }
        var change = call.change().getFirst();
        var touched = new TouchedUnits(context, change.touched());
        var began = context.now().plus(Duration.ofMillis(-change.ageMillis()));
        var failure = context.findings().failure(touched::isNamed, change.configVersion(), began);
        if (failure.isPresent()) {
            return new Answer(ServiceResult.FAILURE, context.self(), failure.get().line());
        }
        var answer = verdict(call.number(), touched);
        if (answer.result() == ServiceResult.TRY_AGAIN) {
            return answer;
        }
        var growing = workers.services().stream().filter(touched::isNamed)
                .flatMap(unit -> workers.of(unit).growthAwaited().map(waited -> ofGrowth(unit, waited)).stream())
                .max(BY_WEIGHT);
        if (growing.isPresent()) {
            return growing.get();
        }
        var unchecked = workers.services().stream().filter(touched::isNamed)
                .filter(unit -> workers.of(unit).checks().awaitsPass(began)).toList();
        unchecked.forEach(unit -> workers.of(unit).checks().beginTrial(began));
        return unchecked.isEmpty() ? answer
                : busy(unchecked.getFirst() + " has yet to pass a check on " + context.nameOf(context.self()));
    }

    /** A changed resource starts only after its lock and the members' probes, and that start can still fail. */
    private Answer ofGrowth(ServiceName unit, Duration waited) {
        String why = unit + " has yet to start a new or changed resource on " + context.nameOf(context.self());
        return waited.compareTo(GROWTH) < 0 ? busy(why)
                : new Answer(ServiceResult.WARNING, 0, why + ", which may be in use elsewhere");
    }

    private Answer verdict(long version, TouchedUnits touched) {
        String here = context.nameOf(context.self());
        if (context.ending()) {
            return busy("rgmanager on " + here + " is shutting down");
        }
        if (!context.victims().isEmpty()) {
            return busy(context.nameOf(context.victims().getFirst()) + " failed and is not fenced yet");
        }
        if (context.configuration().version() < version || reconfiguring.getAsBoolean()) {
            return busy(here + " has not finished applying the newest cluster.conf");
        }
        var mine = context.services().stream().filter(touched::includes).filter(reconciler::actsFor).toList();
        return mine.stream().filter(service -> !context.targets().of(service).lasts()).findFirst().map(this::words)
                .or(() -> workers.services().stream().filter(touched::includes)
                        .filter(service -> workers.of(service).hasRequests()).findFirst()
                        .map(service -> here + " is operating on " + service))
                .or(() -> replication.underWay(touched::includes)).or(handsOff::underWay)
                .or(() -> Optional.of(here + " is handling an event").filter(_ -> deciding.getAsBoolean()))
                .map(Settling::busy).or(() -> handsOff.warning().filter(_ -> touched.includesThisNode())
                        .map(why -> new Answer(ServiceResult.WARNING, 0, why)))
                .orElseGet(() -> mine.stream().map(this::remark).max(BY_WEIGHT).orElse(SETTLED));
    }

    /** What an administrator should know of a service that has settled. */
    private Answer remark(ServiceName service) {
        var record = context.record(service);
        int owner = record.owner();
        boolean stuck = owner != 0 && (!context.isOnline(owner) || context.isMaintained(owner)
                || context.ban(service, owner).isPresent());
        var seen = new SightingRules(context, service);
        boolean stray = !record.is(DISABLED) && !record.frozen()
                && seen.againstRestart().or(seen::hung).isPresent()
                && seen.strays().noneMatch(copy -> context.isHandsOff(copy.node()));
        if (record.is(FAILED) || stuck || stray) {
            return new Answer(ServiceResult.WARNING, 0, words(service));
        }
        boolean waits = context.configuration().replicated().has(service)
                ? Replication.whyDown(context, service).isPresent()
                : context.targets().of(service) instanceof Target.Wait;
        return waits ? new Answer(ServiceResult.SUCCESS, 0, words(service)) : SETTLED;
    }

    private String words(ServiceName service) {
        var record = context.record(service);
        String waitsFor = new Explanations(context, readiness, service).waitsFor();
        return service + " is " + ServicePhrases.state(record.state())
                + (record.holder() == 0 ? "" : " on " + context.nameOf(record.holder()))
                + (waitsFor.isEmpty() ? "" : ", and waits for " + waitsFor);
    }

    private static Answer busy(String why) {
        return new Answer(ServiceResult.TRY_AGAIN, 0, why);
    }
}
