package org.quorate.fenced;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.fenced.agent.DeviceChecks;
import org.quorate.fenced.alive.RunningVictims;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fencing.Disproof;
import org.quorate.fencing.FenceLimits;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.protocol.fence.HeadStart;
import org.quorate.wire.Refused;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.Session;

/** Turns what programs of this node ask into events, and answers into replies to those who asked. */
final class LocalRequests implements FrameServer.Handler<FenceRequest, FenceReply, Void> {
    private final Consumer<FenceEvent> eventQueue;
    private final LastDecisions decisions;
    private final DeviceChecks checks;
    private final Supplier<Optional<HeadStart>> headStart;
    private final RunningVictims running;
    /** The victim that a person means by a name. */
    private final Function<NodeName, Optional<NodeName>> victims;
    private final Supplier<FenceReply.Failures> failures;
    private final Supplier<FenceLimits> limits;
    private final AtomicLong lastAsk = new AtomicLong();
    private final Map<Long, Asker> askers = new ConcurrentHashMap<>();
    /** The operation that each client has begun or waits for. */
    private final Map<Session<FenceReply, Void>, Long> operations = new ConcurrentHashMap<>();
    /** Words that a client was refused and may say again and again: for which failure each was given at first. */
    private final Map<Session<FenceReply, Void>, Map<NodeName, Long>> words = new ConcurrentHashMap<>();

    /** Who waits for an answer, and about which node he vouched, if he did. */
    private record Asker(Session<FenceReply, Void> session, long id, Optional<NodeName> vouched) {}

    LocalRequests(Consumer<FenceEvent> eventQueue, LastDecisions decisions, DeviceChecks checks,
            Supplier<Optional<HeadStart>> headStart, RunningVictims running,
            Function<NodeName, Optional<NodeName>> victims, Supplier<FenceReply.Failures> failures,
            Supplier<FenceLimits> limits) {
        this.running = running;
        this.victims = victims;
        this.limits = limits;
        this.headStart = headStart;
        this.checks = checks;
        this.eventQueue = eventQueue;
        this.decisions = decisions;
        this.failures = failures;
    }

    @Override
    public void received(Session<FenceReply, Void> session, long id, FenceRequest request) {
        if (!session.caller().root() && !new StatusAccess().allows(request)) {
            session.refuse(id, new Refused("EACCES", "Permission denied"));
            return;
        }
        switch (request) {
            case FenceRequest.Join() -> eventQueue.accept(new FenceEvent.JoinAsked(ask(session, id)));
            case FenceRequest.Leave() -> eventQueue.accept(new FenceEvent.LeaveAsked(ask(session, id)));
            case FenceRequest.DomainQuery() -> eventQueue.accept(new FenceEvent.DomainAsked(ask(session, id)));
            case FenceRequest.Acknowledge(var node, var by) ->
                    named(session, id, node).ifPresent(name -> vouched(session, id, name, by == null ? "" : by));
            case FenceRequest.BeginOperation(var node) ->
                    named(session, id, node).ifPresent(name -> begin(session, id, name));
            case FenceRequest.EndOperation(var success) -> {
                end(session, success);
                session.reply(id, new FenceReply.Done());
            }
            case FenceRequest.Dump() -> session.reply(id, new FenceReply.Decisions(decisions.all()));
            case FenceRequest.FailuresQuery() -> session.reply(id, failures.get());
            case FenceRequest.ServicesRunning(var count) ->
                    eventQueue.accept(new FenceEvent.ServicesCounted(Math.max(0, count)));
            case FenceRequest.FenceTestsQuery() -> replyTests(session, id);
            case FenceRequest.FencingTested(var answers) -> {
                checks.reported(answers);
                replyTests(session, id);
            }
            case FenceRequest.FencingTimed(var time) -> {
                eventQueue.accept(new FenceEvent.MethodTimed(time));
                replyTests(session, id);
            }
            case FenceRequest.VictimQuery(var node) -> named(session, id, node).ifPresent(name -> session
                    .reply(id, new FenceReply.VictimRuns(runs(name, Disproof.AFTER_SUCCESS).isPresent())));
            case FenceRequest.IgnoreAnswers(var node) -> named(session, id, node).ifPresent(name -> {
                victims.apply(name).ifPresent(running::overrule);
                session.reply(id, new FenceReply.VictimRuns(false));
            });
            case FenceRequest.LimitsQuery(var calls) -> {
                var now = limits.get();
                session.reply(id,
                        new FenceReply.Limits(now.config().version(), calls.stream().map(now::of).toList()));
            }
            case FenceRequest.TestFencing() -> checks.testNow().thenAccept(why -> session.reply(id,
                    new FenceReply.Untested(why.isEmpty() ? Map.of() : Map.of("", why))));
        }
    }

    private void replyTests(Session<FenceReply, Void> session, long id) {
        session.reply(id, checks.tests(headStart.get().stream().toList()));
    }

    private long ask(Session<FenceReply, Void> session, long id) {
        return ask(new Asker(session, id, Optional.empty()));
    }

    private long ask(Asker asker) {
        long ask = lastAsk.incrementAndGet();
        askers.put(ask, asker);
        return ask;
    }

    private void vouched(Session<FenceReply, Void> session, long id, NodeName name, String by) {
        var alive = runs(name, Disproof.AFTER_CONFIRMATION);
        if (alive.isPresent()) {
            session.refuse(id, Disproof.refusal(alive.get().name()));
            return;
        }
        long failure = words.getOrDefault(session, Map.of()).getOrDefault(name, 0L);
        eventQueue.accept(new FenceEvent.Acknowledged(
                ask(new Asker(session, id, Optional.of(name))), name, by, failure));
    }

    /** The victim that is meant, if its old cmand answers for this time. It holds up only the asking connection. */
    private Optional<NodeName> runs(NodeName name, Duration time) {
        var victim = victims.apply(name);
        try {
            return victim.isPresent() && running.answersFor(victim.get(), time) ? victim : Optional.empty();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return victim;
        }
    }

    private static Optional<NodeName> named(Session<FenceReply, Void> session, long id, String node) {
        if (node == null || node.isEmpty()) {
            session.refuse(id, new Refused("unknown-node", "no node name specified"));
            return Optional.empty();
        }
        return Optional.of(new NodeName(node));
    }

    private void begin(Session<FenceReply, Void> session, long id, NodeName node) {
        long ask = ask(session, id);
        if (operations.putIfAbsent(session, ask) != null) {
            askers.remove(ask);
            session.refuse(id, new Refused("EBUSY", "this client already has a fence operation running"));
            return;
        }
        eventQueue.accept(new FenceEvent.OperationAsked(ask, node));
    }

    private void end(Session<FenceReply, Void> session, boolean success) {
        var ask = operations.remove(session);
        if (ask != null) {
            askers.remove(ask);
            eventQueue.accept(new FenceEvent.OperationOver(ask, success));
        }
    }

    @Override
    public void closed(Session<FenceReply, Void> session) {
        end(session, false);
        words.remove(session);
        askers.forEach((ask, asker) -> {
            if (asker.session() == session && askers.remove(ask, asker) && asker.vouched().isPresent()) {
                eventQueue.accept(new FenceEvent.AskerGone(ask));
            }
        });
    }

    private void refused(Session<FenceReply, Void> session, NodeName name, long failure) {
        var said = words.computeIfAbsent(session, _ -> new ConcurrentHashMap<>());
        if (failure == 0) {
            said.remove(name);
        } else {
            said.putIfAbsent(name, failure);
        }
    }

    /** Answers a question; whoever is gone does not get it. */
    void answer(FenceEffect.Answer answer) {
        var asker = askers.remove(answer.ask());
        if (asker == null) {
            return;
        }
        if (answer.reply() instanceof FenceReply.AlreadyFenced) {
            operations.remove(asker.session(), answer.ask());
        }
        asker.session().reply(asker.id(), answer.reply());
    }

    /** Says no. */
    void refuse(FenceEffect.Refuse refusal) {
        var asker = askers.remove(refusal.ask());
        if (asker != null) {
            operations.remove(asker.session(), refusal.ask());
            asker.vouched().ifPresent(name -> refused(asker.session(), name, refusal.failure()));
            asker.session().refuse(asker.id(), new Refused(refusal.code(), refusal.what(), refusal.remedy()));
        }
    }
}
