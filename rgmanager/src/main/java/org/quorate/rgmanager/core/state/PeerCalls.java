package org.quorate.rgmanager.core.state;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/**
 * Requests between managers. A question outlives epochs: it is asked again in the next one, and whoever has heard it
 * before does not do it again. It ends when the one asked is gone.
 */
public final class PeerCalls {
    /** Answers that are kept for those who ask again. */
    private static final int REMEMBERED = 512;
    /** The service of a question that is about none. No cluster.conf has it. */
    private static final ServiceName NOBODYS = new ServiceName("question:does-anybody-hear-this");

    private final CoreContext context;
    /** This manager's unanswered calls by id; repeated after each agreement. */
    private final SortedMap<Long, Open> open = new TreeMap<>();
    /** The latest replies, at most {@link #REMEMBERED}, so that a repeated call is not executed twice. */
    private final Map<Key, GroupMessage.Reply> answered = new LinkedHashMap<>();
    /** Incoming calls being executed; none is in {@link #answered}. */
    private final Set<Key> inHand = new LinkedHashSet<>();
    /** The id of the latest call; only grows. */
    private long last;

    /** A question as the one asked knows it. */
    public record Key(int from, long joining, long id) {}

    private record Open(GroupMessage.Ask ask, Consumer<Answer> then) {}

    public PeerCalls(CoreContext context) {
        this.context = context;
    }

    /**
     * Sends a request to one member.
     *
     * @param why  the reason, for the log
     * @param then is given the answer, {@link ServiceResult#NO_NODE} if the member goes before it comes
     */
    public void ask(int to, ServiceRequest request, ServiceName service, int target, RequestPurpose purpose,
            String why, Consumer<Answer> then) {
        put(new GroupMessage.Ask(to, context.members().joining(), ++last, request, service, target, purpose, false,
                why), then);
    }

    /** Asks the member that decides for all what is to be done, and to have it done. */
    public void askMaster(int to, RgRequest.Act act, String why, Consumer<Answer> then) {
        put(new GroupMessage.Ask(to, context.members().joining(), ++last, act.request(), act.service(), act.target(),
                RequestPurpose.of(act), true, why), then);
    }

    /**
     * Asks for one call of a plan.
     *
     * @return the id of the question, for {@link #cancel}
     */
    public long askForPlan(int to, ServiceRequest request, ServiceName unit, RequestPurpose purpose, PlanCall call,
            String why, Consumer<Answer> then) {
        long id = ++last;
        put(new GroupMessage.Ask(to, context.members().joining(), id, request, unit, 0, purpose, false, why,
                List.of(call), List.of()), then);
        return id;
    }

    /** Has all members apply an order, and one answer. The request in the message is a placeholder. */
    public void order(int to, ServiceName service, int node, OrderCall order, String why, Consumer<Answer> then) {
        put(new GroupMessage.Ask(to, context.members().joining(), ++last, ServiceRequest.STATUS_INQUIRY, service, node,
                RequestPurpose.PLAIN, false, why, List.of(), List.of(order)), then);
    }

    /** Sends an order that is about no service and no node. */
    public void order(int to, OrderCall order, Consumer<Answer> then) {
        order(to, 0, order, then);
    }

    /** Sends an order that is about a node. */
    public void order(int to, int node, OrderCall order, Consumer<Answer> then) {
        order(to, NOBODYS, node, order, "", then);
    }

    /** A question is not asked again, and its answer is ignored. */
    public void cancel(long id) {
        open.remove(id);
    }

    private void put(GroupMessage.Ask ask, Consumer<Answer> then) {
        long id = ask.id();
        open.put(id, new Open(ask, then));
        if (context.agreed()) {
            askOrEnd(id);
        }
    }

    public static boolean namesNoService(GroupMessage.Ask ask) {
        return ask.service().equals(NOBODYS);
    }

    /** The members whose answer about a service is awaited. */
    public List<Integer> awaited() {
        return open.values().stream().map(Open::ask).filter(ask -> !namesNoService(ask)).map(GroupMessage.Ask::to)
                .toList();
    }

    private void askOrEnd(long id) {
        var question = open.get(id);
        if (question.ask().joining() != context.members().joining()) {
            // The first epoch of a restarted manager can still have the joining of the one before.
            open.remove(id);
            question.then().accept(new Answer(ServiceResult.NO_NODE, 0, "this rgmanager has joined anew"));
        } else if (context.members().managers().containsKey(question.ask().to())) {
            context.tell(question.ask());
        } else {
            open.remove(id);
            question.then().accept(new Answer(ServiceResult.NO_NODE, 0,
                    new RefusalReasons(question.ask().service(), context).away(question.ask().to())));
        }
    }

    /** All members have agreed in a new epoch: what was asked in the last one may have been lost. */
    public void onAgreed() {
        for (long id : List.copyOf(open.keySet())) {
            if (open.containsKey(id)) {
                askOrEnd(id);
            }
        }
    }

    /** An answer came. */
    public void onReply(GroupMessage.Reply reply) {
        if (reply.to() != context.self() || reply.joining() != context.members().joining()) {
            return;
        }
        var question = open.remove(reply.id());
        if (question != null) {
            question.then().accept(new Answer(reply.result(), reply.owner(), reply.why()));
        }
    }

    /** A question came; whether it is to be carried out, since it is new. */
    public boolean isNew(Key key) {
        var before = answered.get(key);
        if (before != null) {
            context.tell(before);
            return false;
        }
        return inHand.add(key);
    }

    /** Whether the manager that asked still takes part. */
    public boolean isAwaited(Key key) {
        return context.members().managers().getOrDefault(key.from(), 0L) == key.joining();
    }

    /** A question is answered. */
    public void answer(Key key, Answer answer) {
        var reply = new GroupMessage.Reply(key.from(), key.joining(), key.id(), answer.result(), answer.owner(),
                answer.why());
        inHand.remove(key);
        answered.put(key, reply);
        if (answered.size() > REMEMBERED) {
            answered.remove(answered.keySet().iterator().next());
        }
        // Not agreed: the one who asked will ask again.
        if (context.agreed()) {
            context.tell(reply);
        }
    }

    /** Nobody awaits anything any more. */
    public void forget() {
        open.clear();
        answered.clear();
        inHand.clear();
    }
}
