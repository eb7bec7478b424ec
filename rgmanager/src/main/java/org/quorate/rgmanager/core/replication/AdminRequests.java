package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.Decisions;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;
import org.quorate.wording.Phrase;

/** The requests of clusvcadm for one service with instances, at its coordinator. One is carried out at a time. */
final class AdminRequests {
    /** How long an enable waits, with no plan in progress, for the agents to name a candidate. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Planner planner;
    private final Instances instances;
    private final CoreContext context;
    private final ServiceName service;
    private final PeerCalls peers;
    private final AttributeWrites attributes;
    private final Plans plans;
    /** The requests that are not answered or {@link #waiting}, in arrival order. */
    private final Deque<Request> queue = new ArrayDeque<>();
    /** The requests that wait for the service to come up. They hold up no other. */
    private final List<Waiting> waiting = new ArrayList<>();
    /** Whether the first of {@link #queue} has begun. */
    private boolean begun;

    /** Begins a plan; {@code then} gets its failure, if it has one. */
    @FunctionalInterface
    interface Plans {
        void begin(Goal goal, RequestPurpose purpose, Consumer<Optional<Answer>> then);
    }

    private record Request(PeerCalls.Key key, GroupMessage.Ask ask) {}

    /** The wait for the instance on a node, or with node 0 for the whole service. */
    private record Waiting(Request request, int node, Moment deadline) {}

    AdminRequests(Planner planner, PeerCalls peers, AttributeWrites attributes, Plans plans) {
        this.planner = planner;
        this.peers = peers;
        this.attributes = attributes;
        this.plans = plans;
        instances = planner.instances();
        context = instances.context();
        service = instances.service();
    }

    void add(PeerCalls.Key key, GroupMessage.Ask ask) {
        queue.add(new Request(key, ask));
        context.changes().touch(service);
    }

    boolean isBusy() {
        return !queue.isEmpty();
    }

    boolean isAnotherWaiting() {
        return queue.size() > (begun ? 1 : 0);
    }

    /** The node that an administrator wants as the primary; 0 for none. */
    int preferred() {
        return waiting.stream().filter(one -> one.node() == 0).mapToInt(one -> one.request().ask().target()).max()
                .orElse(0);
    }

    /** Begins the next request, unless a node is starting or stopping the primary. No plan is in progress. */
    void next() {
        if (begun || queue.isEmpty() || instances.isPrimaryUnsettled() && context.isOnline(instances.head().owner())) {
            return;
        }
        begun = true;
        var request = queue.element();
        new AdminRefusals(instances).of(request.ask()).ifPresentOrElse(refusal -> end(request, refusal),
                () -> carryOut(request));
    }

    private void carryOut(Request request) {
        var ask = request.ask();
        switch (ask.request()) {
            case DISABLE, STOP, STOP_USER -> disable(request);
            case FREEZE, UNFREEZE -> freeze(request);
            case RELOCATE -> {
                if (instances.primary() == 0) {
                    enable(request);
                } else {
                    change(request, Goal.of(Goal.Primary.MOVES, ask.target(), ask.why()));
                }
            }
            case RESTART -> {
                boolean whole = ask.target() == 0 || ask.target() == instances.primary();
                change(request, new Goal(whole ? Goal.Primary.RESTARTS : Goal.Primary.STAYS,
                        instances.nodes(node -> ask.target() == 0 || ask.target() == node), 0, ask.why()));
            }
            case CONVALESCE -> clear(request);
            default -> enable(request);
        }
    }

    private void enable(Request request) {
        planner.starts().clear();
        planner.promotions().clear();
        if (request.ask().request() == ServiceRequest.FORCE) {
            force(request.ask().target());
        }
        if (instances.isWanted()) {
            await(request, 0);
        } else {
            askThen(request, context.self(), ServiceRequest.ENABLE, service, () -> await(request, 0));
        }
    }

    private void force(int node) {
        attributes.force(node);
        if (node != 0) {
            new DataNodes(instances).including(node).ifPresent(attributes::send);
            new OverruledNodes(instances).accepting(node).ifPresent(attributes::send);
        }
    }

    /** Without a primary to demote, the service's record is written first, so that no instance starts again. */
    private void disable(Request request) {
        var ask = request.ask();
        Runnable stop = () -> plans.begin(Goal.of(Goal.Primary.ENDS, 0, ask.why()), passedOn(ask),
                failure -> end(request, failure.orElse(new Answer(ServiceResult.SUCCESS, 0, ""))));
        if (instances.head().is(DISABLED)) {
            // No plan and no write would say that an administrator has taken note of a failure.
            new Decisions(context).tell(service, DecisionKind.DISABLE, Phrase.DISABLE.mark(), ask.why());
        }
        if (context.isOnline(instances.head().holder()) || instances.head().is(DISABLED)) {
            stop.run();
        } else {
            askThen(request, context.self(), ServiceRequest.DISABLE, service, stop);
        }
    }

    /** An administrator's word that nothing runs holds for each step of the request. No other purpose is passed on. */
    private static RequestPurpose passedOn(GroupMessage.Ask ask) {
        return ask.purpose() == RequestPurpose.VOUCHED_STOPPED ? ask.purpose() : RequestPurpose.PLAIN;
    }

    /** The service's own flag is set first and cleared last, so no instance is frozen without clustat showing it. */
    private void freeze(Request request) {
        var what = request.ask().request();
        Runnable done = () -> end(request, new Answer(ServiceResult.SUCCESS, instances.head().owner(), ""));
        if (what == ServiceRequest.FREEZE) {
            askThen(request, context.self(), what, service, () -> askInstances(request, done));
        } else {
            askInstances(request, () -> askThen(request, context.self(), what, service, done));
        }
    }

    /** An instance that cannot be frozen, since it is failed or starting, is left as it is by every plan anyway. */
    private void askInstances(Request request, Runnable then) {
        var each = PlanRun.countDown(context.configuration().nodes().size(), then);
        instances.nodes(_ -> true).forEach(node -> peers.ask(context.self(), request.ask().request(),
                instances.on(node), 0, RequestPurpose.PLAIN, request.ask().why(), _ -> each.run()));
    }

    private void change(Request request, Goal goal) {
        planner.starts().clear();
        planner.promotions().clear();
        plans.begin(goal, RequestPurpose.PLAIN, failure -> failure.ifPresentOrElse(answer -> end(request, answer),
                () -> await(request, request.ask().request() == ServiceRequest.RESTART ? request.ask().target() : 0)));
    }

    private void clear(Request request) {
        int node = request.ask().target();
        if (node == 0) {
            askThen(request, instances.primary(), ServiceRequest.CONVALESCE, service,
                    () -> end(request, new Answer(ServiceResult.SUCCESS, instances.primary(), "")));
            return;
        }
        planner.starts().clear(node);
        planner.promotions().clear(node);
        attributes.write(NodeAttribute.of(node, AttributeNames.ban(service), false, Optional.empty()), _ -> {
            if (instances.recordOn(node).is(FAILED)) {
                askThen(request, node, ServiceRequest.DISABLE, instances.on(node), () -> await(request, node));
            } else {
                await(request, node);
            }
        });
    }

    private void askThen(Request request, int node, ServiceRequest what, ServiceName unit, Runnable then) {
        peers.ask(node, what, unit, 0, passedOn(request.ask()), request.ask().why(), answer -> {
            if (answer.result() != ServiceResult.SUCCESS) {
                end(request, answer);
            } else if (request == queue.peek()) {
                then.run();
            }
        });
    }

    private void await(Request request, int node) {
        if (remove(request)) {
            waiting.add(new Waiting(request, node, context.now().plus(PATIENCE)));
            context.wake(PATIENCE, new ServicesEvent.PlanDue(service));
        }
    }

    private void end(Request request, Answer answer) {
        if (remove(request)) {
            peers.answer(request.key(), answer);
        }
    }

    private boolean remove(Request request) {
        if (request != queue.peek()) {
            return false;
        }
        queue.remove();
        begun = false;
        context.changes().touch(service);
        return true;
    }

    /** Answers the requests whose wait is over. */
    void answerWaiting(boolean planning) {
        for (var one : List.copyOf(waiting)) {
            outcome(one, planning).ifPresent(answer -> {
                waiting.remove(one);
                peers.answer(one.request().key(), answer);
            });
        }
    }

    private Optional<Answer> outcome(Waiting one, boolean planning) {
        var late = !context.now().isBefore(one.deadline());
        if (one.node() == 0 && instances.hasPrimary() && instances.primary() != 0 && !planning) {
            return Optional.of(new Answer(ServiceResult.SUCCESS, instances.primary(), ""));
        }
        if (planning) {
            return Optional.empty();
        }
        if (one.node() != 0 && one.request().ask().request() == ServiceRequest.CONVALESCE
                && instances.isSpare(one.node())) {
            return Optional.of(new Answer(ServiceResult.SUCCESS, 0, ""));
        }
        var running = instances.nodes(node -> (one.node() == 0 || one.node() == node) && instances.runs(node));
        if (!running.isEmpty() && (one.node() != 0 || !instances.hasPrimary())) {
            return Optional.of(new Answer(ServiceResult.SUCCESS, running.getFirst(), ""));
        }
        boolean hopeless = instances.isWanted() && running.isEmpty() && !isBusy()
                && instances.nodes(node -> node == one.node() || one.node() == 0).stream()
                        .allMatch(node -> !planner.starts().isDue(node) || !context.isOnline(node));
        return late || hopeless ? Optional.of(new Answer(ServiceResult.FAILURE, 0, running.isEmpty()
                ? new InstanceRows(instances).whyStopped(one.node()) : "no node can be promoted yet: "
                        + instances.whyNoCandidate())) : Optional.empty();
    }

    void refuseAll(String why) {
        Stream.concat(queue.stream(), waiting.stream().map(Waiting::request))
                .forEach(request -> peers.answer(request.key(), new Answer(ServiceResult.TRY_AGAIN, 0, why)));
        queue.clear();
        waiting.clear();
        begun = false;
    }
}
