package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.plan.Plan;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.time.Moment;

/** This node's part in one service with instances: it serves the calls of plans, and makes its failures known. */
final class LocalInstance {
    /** Some agents elect in their checks, so those come this often while there is no primary. */
    private static final Duration ELECTION = Duration.ofSeconds(1);
    /**
     * Clients wait during a switchover, and a check would hold up its next call. So none begins this soon after one.
     */
    private static final Duration NEXT_CALL = Duration.ofSeconds(3);
    /** How long no check begins after the last call of a switchover, while the replicas connect. */
    private static final Duration LAST_CALL = Duration.ofSeconds(1);

    private final CoreContext context;
    private final Workers workers;
    private final PeerCalls peers;
    private final AttributeWrites attributes;
    private final Instances instances;
    private final ServiceName service;
    private final ServiceName instance;
    private final Notifications notifications;
    private final LocalDefinition definition;
    /** The CHECKED and PROMOTED calls that are not answered yet. */
    private final Map<PeerCalls.Key, PlanCall.Phase> awaited = new LinkedHashMap<>();
    /** The next check of an election is not before this. */
    private Moment nextElection = Moment.START;
    /** Whether the primary was told to stop for the instance's stop that waits now. */
    private boolean primaryTold;
    /** Whether all promotions of the primary's current or last start have succeeded. */
    private boolean promoted;
    /** Present exactly while the instance's checks are held for a switchover. */
    private Optional<Moment> heldUntil = Optional.empty();

    LocalInstance(Instances instances, Workers workers, PeerCalls peers, AttributeWrites attributes) {
        this.instances = instances;
        this.workers = workers;
        this.peers = peers;
        this.attributes = attributes;
        context = instances.context();
        service = instances.service();
        instance = instances.on(context.self());
        notifications = new Notifications(context, instance);
        definition = new LocalDefinition(instances, workers, attributes);
    }

    LocalDefinition definition() {
        return definition;
    }

    Notifications notifications() {
        return notifications;
    }

    /** The coordinator asks for a call of a plan. */
    void asked(PeerCalls.Key key, GroupMessage.Ask ask, PlanCall call) {
        if (call.plan().switchesOver()) {
            var hold = call.step() == Plan.Step.PROMOTE && call.phase() == PlanCall.Phase.POST ? LAST_CALL : NEXT_CALL;
            heldUntil = Optional.of(context.now().plus(hold));
            workers.of(instance).checks().hold();
            context.wake(hold, new ServicesEvent.PlanDue(service));
        }
        switch (call.phase()) {
            case PRE, POST -> workers.of(instance).configuration().filter(_ -> instances.runs(context.self()))
                    .ifPresentOrElse(by -> notifications.begin(call, by, () -> answer(key, ServiceResult.SUCCESS)),
                            () -> answer(key, ServiceResult.NO));
            case RUN -> {
                notifications.cancel();
                if (call.step() == Plan.Step.START && !instances.mayRun(context.self())) {
                    setFault(instance, Optional.empty());
                }
                promoted &= call.step() != Plan.Step.PROMOTE;
                context.units().begin(ask.service(), call.plan());
                workers.of(ask.service()).accept(new Job(ask.request(), 0, ask.purpose(), new Job.Origin.Peer(key),
                        ask.why()));
            }
            case CHECKED, PROMOTED -> awaited.put(key, call.phase());
        }
        context.changes().touchWorker(service);
    }

    /** A job of the primary or of this node's instance is over. Its failure is made known before it is answered. */
    void jobEnded(ServiceName unit, Job job, Answer answer) {
        boolean failed = answer.result() == ServiceResult.FAILURE || answer.result() == ServiceResult.ABORTED;
        if (job.origin() instanceof Job.Origin.Peer) {
            context.units().end(unit);
        }
        if (job.request() == ServiceRequest.STATUS) {
            if (answer.result() == ServiceResult.FAILURE && context.record(unit).is(STARTED)) {
                checkFailed(unit, answer.why());
            }
        } else if (job.request() == ServiceRequest.START_REMOTE && failed
                && (unit.equals(instance) ? !instances.runs(context.self()) : hasFailedToPromote())) {
            setFault(instance, Optional.of(answer.why()));
        } else if (context.agreed() && !context.ending()
                && (heldUntil.isEmpty() || job.request() != ServiceRequest.START_REMOTE
                        && !instances.demoteQuietly())) {
            // A start sets the score. A demotion may have stopped the resource or left it promoted, which cannot wait.
            workers.of(instance).checks().checkRoles();
        }
    }

    private boolean hasFailedToPromote() {
        return !promoted && !context.configuration().replicated().promoted(service).isEmpty()
                && context.records().note(service).failedStarts().containsKey(context.self());
    }

    private void checkFailed(ServiceName unit, String why) {
        if (instances.promotion().fault(unit, context.self()).isEmpty()) {
            new Decisions(context).tell(service, DecisionKind.PART_FAILURE,
                    "failed on " + context.nameOf(context.self()), why);
        }
        setFault(unit, Optional.of(why));
        boolean usurps = workers.of(unit).configuration().flatMap(by -> by.root(unit)).stream()
                .flatMap(TreeNode::subtree)
                .anyMatch(use -> use.role() == Role.REPLICA && AgentExit.isPromoted(use.checks().lastResult()));
        if (usurps) {
            attributes.keep(AttributeNames.usurper(service), Optional.of("1"));
            context.say(Weight.HARM, instance + " is promoted, but this node is not the primary: stopping it");
            workers.of(instance).accept(Job.own(ServiceRequest.STOP, 0, "it is promoted without being the primary"));
        }
    }

    private void setFault(ServiceName unit, Optional<String> why) {
        attributes.keep(AttributeNames.fault(unit), why);
    }

    /** An agent may have set its score by stored values that have just been replaced, so it starts anew. */
    void restartAsOutdated() {
        if (instances.mayRun(context.self()) && !context.configuration().replicated().promoted(service).isEmpty()) {
            setFault(instance, Optional.of("it was started before the newest stored values were known"));
        }
    }

    /** Something of the service has changed. */
    void look() {
        stopPrimaryFirst();
        definition.look();
        releaseChecks();
        if (!context.agreed()) {
            return;
        }
        if (!context.victims().isEmpty() || context.ending()) {
            notifications.cancel();
        }
        if (instances.head().owner() != context.self()) {
            setFault(service, Optional.empty());
        }
        if (!instances.mayRun(context.self())) {
            attributes.keep(AttributeNames.usurper(service), Optional.empty());
        }
        promoted |= instances.head().is(STARTING) && context.units().isPrimaryInTheWay(service)
                && context.units().promotions(service).allMatch(TreeNode::inUse);
        answerAwaited();
        followUnfrozenService();
        elect();
    }

    private void releaseChecks() {
        if (heldUntil.filter(end -> !context.now().isBefore(end)).isPresent()) {
            heldUntil = Optional.empty();
            if (context.agreed() && !context.ending()) {
                workers.of(instance).checks().checkRoles();
            }
            workers.of(instance).checks().release();
        }
    }

    /**
     * A restarted manager adopts the instance with its flag, but the service's own flag ends with an order that was not
     * stored. Nobody would check the instance any more, and nothing would show why.
     */
    private void followUnfrozenService() {
        var record = instances.recordOn(context.self());
        if (record.frozen() && !instances.head().frozen() && record.is(STARTED, STOPPED) && !mayBeHandsOff()
                && !context.ending() && workers.of(instance).isIdle()) {
            workers.of(instance).accept(Job.own(ServiceRequest.UNFREEZE, 0, service + " is not frozen"));
        }
    }

    /** That order freezes an instance alone. An incomplete table may lack it. */
    private boolean mayBeHandsOff() {
        return !context.attributes().isComplete() || context.isHandsOff(context.self())
                || context.attributes().reservations().of(context.self()).services().contains(instance);
    }

    private void stopPrimaryFirst() {
        var waiting = workers.find(instance).filter(Worker::waitsForPrimary);
        if (waiting.isPresent() && !context.units().isPrimaryInTheWay(service)) {
            waiting.get().resume();
        } else if (waiting.isPresent() && context.agreed() && !primaryTold) {
            primaryTold = true;
            workers.of(service).accept(new Job(ServiceRequest.STOP, 0, RequestPurpose.PLAIN,
                    new Job.Origin.Instance(), "its instance is about to stop"));
        }
        primaryTold &= waiting.isPresent();
    }

    private void answerAwaited() {
        for (var key : List.copyOf(awaited.keySet())) {
            boolean promotion = awaited.get(key) == PlanCall.Phase.PROMOTED;
            boolean done = promotion && (promoted || instances.primary() == context.self());
            if (done || workers.of(promotion ? service : instance).isIdle()) {
                awaited.remove(key);
                answer(key, done ? ServiceResult.YES : ServiceResult.NO);
            }
        }
    }

    private void elect() {
        boolean election = instances.runs(context.self()) && instances.head().is(STOPPED) && instances.isWanted()
                && !instances.head().frozen() && !context.configuration().replicated().promoted(service).isEmpty();
        if (election && !context.now().isBefore(nextElection)) {
            boolean begins = !context.now().isBefore(nextElection.plus(ELECTION));
            nextElection = context.now().plus(ELECTION);
            context.wake(ELECTION, new ServicesEvent.PlanDue(service));
            // A plan may be about to promote, and a check would only be in its way.
            if (!begins && heldUntil.isEmpty() && workers.of(instance).isIdle()) {
                workers.of(instance).checks().checkRoles();
            }
        }
    }

    private void answer(PeerCalls.Key key, ServiceResult result) {
        peers.answer(key, new Answer(result, 0, ""));
    }

    /** Quorum is lost, and everything stops. */
    void forget() {
        notifications.cancel();
        awaited.clear();
        Stream.of(service, instance).forEach(unit -> {
            context.units().end(unit);
            setFault(unit, Optional.empty());
        });
    }
}
