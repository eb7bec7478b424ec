package org.quorate.rgmanager.core.order;

import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.MIGRATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.STATUS;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;
import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.protocol.rgmanager.ServiceState.UNINITIALIZED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.quorate.cli.ShortList;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.recovery.EventMaster;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.report.Explanations;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Workers;
import org.quorate.wire.Cbor;
import org.quorate.wording.Phrase;

/** Clients on this node and managers of other members: what they ask for, and their answers. */
public final class RequestRouter {
    /** How often a request is sent after a service that moves away before it arrives. */
    private static final int FORWARDS = 3;
    /** So long a client waits for the managers to agree. It takes them milliseconds, unless one of them hangs. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Set<ServiceRequest> ORDERS = EnumSet.of(ENABLE, DISABLE, ServiceRequest.FREEZE, UNFREEZE);
    /** The requests by which one manager has another start a service. */
    private static final Set<ServiceRequest> STARTS =
            EnumSet.of(ServiceRequest.START, ServiceRequest.START_REMOTE, ServiceRequest.START_RECOVER);

    private final CoreContext context;
    private final Workers workers;
    private final PeerCalls peerCalls;
    private final EventMaster events;
    private final Replication replication;
    private final Answers answers;
    private final TakingCharge charge;
    private final StartOutcomes outcomes;
    private final Readiness readiness;
    /** The requests that wait until this member has heard all that the others had heard when they were made. */
    private final OrderWrites catchingUp;
    /** Unanswered requests that wait for agreement or for their own broadcast; at most for {@link #PATIENCE}. */
    private final List<Waiting> waiting = new ArrayList<>();

    /**
     * A client whose request waits for the other managers.
     *
     * @param toldIn number of the epoch in which they were told of it, 0 if they were not
     */
    private record Waiting(long client, RgRequest request, long toldIn) {}

    public RequestRouter(CoreContext context, Workers workers, PeerCalls peerCalls, EventMaster events,
            Replication replication, Answers answers, Probes probes, Readiness readiness) {
        this.readiness = readiness;
        charge = new TakingCharge(context, probes);
        outcomes = new StartOutcomes(context);
        catchingUp = new OrderWrites(context, peerCalls);
        this.answers = answers;
        this.replication = replication;
        this.events = events;
        this.context = context;
        this.workers = workers;
        this.peerCalls = peerCalls;
    }

    /** A client asks. What changes anything waits while the managers are telling each other what runs where. */
    public void clientAsks(long client, RgRequest request) {
        if (request instanceof RgRequest.Act act && context.agreed() && !context.ending()) {
            afterCatchingUp(client, act, () -> afterUpdate(client, request));
        } else {
            afterUpdate(client, request);
        }
    }

    /**
     * A request that seems to be fulfilled writes nothing, so nothing would show that this member's record is out of
     * date. It first waits for a message of its own, which the group delivers behind all writes that another member may
     * have confirmed. Later requests queue behind it.
     */
    void afterCatchingUp(long client, RgRequest.Act act, Runnable then) {
        if (seemsFulfilled(act) || !catchingUp.isIdle()) {
            catchingUp.send(client, List::of, _ -> then.run());
        } else {
            then.run();
        }
    }

    private boolean seemsFulfilled(RgRequest.Act act) {
        var record = context.record(act.service());
        return switch (act.request()) {
            case ENABLE -> !record.is(STOPPED, DISABLED, UNINITIALIZED);
            case STOP, STOP_USER, DISABLE -> record.is(STOPPED, DISABLED);
            default -> isThereAlready(act);
        };
    }

    private void afterUpdate(long client, RgRequest request) {
        if (request instanceof RgRequest.Act act && charge.probes().isComing(act.service())) {
            charge.probes().afterUpdate(() -> clientAsks(client, request));
        } else {
            afterTests(client, request);
        }
    }

    /** A running service is stopped for a move only when it is known which nodes are ready for it. */
    private void afterTests(long client, RgRequest request) {
        if (request instanceof RgRequest.Act act && charge.isMove(act) && context.agreed()
                && context.record(act.service()).is(STARTED) && !isThereAlready(act)) {
            readiness.after(act.service(), act.target(), charge.unlessStopped(act.service(),
                    () -> afterProbes(client, request), reply -> answer(client, reply)));
        } else {
            afterProbes(client, request);
        }
    }

    /** The probes come last. After a slow test they would be too old, and be repeated while the service is down. */
    private void afterProbes(long client, RgRequest request) {
        if (context.agreed()) {
            charge.afterProbes(request, () -> route(client, request), reply -> answer(client, reply));
        } else {
            route(client, request);
        }
    }

    private void route(long client, RgRequest request) {
        boolean ready = context.agreed() && !context.ending();
        switch (request) {
            case RgRequest.Act _, RgRequest.SetLock _, RgRequest.AgreedQuery _, RgRequest.SnapshotQuery _
                    when context.isSyncing() -> await(client, request, 0);
            case RgRequest.ServicesQuery(), RgRequest.AgreedQuery(), RgRequest.Subscribe() ->
                    answer(client, new RgReply.Services(context.agreed(), context.agreed() ? records() : List.of()));
            case RgRequest.SnapshotQuery() -> answer(client, !ready ? notReady()
                    : new RgReply.Snapshot(context.configuration().version(), Cbor.write(ManagerSnapshot.of(context))));
            case RgRequest.InstancesQuery() ->
                    answer(client, new RgReply.Instances(context.agreed() ? replication.instances() : List.of()));
            case RgRequest.ManagersQuery() ->
                    answer(client, new RgReply.Managers(List.copyOf(context.members().managers().keySet()),
                            context.master(), maintained()));
            case RgRequest.LockQuery() -> answer(client, new RgReply.Locked(context.records().locked()));
            case RgRequest.ExplainQuery(var service) -> answer(client, context.configuration().has(service)
                    ? new RgReply.Explained(new Explanations(context, readiness, service).explanation())
                    : new RgReply.Ended(ServiceResult.NO_SERVICE, 0, unknown(service)));
            case RgRequest.SetLock _ when !ready -> answer(client, notReady());
            case RgRequest.SetLock(boolean locked) -> {
                await(client, request, context.members().epoch());
                context.tell(new GroupMessage.LockStarts(locked));
            }
            case RgRequest.EffectQuery _, RgRequest.FactsQuery _, RgRequest.ResourcesQuery _, RgRequest.LimitsQuery _,
                    RgRequest.ValueQuery _, RgRequest.SetValue _, RgRequest.AskTurn _, ServiceOrder _ ->
                    throw new AssertionError("LocalRequests deals with this request itself");
            case RgRequest.Act act when !ready -> answer(client, notReady());
            case RgRequest.Act act when context.configuration().replicated().isInstance(act.service())
                    && act.request() != DISABLE -> reply(client, act, new Answer(ServiceResult.INVALID, 0,
                            new RefusalReasons(act.service(), context).isInstance()));
            case RgRequest.Act act when context.handsOffFor(act.service()).isPresent() -> reply(client, act,
                    new Answer(ServiceResult.FROZEN, 0, new RefusalReasons(act.service(), context).handsOff().get()));
            case RgRequest.Act act when isThereAlready(act) ->
                    answer(client, new RgReply.Ended(ServiceResult.SUCCESS, act.target(), "it runs there already"));
            case RgRequest.Act act when context.isMaintained(act.target()) && isStart(act.request()) ->
                    reply(client, act, new Answer(ServiceResult.FAILURE, context.record(act.service()).owner(),
                            new RefusalReasons(act.service(), context).maintained(act.target())));
            case RgRequest.Act act when isStart(act.request()) && isBanned(act, act.target()) ->
                    reply(client, act, new Answer(ServiceResult.FAILURE, context.record(act.service()).owner(),
                            context.nameOf(act.target()) + ": " + context.ban(act.service(), act.target()).get()));
            case RgRequest.Act act when charge.refusal(act).isPresent() ->
                    reply(client, act, charge.refusal(act).get());
            case RgRequest.Act act when needsRoom(act) -> {
                enable(act.service());
                answers.afterStart(client, act.service());
            }
            case RgRequest.Act act when isForMaster(act) -> askMaster(client, act, FORWARDS);
            case RgRequest.Act act -> act(client, act);
        }
    }

    /** The nodes in maintenance: members by their own announcement, absent nodes by cluster.conf. */
    private List<Integer> maintained() {
        return context.configuration().nodes().keySet().stream().filter(n -> context.isMaintained(n)
                || !context.isOnline(n) && context.configuration().maintained().contains(n)).toList();
    }

    private boolean isBanned(RgRequest.Act act, int node) {
        return context.ban(act.service(), node).isPresent();
    }

    private static boolean isStart(ServiceRequest request) {
        return request == ENABLE || request == RELOCATE || request == MIGRATE;
    }

    private void await(long client, RgRequest request, long toldIn) {
        waiting.add(new Waiting(client, request, toldIn));
        context.wake(PATIENCE, new ServicesEvent.PatienceOver(client));
    }

    /** A client has waited long enough, if it still does. */
    public void patienceOver(long client) {
        if (waiting.removeIf(w -> w.client() == client)) {
            answer(client, notReady());
        }
    }

    /** Repeats the waiting requests, except those whose broadcast is still under way in this epoch. */
    public void look() {
        outcomes.look();
        catchingUp.look();
        if (waiting.isEmpty() || context.isSyncing()) {
            return;
        }
        var stillWaiting = List.copyOf(waiting);
        waiting.clear();
        for (var one : stillWaiting) {
            if (context.agreed() && one.toldIn() == context.members().epoch()) {
                waiting.add(one);
            } else {
                clientAsks(one.client(), one.request());
            }
        }
    }

    /** Answers the client that locked or unlocked starts, now that all members have heard of it. */
    public void startsLocked(int from, boolean locked) {
        if (from != context.self()) {
            return;
        }
        waiting.stream().filter(w -> w.toldIn() == context.members().epoch()).findFirst().ifPresent(asker -> {
            waiting.remove(asker);
            answers.confirm(asker.client(), new RgReply.Locked(locked));
        });
    }

    RgReply notReady() {
        return context.ending() ? new RgReply.Ended(ServiceResult.TRY_AGAIN, 0,
                "rgmanager on this node is shutting down")
                : new RgReply.Ended(ServiceResult.NO_QUORUM, 0, notAgreed());
    }

    private String notAgreed() {
        if (!context.quorate()) {
            return "the cluster is not quorate; see " + Phrase.SHOW_VOTES.mark() + " for the votes that it lacks";
        }
        if (context.members().takesPart()) {
            return "the rgmanagers are still exchanging service states; try again";
        }
        boolean unfenced = context.configuration().hasFenceDevice(context.self()) && !context.members().inFenceDomain();
        return unfenced ? "this node is not in the fence domain; run fence_tool join"
                : "rgmanager on this node has not joined yet; try again";
    }

    private List<ServiceRecord> records() {
        return context.declared().stream().sorted().map(service -> Replication.summary(context, service)).toList();
    }

    /** Passes a request to the member that decides for all, and to its successor if that member leaves. */
    private void askMaster(long client, RgRequest.Act act, int timesLeft) {
        int master = decider(act.service());
        if (master == 0) {
            reply(client, act, new Answer(ServiceResult.TRY_AGAIN, 0, "there is no event master at this moment"));
            return;
        }
        peerCalls.askMaster(master, act, asked(client, act.request()), answer -> {
            if (decider(act.service()) != master && timesLeft > 1) {
                askMaster(client, act, timesLeft - 1);
            } else {
                reply(client, act, answer);
            }
        });
    }

    private int decider(ServiceName service) {
        return context.isUnit(service) ? context.members().coordinator() : context.master();
    }

    private void act(long client, RgRequest.Act act) {
        if (!isKnown(act.service(), act.request())) {
            answer(client, new RgReply.Ended(ServiceResult.NO_SERVICE, 0, unknown(act.service())));
        } else if (act.request() == ENABLE && act.target() != 0 && act.target() != context.self()) {
            // Not by our worker: while that waited, the other member could not ask us to start it here after all.
            forward(client, act.target(), act, 1);
        } else {
            // An enable without a target starts here, unless maintenance or a rule speaks against this node.
            boolean elsewhere = act.request() == ENABLE && act.target() == 0
                    && (new StartRule(context, act.service()).isBarredBesidesDomain(context.self())
                    || context.lack(act.service(), context.self()).isPresent()
                    || context.configuration().relations().concern(act.service())
                            && context.score(act.service(), context.self(), context.online()) != Score.BEST);
            var purpose = elsewhere ? RequestPurpose.DOMAIN_CHOOSES : RequestPurpose.of(act);
            workers.of(act.service()).accept(new Job(act.request(), act.target(), purpose,
                    new Job.Origin.Client(client), asked(client, act.request())));
        }
    }

    /** Whether a service that is to be enabled can only run in place of less important ones. */
    private boolean needsRoom(RgRequest.Act act) {
        var record = context.record(act.service());
        return act.request() == ENABLE && act.target() == 0 && record.is(STOPPED, DISABLED) && !record.frozen()
                && !context.locked() && new StartRule(context, act.service()).dependencyMet()
                && context.targets().rooms(act.service()).isTaken(act.service());
    }

    /** Leaves the start to the reconciler, which makes room. */
    private void enable(ServiceName service) {
        context.tell(new GroupMessage.Write(context.record(service).in(STOPPED, context.wallSeconds()),
                context.records().version(service) + 1, false, true, List.of()));
    }

    /** Whether a move names the present owner. Such a move must not interrupt the service. */
    private boolean isThereAlready(RgRequest.Act act) {
        var record = context.record(act.service());
        return act.request() == RELOCATE && record.is(STARTED) && record.owner() == act.target()
                && context.isOnline(act.target());
    }

    /** Whether one member decides for all. It does not for a removed service, or for a vouched disable. */
    private boolean isForMaster(RgRequest.Act act) {
        boolean vouched = RequestPurpose.of(act) == RequestPurpose.VOUCHED_STOPPED;
        return context.isUnit(act.service()) ? context.configuration().replicated().has(act.service())
                : context.central() && context.configuration().has(act.service()) && !vouched;
    }

    /** A service that was removed from cluster.conf can still be disabled or unfrozen while it may run. */
    private boolean isKnown(ServiceName service, ServiceRequest request) {
        var record = context.record(service);
        return context.configuration().has(service) || (request == DISABLE || request == UNFREEZE)
                && (record.owner() != 0 || record.is(FAILED));
    }

    private String asked(long client, ServiceRequest request) {
        return ServicePhrases.verb(request) + " " + origin(client);
    }

    /** Who has asked, for a decision. A negative client is {@link PauseEnds}. */
    String origin(long client) {
        return client < 0 ? "at the end of the pause"
                : DecisionKind.BY_COMMAND + " on " + context.nameOf(context.self());
    }

    String unknown(ServiceName service) {
        var known = records().stream().map(r -> r.name().text()).toList();
        // A name with a colon was taken for type:name.
        String advice = records().stream().filter(r -> r.name().name().equals(service.text())).findFirst()
                .map(meant -> "write " + meant.name() + ", because the name contains a colon")
                .orElse("it has " + (known.isEmpty() ? "no services at all" : ShortList.ofServices(known)));
        return "cluster.conf version " + context.configuration().version() + " has no " + service + "; " + advice;
    }

    private void forward(long client, int member, RgRequest.Act act, int timesLeft) {
        peerCalls.ask(member, act.request(), act.service(), act.target(), RequestPurpose.of(act),
                asked(client, act.request()), answer -> {
            int holder = context.record(act.service()).holder();
            if (answer.result() == ServiceResult.NOT_HERE && timesLeft > 1 && context.isOnline(holder)) {
                forward(client, holder, act, timesLeft - 1);
            } else {
                reply(client, act, answer);
            }
        });
    }

    /** Another member's manager asks, or this one asks itself. */
    public void peerAsks(int from, GroupMessage.Ask ask) {
        var key = new PeerCalls.Key(from, ask.joining(), ask.id());
        if (ask.to() != context.self() && STARTS.contains(ask.request())) {
            workers.find(ask.service()).ifPresent(worker -> worker.handover().withdraw("another member is asked"));
        }
        if (ask.to() != context.self() || !peerCalls.isNew(key)) {
            return;
        }
        if (!ask.calls().isEmpty() || ask.decide() && context.isUnit(ask.service())) {
            replication.asked(key, ask);
            return;
        }
        if (context.isUnit(ask.service()) && ask.request() == ServiceRequest.START_REMOTE) {
            peerCalls.answer(key, new Answer(ServiceResult.INVALID, 0, "only its plans start " + ask.service()));
            return;
        }
        if (ask.decide()) {
            events.asked(key, ask);
            return;
        }
        if (!isKnown(ask.service(), ask.request())) {
            peerCalls.answer(key, new Answer(ServiceResult.NO_SERVICE, 0, unknown(ask.service())));
            return;
        }
        workers.of(ask.service()).accept(new Job(ask.request(), ask.target(), ask.purpose(),
                new Job.Origin.Peer(key), ask.why().isEmpty() ? context.nameOf(from) + " asks" : ask.why()));
    }

    /** A job is over: whoever awaits its answer gets it. */
    public void jobEnded(ServiceName service, Job job, Answer answer) {
        switch (job.origin()) {
            case Job.Origin.Self(), Job.Origin.Stray(), Job.Origin.Dependency(), Job.Origin.Change(),
                    Job.Origin.Instance(), Job.Origin.Reconciler(), Job.Origin.Resume() ->
                    sayUnlessWell(service, job, answer);
            case Job.Origin.Client(long client) -> {
                int holder = context.record(service).holder();
                var act = new RgRequest.Act(job.request(), service, job.target(), job.purpose().flag());
                if (answer.result() == ServiceResult.NOT_HERE && context.isOnline(holder)) {
                    forward(client, holder, act, FORWARDS);
                } else {
                    reply(client, act, answer);
                }
            }
            case Job.Origin.Peer(var question) -> {
                peerCalls.answer(question, answer);
                continueOrphanedRecovery(service, question);
            }
        }
    }

    /** If the manager that coordinated a recovery has left, the member that it asked last continues it. */
    private void continueOrphanedRecovery(ServiceName service, PeerCalls.Key question) {
        boolean recovers = context.agreed() && !context.central() && context.record(service).is(RECOVERING);
        if (recovers && !peerCalls.isAwaited(question)) {
            workers.of(service).accept(Job.own(RELOCATE, 0,
                    context.nameOf(question.from()) + " left while it was coordinating the recovery"));
        }
    }

    private void sayUnlessWell(ServiceName service, Job job, Answer answer) {
        boolean dropped = job.request() == STATUS && answer.result() == ServiceResult.TRY_AGAIN;
        if (answer.result() != ServiceResult.SUCCESS && !dropped) {
            context.say(Weight.DETAIL, job.request().words() + " of " + service + ": " + answer.result().text()
                    + (answer.why().isEmpty() ? "" : ": " + answer.why()));
        }
    }

    private void reply(long client, RgRequest.Act act, Answer answer) {
        outcomes.verify(act, answer, outcome -> tellOutcome(client, act, outcome));
    }

    private void tellOutcome(long client, RgRequest.Act act, Answer answer) {
        boolean toRun = act.request() == ENABLE || act.request() == RESTART || act.request() == RELOCATE;
        if (toRun && context.record(act.service()).is(FAILED) && answer.result().code() < 0) {
            context.report(Weight.HARM, "#43: Service " + act.service() + " has failed; can not start.", answer.why());
        }
        if (answer.result().code() < 0 && context.configuration().has(act.service())) {
            new Decisions(context).tellOnce(act.service(), "refused: " + ServicePhrases.verb(act.request()),
                    ServicePhrases.result(answer.result()) + ": " + answer.why());
        }
        if (answer.result() == ServiceResult.SUCCESS && ORDERS.contains(act.request())) {
            answers.confirm(client, new RgReply.Ended(answer.result(), answer.owner(), charge.warning(act)));
        } else {
            answer(client, new RgReply.Ended(answer.result(), answer.owner(), answer.why()));
        }
    }

    private void answer(long client, RgReply reply) {
        answers.give(client, reply);
    }
}
