package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ProbePurpose;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.change.ChangeScope;
import org.quorate.rgmanager.core.lifecycle.Dump;
import org.quorate.rgmanager.core.lifecycle.Emergency;
import org.quorate.rgmanager.core.lifecycle.EpochSync;
import org.quorate.rgmanager.core.lifecycle.ManagerLifecycle;
import org.quorate.rgmanager.core.lifecycle.ManagerWaits;
import org.quorate.rgmanager.core.lifecycle.OutdatedServices;
import org.quorate.rgmanager.core.lifecycle.Phase;
import org.quorate.rgmanager.core.lifecycle.Reconfiguration;
import org.quorate.rgmanager.core.lifecycle.RecordUpdates;
import org.quorate.rgmanager.core.lifecycle.StartupRecovery;
import org.quorate.rgmanager.core.order.Answers;
import org.quorate.rgmanager.core.order.HandsOffNode;
import org.quorate.rgmanager.core.order.JointShutdown;
import org.quorate.rgmanager.core.order.OrderCalls;
import org.quorate.rgmanager.core.order.OrderRequests;
import org.quorate.rgmanager.core.order.PauseEnds;
import org.quorate.rgmanager.core.order.RequestRouter;
import org.quorate.rgmanager.core.order.Settling;
import org.quorate.rgmanager.core.order.StoredOrders;
import org.quorate.rgmanager.core.placement.PlacementMemory;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.recovery.EventMaster;
import org.quorate.rgmanager.core.recovery.FailedServiceRecovery;
import org.quorate.rgmanager.core.recovery.Maintenance;
import org.quorate.rgmanager.core.recovery.Reconciler;
import org.quorate.rgmanager.core.recovery.StopFailureFencing;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.report.Facts;
import org.quorate.rgmanager.core.report.ResourceFacts;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.worker.EarlyChecks;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.rgmanager.lastrelease.LastRelease;
import org.quorate.time.Moment;

/**
 * Decides which services run on this member, and sees to it: what is left behind is cleaned up, then the manager takes
 * part while the cluster is quorate, and stops everything when it is not.
 *
 * <p>One thread owns it; nothing in it blocks.
 */
public final class Services {
    /** The delay after which a postponed configuration is offered again. */
    private static final Duration CONFIGURED_AGAIN = Duration.ofSeconds(1);
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(5);

    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final ManagerWaits waits;
    private final Workers workers;
    private final EventMaster events;
    private final RequestRouter router;
    private final RecordUpdates records;
    private final StoredOrders orders;
    private final Answers answers;
    private final Reconfiguration reconfiguration;
    private final ManagerLifecycle part;
    private final StopFailureFencing fencing;
    private final FailedServiceRecovery failed;
    private final Maintenance maintenance;
    private final EpochSync agreement;
    private final Emergency emergency;
    private final StartupRecovery leftBehind;
    private final Replication replication;
    private final Facts facts;
    private final Probes probes;
    private final Readiness readiness;
    private final Reconciler reconciler;
    private final HandsOffNode handsOff;
    private final OutdatedServices outdated;
    private final Settling settling;
    private final OrderRequests orderRequests;
    private final OrderCalls orderCalls;
    private final JointShutdown shutdown;
    private final PauseEnds pauseEnds;

    /**
     * A manager that knows nothing yet.
     *
     * @param self          node id of this member
     * @param configuration the services
     * @param now           the present moment
     * @param wallSeconds   wall-clock time of that moment, seconds since 1970
     */
    public Services(int self, ServiceConfiguration configuration, Moment now, long wallSeconds) {
        context = new CoreContext(self, configuration, now, wallSeconds);
        peerCalls = new PeerCalls(context);
        workers = new Workers(context, peerCalls, new Worker.Endings() {
            @Override
            public void ended(ServiceName service, Job job, Answer answer) {
                jobEnded(service, job, answer);
            }

            @Override
            public void stoppedInEmergency(ServiceName service, boolean success) {
                emergency.stopped(service, success);
            }
        });
        events = new EventMaster(context, peerCalls);
        replication = new Replication(context, workers, peerCalls);
        context.health().alarms().writeBy(replication.attributes()::send);
        facts = new Facts(context, replication);
        probes = new Probes(context, workers, replication.attributes());
        readiness = new Readiness(context, replication.attributes());
        orders = new StoredOrders(context, replication.attributes());
        answers = new Answers(context, orders);
        reconciler = new Reconciler(context, workers, peerCalls, events, replication, readiness);
        router = new RequestRouter(context, workers, peerCalls, events, replication, answers, probes, readiness);
        reconfiguration = new Reconfiguration(context, workers, this::configured, this::hasMissed);
        records = new RecordUpdates(context, workers, orders, events, probes);
        handsOff = new HandsOffNode(context, workers, replication.attributes());
        outdated = new OutdatedServices(context, workers, replication.attributes());
        part = new ManagerLifecycle(context, workers, handsOff);
        fencing = new StopFailureFencing(context, workers);
        failed = new FailedServiceRecovery(context);
        maintenance = new Maintenance(context, events, fencing::isUnderWay);
        settling = new Settling(context, peerCalls, workers, reconciler, replication, readiness, handsOff,
                () -> reconfiguration.isUnderWay() || probes.holdsUpdate(),
                () -> events.isBusy() || fencing.isUnderWay());
        orderRequests = new OrderRequests(context, peerCalls, router, answers, settling, probes, readiness);
        orderCalls = new OrderCalls(context, peerCalls, workers, orders, replication, probes.sightings(), settling);
        pauseEnds = new PauseEnds(context, router, orderRequests, answers);
        shutdown = new JointShutdown(context, router, answers);
        agreement = new EpochSync(context, peerCalls, workers, records, part, reconciler, events, maintenance,
                replication, orders, handsOff, probes, readiness);
        waits = new ManagerWaits(context, peerCalls, workers, agreement);
        emergency = new Emergency(context, peerCalls, workers, records, reconfiguration, agreement, part, handsOff);
        leftBehind = new StartupRecovery(context, workers, records, agreement, emergency, part, handsOff);
    }

    /** Prepares this manager for a prediction: it sends whole reports, which that replaces, and probes nothing. */
    public Services forPrediction(PlacementMemory memory) {
        reconciler.inherit(memory);
        probes.enterPrediction();
        agreement.reportWhole();
        return this;
    }

    /** Handles one event, and returns the effects to carry out. */
    public List<ServicesEffect> on(ServicesEvent event, Moment now) {
        context.at(now);
        switch (event) {
            case ServicesEvent.Began began -> begin(began);
            case ServicesEvent.EpochInstalled(var epoch) -> install(epoch);
            case ServicesEvent.NodeFenced fenced -> {
                records.fenced(fenced.node(), fenced.through());
                handsOff.switchedOff().fenced(fenced);
            }
            case ServicesEvent.Told(long epoch, int from, var message) -> told(epoch, from, message);
            case ServicesEvent.LockGranted(var service, long number) -> workers.of(service).granted(number);
            case ServicesEvent.LockRefused(var service, long number, var why) ->
                    workers.of(service).lockWait().refused(number, why);
            case ServicesEvent.ArrivalAnswered(var service, long number, boolean granted, var why) ->
                    workers.of(service).arrivalAnswered(number, granted, why);
            case ServicesEvent.PartGranted(var part, long number) -> context.parts().granted(part, number);
            case ServicesEvent.PartRefused(var part, long number, var why) ->
                    context.parts().refused(part, number, why);
            case ServicesEvent.AgentEnded ended -> agentEnded(ended);
            case ServicesEvent.Asked(long client, var request) -> router.clientAsks(client, request);
            case ServicesEvent.Ordered(long client, ServiceOrder.ShutDown(var nodes)) -> shutdown.asked(client, nodes);
            case ServicesEvent.Ordered(long client, var order) -> orderRequests.asked(client, order);
            case ServicesEvent.FactsAsked(long client) -> facts.asked(client);
            case ServicesEvent.ResourcesAsked(long client) ->
                    context.put(new ServicesEffect.AnswerResources(client, new ResourceFacts(context, workers).all()));
            case ServicesEvent.PatienceOver(long client) -> router.patienceOver(client);
            case ServicesEvent.Configured(var next) -> {
                leftBehind.offered(next.version());
                probes.beforeUpdate(next, () -> configure(next));
            }
            case ServicesEvent.EndAsked() -> endInOrder();
            case ServicesEvent.DumpAsked() ->
                    context.put(new ServicesEffect.WriteDump(new Dump(context, workers).text(part.phase())));
            case ServicesEvent.ClusterLost(var why) -> clusterLost(why);
            case ServicesEvent.CheckDue(var service) -> workers.of(service).checks().due();
            case ServicesEvent.ProcessExited(var service, var node) ->
                    workers.of(service).checkEarly(node, EarlyChecks.Sign.PROCESS_EXITED);
            case ServicesEvent.ProgramStarted(var service, var node) ->
                    workers.of(service).checks().programStarted(node);
            case ServicesEvent.HealthAnswered answer -> workers.of(answer.service()).checks().healthAnswered(answer);
            case ServicesEvent.AddressRemoved(var service, var node) ->
                    workers.of(service).checkEarly(node, EarlyChecks.Sign.ADDRESS_REMOVED);
            case ServicesEvent.LockLate(var service, long number) -> workers.of(service).lockWait().late(number);
            case ServicesEvent.HandoverLate(var service, long number) -> workers.of(service).handover().late(number);
            case ServicesEvent.RecoveryDue(), ServicesEvent.AgentsDue(), ServicesEvent.KeepersDue() -> {
                // These are handled below, as after every event.
            }
            case ServicesEvent.WatchDue() -> watch();
            case ServicesEvent.CheckInTheWay(var service) -> workers.of(service).checks().endIfInTheWay();
            case ServicesEvent.PauseOver(var service, long number) -> workers.of(service).pauseOver(number);
            case ServicesEvent.ScriptSaid(long number, var line) -> events.scriptSaid(number, line);
            case ServicesEvent.ScriptEnded(long number, int code) -> events.scriptEnded(number, code);
            case ServicesEvent.ScriptLate(long number, long answers) -> events.scriptLate(number, answers);
            case ServicesEvent.EventStepDue(long number) -> events.stepDue(number);
            case ServicesEvent.StopLate(long number) -> emergency.late(number);
            case ServicesEvent.AttributesRead(var copy) -> context.attributes().load(copy);
            case ServicesEvent.AttributesWritten(var copy) -> replication.attributes().storage().written(copy);
            case ServicesEvent.KeepersRecorded named -> replication.attributes().storage().recorded(named);
            case ServicesEvent.AgentAsked(long client, var write) -> replication.agentAsks(client, write);
            case ServicesEvent.CheckEnded(var check, boolean passes) ->
                    replication.attributes().keep(AttributeNames.check(check), Optional.of(passes ? "1" : "0"));
            case ServicesEvent.ReadinessTested(var lacks) -> readiness.tested(lacks);
            case ServicesEvent.ReadinessDue() -> readiness.due();
            case ServicesEvent.PlanDue(var service) -> context.changes().touch(service);
        }
        do {
            lookAtChanges();
        } while (context.parts().hasWoken() || workers.mayEndPauses() || reconciler.hasWork() || probes.hasWork());
        if (!fencing.isUnderWay()) {
            part.endIfLeft();
        }
        if (leftBehind.isKnown()) {
            // What was stopped is not to be operated by its old configuration again.
            records.rememberKept();
        }
        readiness.look();
        facts.look();
        context.calls().dispatch();
        return context.takeEffects();
    }

    /** Any of these may wake a service that waits for a lock, as a configuration does when it comes into use. */
    private void lookAtChanges() {
        for (var woken = context.parts().takeWoken(); !woken.isEmpty(); woken = context.parts().takeWoken()) {
            woken.forEach(service -> workers.find(service).ifPresent(Worker::lookAtLock));
        }
        workers.endPauses();
        leftBehind.look();
        probes.look();
        router.look();
        orderRequests.look();
        orderCalls.look();
        shutdown.look();
        reconfiguration.look();
        failed.look();
        fencing.look();
        maintenance.look();
        handsOff.look();
        outdated.look();
        reconciler.look();
        orders.look();
        replication.look();
        events.look();
        answers.look();
    }

    /**
     * What a look at all services finds to do that {@link #on}, which looks only at the changed ones, has missed: a
     * line each. Always empty. It is too slow to be an assertion, so tests and the simulator call it between events.
     */
    public List<String> overlooked() {
        return Stream.concat(context.changes().overlooked().stream(), workers.overlooked().stream()).toList();
    }

    /** The services for which something is due or under way, a line each. For tests, like {@link #overlooked}. */
    public List<String> unsettled() {
        return context.services().stream().flatMap(service -> Stream.of(context.targets().of(service))
                .filter(target -> !target.isAtRest() || target instanceof Target.Wait wait
                        && wait.reason() == Target.Reason.BUSY).map(target -> service + ": " + target)).toList();
    }

    /** The running services that stay where they are because a better node is not ready, a line each. */
    public List<String> awaitingReadiness() {
        return context.declared().stream().filter(service -> context.record(service).is(ServiceState.STARTED))
                .flatMap(service -> context.targets().of(service) instanceof Target.Wait wait
                        && wait.reason() == Target.Reason.NOT_READY
                        ? Stream.of(service + " stays on " + context.nameOf(context.record(service).owner())
                                + ", and waits for " + wait.what()) : Stream.empty()).toList();
    }

    /** The answer for cmand, between two events. */
    public Pulse.Waits waits(PulseQuestion question) {
        return waits.answer(question);
    }

    /** The name of a node by the configuration in use. */
    public String nameOf(int node) {
        return context.nameOf(node);
    }

    /** The state that this manager shares with the others, for predictions. */
    public ManagerSnapshot snapshot() {
        return ManagerSnapshot.of(context);
    }

    /** The services and instances that run on here without their locks, because this node is hands-off. */
    public List<ServiceName> leftRunning() {
        return List.copyOf(handsOff.unlocked());
    }

    private void begin(ServicesEvent.Began began) {
        leftBehind.begin(began);
        readiness.survey();
        context.wake(WATCH_INTERVAL, new ServicesEvent.WatchDue());
    }

    private boolean hasMissed(int version) {
        return leftBehind.hasMissed(version);
    }

    private void watch() {
        probes.tick();
        if (probes.disks().takeRelisted()) {
            readiness.survey();
        }
        readiness.tick();
        pauseEnds.tick();
        context.calls().reportSlow();
        reconfiguration.reportWaits();
        context.wake(WATCH_INTERVAL, new ServicesEvent.WatchDue());
    }

    private void jobEnded(ServiceName service, Job job, Answer answer) {
        if (job.isRemoteStart()) {
            workers.of(service).handover().withdraw("its start was refused");
        }
        replication.jobEnded(service, job, answer);
        router.jobEnded(service, job, answer);
        reconciler.jobEnded(service, job, answer);
        reconfiguration.ended(service, job, answer.result());
        if (part.is(Phase.CLEANING) && answer.result() == ServiceResult.SUCCESS) {
            probes.cleaned(service);
        }
        leftBehind.ended(service, answer.result());
    }

    private void install(Epoch epoch) {
        context.steps().installed(epoch);
        agreement.install(epoch);
        failed.installed(epoch);
        handsOff.switchedOff().installed(epoch);
        if (epoch.quorate()) {
            agreement.begin();
            part.joinIfReady();
        } else if (leftBehind.isKnown() && !part.is(Phase.CLEANING)
                && (!part.is(Phase.WAITING) || workers.holdsAny())) {
            emergency.declare("#1: Quorum Dissolved");
        }
    }

    private void told(long epoch, int from, GroupMessage message) {
        if (!agreement.hears(epoch)) {
            return;
        }
        settling.heard(message);
        switch (message) {
            case GroupMessage.Reporting report -> agreement.reported(from, report);
            case GroupMessage.Write write -> {
                records.written(from, write);
                reconfiguration.written(write.record().name());
                fencing.written(from, write);
            }
            case GroupMessage.Ask ask -> {
                ask.calls().forEach(call -> replication.heard(from, call));
                ask.orders().stream().findFirst().ifPresentOrElse(call -> orderCalls.heard(from, ask, call),
                        () -> router.peerAsks(from, ask));
            }
            case GroupMessage.Probe request -> {
                probes.heard(request);
                if (request.purpose() == ProbePurpose.SURVEY) {
                    readiness.survey();
                }
            }
            case GroupMessage.Probed report -> probes.heard(from, report);
            case GroupMessage.Reply reply -> peerCalls.onReply(reply);
            case GroupMessage.LockStarts(boolean locked) -> {
                records.lockStarts(locked);
                router.startsLocked(from, locked);
            }
            case GroupMessage.Handled(var what) -> events.handled(what);
            case GroupMessage.OrderWaits(var service) -> context.health().orderHeard(service);
            case GroupMessage.Decided(var service, long number, var last) -> {
                last.stream().filter(one -> one.number() > context.history().number(service))
                        .forEach(one -> context.steps().decided(service, one));
                context.history().add(service, last);
                context.history().reached(service, number);
            }
            case GroupMessage.Maintained(boolean on, boolean soft) -> maintenance.told(from, on, soft);
            case GroupMessage.SetAttribute write -> {
                replication.attributes().delivered(from, write);
                orders.delivered(write.attribute());
                LastRelease.messageIn(write.attribute()).ifPresent(meant -> readiness.heard(from, meant));
            }
            case GroupMessage.OfTurn _ -> throw new AssertionError("TurnRelay takes this message");
            case GroupMessage.OfReadiness round -> readiness.heard(from, round);
            case GroupMessage.ShutDown(var nodes) -> {
                if (shutdown.heard(nodes)) {
                    endInOrder();
                }
            }
            case GroupMessage.AttributesStored(var stamp) -> replication.attributes().storage().stored(from, stamp);
            case GroupMessage.ForceAttributes order -> replication.forced(order);
            case GroupMessage.Exiting() -> {
                context.say(Weight.EVENT, "Member " + from + " shutting down");
                context.members().exits(from);
                context.changes().touchAll();
            }
        }
    }

    private void agentEnded(ServicesEvent.AgentEnded ended) {
        context.calls().ended(ended.service());
        if (!replication.notified(ended.service()) && !probes.agentEnded(ended)) {
            workers.of(ended.service()).agentEnded(ended);
        }
        // It may have been what another service's traversal waits for.
        context.calls().takeHeldUp().forEach(service -> workers.of(service).resume());
    }

    private void configured(ServiceConfiguration old) {
        context.history().keep(context.services());
        context.troubles().keep(context.services());
        records.remember();
        orders.withdrawRemoved(old);
        context.health().alarms().endRemoved();
        probes.configured(old);
        readiness.survey();
        endRetryDelays(old);
        orders.removed(old.declared().stream().filter(service -> !context.configuration().has(service)));
    }

    /** A changed definition may be the repair, so its start does not wait for the failures of the old one. */
    private void endRetryDelays(ServiceConfiguration old) {
        context.services().stream().filter(service -> context.note(service).rounds() > 0
                        && !ChangeScope.isSame(old, context.configuration(), service))
                .forEach(context.records()::forgetFailedStarts);
    }

    private void configure(ServiceConfiguration next) {
        if (context.ending()) {
            return;
        }
        // Before the first epoch, or without its lock, nothing can be written of a service that would have to stop.
        boolean tooEarly = workers.holdsAny() && !context.members().isKnown() || !handsOff.unlocked().isEmpty();
        if (workers.inEmergency() || part.is(Phase.CLEANING) || tooEarly) {
            // A running stop has to finish by the configuration that started the service.
            context.wake(CONFIGURED_AGAIN, new ServicesEvent.Configured(next));
        } else {
            reconfiguration.begin(next);
        }
    }

    private void endInOrder() {
        if (!context.ending()) {
            context.say(Weight.EVENT, "Shutting down");
        }
        part.isToEnd("Shutdown complete, exiting");
        reconfiguration.giveUp();
        workers.each(Worker::goOn);
        switch (part.phase()) {
            case CLEANING, EMERGENCY, LEAVING, ENDED -> { /* it ends when that is over */ }
            case WAITING, JOINING -> {
                if (workers.holdsAny()) {
                    emergency.declare("rgmanager is shutting down before it has joined");
                } else {
                    part.end("nothing ran here");
                }
            }
            case MEMBER -> {
                part.enter(Phase.LEAVING);
                if (context.agreed()) {
                    part.leave();
                }
            }
        }
    }

    private void clusterLost(String why) {
        part.isLost(why);
        agreement.install(Epoch.NONE);
        if (part.is(Phase.CLEANING) && !leftBehind.isKnown()) {
            part.end(why);
        }
        emergency.declare(why);
    }
}
