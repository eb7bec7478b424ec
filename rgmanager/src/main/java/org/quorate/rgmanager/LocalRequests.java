package org.quorate.rgmanager;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.config.ClusterConfig;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.redaction.Withheld;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.drill.TurnRelay;
import org.quorate.rgmanager.watch.CallLimits;
import org.quorate.rgmanager.watch.RunningChecks;
import org.quorate.wire.Refused;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.Session;
import org.quorate.wording.Wording;

/** The handler of {@code rgmanager.sock}, with its clients and their open requests. Any thread may call it. */
final class LocalRequests implements FrameServer.Handler<RgRequest, RgReply, RgEvent> {
    private static final RgReply NOT_ROOT = new RgReply.Ended(ServiceResult.PERMISSION, 0, "only root may do that");

    private final Consumer<ServicesEvent> eventQueue;
    private final PredictorProcess predictor;
    private final RunningChecks checks;
    private final AgentRequests attributes;
    private final TurnRelay turns;
    /** Is told of each request of root that may be an order. */
    private final BiConsumer<Session<RgReply, RgEvent>, RgRequest> orders;
    private final Supplier<CallLimits> limits;
    private final AtomicLong peerCalls = new AtomicLong();
    private final Map<Long, Open> open = new ConcurrentHashMap<>();
    private final Set<Session<RgReply, RgEvent>> subscribers = ConcurrentHashMap.newKeySet();

    private record Open(Session<RgReply, RgEvent> session, long id) {
        Wording wording() {
            return Wording.ofProgram(session.client().program());
        }
    }

    LocalRequests(Consumer<ServicesEvent> eventQueue, PredictorProcess predictor, RunningChecks checks,
            AgentRequests attributes, TurnRelay turns, BiConsumer<Session<RgReply, RgEvent>, RgRequest> orders,
            Supplier<CallLimits> limits) {
        this.orders = orders;
        this.limits = limits;
        this.attributes = attributes;
        this.turns = turns;
        this.eventQueue = eventQueue;
        this.predictor = predictor;
        this.checks = checks;
    }

    @Override
    public void received(Session<RgReply, RgEvent> session, long id, RgRequest request) {
        if (isForRoot(request)) {
            if (!session.caller().root()) {
                session.reply(id, NOT_ROOT);
                return;
            }
            orders.accept(session, request);
        }
        switch (request) {
            case ServiceOrder order -> eventQueue.accept(new ServicesEvent.Ordered(open(session, id), order));
            case RgRequest.FactsQuery() -> eventQueue.accept(new ServicesEvent.FactsAsked(open(session, id)));
            case RgRequest.ResourcesQuery() -> eventQueue.accept(new ServicesEvent.ResourcesAsked(open(session, id)));
            case RgRequest.EffectQuery(var document) -> answer(open(session, id), effectOf(document));
            case RgRequest.LimitsQuery(var calls) -> {
                var now = limits.get();
                session.reply(id,
                        new RgReply.Limits(now.configuration().version(), calls.stream().map(now::of).toList()));
            }
            case RgRequest.ValueQuery(var node, var name) ->
                    session.reply(id, new RgReply.Value(attributes.value(node, name)));
            case RgRequest.SetValue write -> set(session, id, write);
            case RgRequest.AskTurn _ when !turns.isUnderstood() -> session.refuse(id, Refused.UNKNOWN);
            case RgRequest.AskTurn(var node, var turn) -> ask(session, id, node, turn);
            default -> {
                if (request instanceof RgRequest.Subscribe) {
                    subscribers.add(session);
                }
                eventQueue.accept(new ServicesEvent.Asked(open(session, id), request));
            }
        }
    }

    private static boolean isForRoot(RgRequest request) {
        return switch (request) {
            // A preview runs agents for their metadata. It shows values of cluster.conf, as attributes and limits may.
            case RgRequest.Act _, RgRequest.SetLock _, ServiceOrder _, RgRequest.SetValue _, RgRequest.EffectQuery _,
                    RgRequest.ValueQuery _, RgRequest.LimitsQuery _, RgRequest.AskTurn _ -> true;
            case RgRequest.ServicesQuery _, RgRequest.ManagersQuery _, RgRequest.LockQuery _,
                    RgRequest.ExplainQuery _, RgRequest.AgreedQuery _, RgRequest.Subscribe _,
                    RgRequest.InstancesQuery _, RgRequest.SnapshotQuery _, RgRequest.FactsQuery _,
                    RgRequest.ResourcesQuery _ -> false;
        };
    }

    private void ask(Session<RgReply, RgEvent> session, long id, String node, Turn turn) {
        try {
            session.reply(id, new RgReply.TurnAnswer(turns.ask(node, turn)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void set(Session<RgReply, RgEvent> session, long id, RgRequest.SetValue write) {
        if (attributes.set(write.node(), write.name(), write.value())) {
            session.reply(id, new RgReply.Value(write.value()));
        } else {
            session.refuse(id, new Refused("EAGAIN", "the cluster has not confirmed " + write.name(),
                    "it needs quorum, and after a cold start also the nodes that may have newer values"));
        }
    }

    private long open(Session<RgReply, RgEvent> session, long id) {
        long question = peerCalls.incrementAndGet();
        open.put(question, new Open(session, id));
        return question;
    }

    private RgReply effectOf(byte[] document) {
        try {
            ClusterConfig.read(document).toStart().orRefuse("cluster.conf");
        } catch (IOException useless) {
            return new RgReply.Ended(ServiceResult.INVALID, 0, useless.getMessage());
        }
        var preview = predictor.preview(Plan.update(document));
        return preview.unknown().isEmpty() ? new RgReply.Effect(preview.services(), preview.remarks())
                : new RgReply.Ended(ServiceResult.TRY_AGAIN, 0, preview.unknown());
    }

    @Override
    public void closed(Session<RgReply, RgEvent> session) {
        subscribers.remove(session);
        open.values().removeIf(o -> o.session() == session);
    }

    /** A question is answered; whoever asked may be gone. */
    void answer(long question, RgReply reply) {
        var asked = open.remove(question);
        if (asked != null) {
            asked.session().reply(asked.id(), reply instanceof RgReply.Managers all
                    ? new RgReply.Managers(all.nodes(), all.master(), all.maintained(), checks.overdue())
                    : asked.wording().all(RgReply.class, reply));
        }
    }

    /** Answers a question for the services' facts. The client may be gone. */
    void answer(long question, ServiceFacts facts) {
        var asked = open.remove(question);
        if (asked != null) {
            asked.session().reply(asked.id(), new RgReply.Facts(asked.session().caller().root()
                    ? asked.wording().all(ServiceFacts.class, facts) : Withheld.from(facts)));
        }
    }

    /** Answers a question for the resources' states. The client may be gone. */
    void answer(long question, List<ResourceFact> resources) {
        var asked = open.remove(question);
        if (asked != null) {
            asked.session().reply(asked.id(), new RgReply.Resources(resources));
        }
    }

    /** Subscribers are told. */
    void publish(ServiceRecord record) {
        subscribers.forEach(s -> s.tell(new RgEvent.ServiceChanged(record)));
    }
}
