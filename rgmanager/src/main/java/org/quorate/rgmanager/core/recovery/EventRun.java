package org.quorate.rgmanager.core.recovery;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.central.BuiltInRules;
import org.quorate.rgmanager.core.central.CentralEvent;
import org.quorate.rgmanager.core.central.EventStep;
import org.quorate.rgmanager.core.central.ScriptCalls;
import org.quorate.rgmanager.core.central.ScriptCodes;
import org.quorate.rgmanager.core.central.ScriptVariables;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.trigger.EventTrigger;
import org.quorate.rgmanager.core.trigger.EventTrigger.Script;
import org.quorate.time.Moment;

/** One event in hand: its triggers run one after the other, until one says that it is enough. */
final class EventRun {
    /** An answer is one line, and the first reasons are enough to know where to look. */
    private static final int MOST_REFUSALS = 8;

    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final BuiltInRules rules;
    private final CentralEvent event;
    /** The triggers still to run, in order; only shrinks. */
    private final Deque<EventTrigger> left;
    private final LongSupplier numbers;
    /** The script that is running; empty while the built-in rules run. */
    private Optional<ScriptSession> talk = Optional.empty();
    /** The continuation after the pause numbered {@link #awaited}; empty outside a pause. */
    private Optional<Supplier<EventStep>> pause = Optional.empty();
    /** A script's call that waits for the managers to agree; present only while {@link #inCall}. */
    private Optional<String> held = Optional.empty();
    /** The exit code of a script that ended before its last call was finished. */
    private OptionalInt ended = OptionalInt.empty();
    /** How long the script may still think. */
    private Duration patience = Duration.ZERO;
    /** When the script was started or last answered; {@link #patience} counts from then. */
    private Moment answeredAt = Moment.START;
    /** The number of the latest order or pause; answers and timers with another are ignored. */
    private long awaited;
    /** Calls answered so far; only grows, and a time-out set before the latest answer is ignored. */
    private long answers;
    /** Why members refused orders; the first {@link #MOST_REFUSALS} at most. */
    private final List<String> refusals = new ArrayList<>();
    /** Names the script that set a negative {@link #result}; empty otherwise. */
    private String objection = "";
    /** Whether the script waits for an answer; its time limit does not run meanwhile. */
    private boolean inCall;
    /** Whether all triggers have run or the event was given up; never reset. */
    private boolean done;
    /** Whether a script has ended the processing before the built-in rules; never reset. */
    private boolean overruled;
    /** The latest result of a trigger: a node id, 0, or a negative code of clusvcadm(8). */
    private int result;

    /** A script and what it calls. */
    private record ScriptSession(long number, EventTrigger trigger, ScriptCalls calls) {}

    /**
     * Nothing of it is begun yet.
     *
     * @param triggers those of the event, in their order
     * @param numbers  gives a number that was never given before
     */
    EventRun(CoreContext context, PeerCalls peerCalls, BuiltInRules rules, CentralEvent event,
            List<EventTrigger> triggers, LongSupplier numbers) {
        this.context = context;
        this.peerCalls = peerCalls;
        this.rules = rules;
        this.event = event;
        this.numbers = numbers;
        left = new ArrayDeque<>(triggers);
    }

    CentralEvent event() {
        return event;
    }

    /** Whether the processing of the event has ended. */
    boolean isDone() {
        return done;
    }

    /** Whether a script has kept the built-in rules from running. */
    boolean isOverruled() {
        return overruled;
    }

    /** What came out: a node id, 0, or a code of clusvcadm(8). */
    int result() {
        return result;
    }

    /** Why members did not do what they were to do, one line. */
    String refusals() {
        return String.join("; ", refusals);
    }

    /** Which script answers that it is not to be done; empty if none does. */
    String objection() {
        return objection;
    }

    void begin() {
        context.say(Weight.DETAIL, "event: " + event.line());
        nextTrigger();
    }

    private void nextTrigger() {
        if (left.isEmpty()) {
            done = true;
            return;
        }
        var trigger = left.removeFirst();
        switch (trigger.script()) {
            case Script.BuiltIn() -> go(rules.decide(event));
            case Script.InFile _, Script.Inline _ -> {
                talk = Optional.of(new ScriptSession(numbers.getAsLong(), trigger,
                        new ScriptCalls(context, rules, event)));
                patience = trigger.limit();
                context.say(Weight.EVENT, "running event script " + trigger.name() + ": " + event.line());
                context.put(new ServicesEffect.RunScript(talk.get().number(), trigger.name(), trigger.script(),
                        ScriptVariables.of(event, context.self())));
                watch(talk.get());
            }
        }
    }

    /**
     * The clock runs only while the script thinks, and not while what it called for is done. No call sets it back: who
     * asks again and again for what does not come, as nothing else is decided about meanwhile, would never end.
     */
    private void watch(ScriptSession with) {
        answeredAt = context.now();
        context.wake(patience, new ServicesEvent.ScriptLate(with.number(), answers));
    }

    private void go(EventStep first) {
        EventStep step = first;
        while (true) {
            switch (step) {
                case EventStep.Over(int code) -> {
                    result = code;
                    objection = "";
                    nextTrigger();
                    return;
                }
                case EventStep.Reply(var line) -> {
                    answer(line);
                    return;
                }
                case EventStep.Then(var next) -> step = next.get();
                case EventStep.Say(var loudness, var line, var then) -> {
                    context.say(weight(loudness), talk.map(t -> "event script " + t.trigger().name() + ": ").orElse("")
                            + line);
                    step = then.get();
                }
                case EventStep.Order order -> {
                    ask(order);
                    return;
                }
                case EventStep.Pause(var length, var then) -> {
                    awaited = numbers.getAsLong();
                    pause = Optional.of(then);
                    context.wake(length, new ServicesEvent.EventStepDue(awaited));
                    return;
                }
            }
        }
    }

    private static Weight weight(EventStep.Loudness loudness) {
        return switch (loudness) {
            case DEBUG -> Weight.DETAIL;
            case INFO, NOTICE -> Weight.EVENT;
            case WARNING -> Weight.WARNING;
            case ERR, CRIT, ALERT, EMERG -> Weight.HARM;
        };
    }

    private void ask(EventStep.Order order) {
        context.say(Weight.DETAIL, context.nameOf(order.member()) + " is to " + order.request().words() + " "
                + order.service() + ": " + event.line());
        long mine = numbers.getAsLong();
        awaited = mine;
        boolean administratorStops = event instanceof CentralEvent.User user && user.isStop()
                && user.service().equals(order.service())
                && (order.request() == ServiceRequest.STOP || order.request() == ServiceRequest.STOP_USER);
        var purpose = administratorStops ? RequestPurpose.ADMINISTRATOR_STOPS : RequestPurpose.PLAIN;
        peerCalls.ask(order.member(), order.request(), order.service(), order.target(), purpose,
                "the event master decides: " + event.line(), answer -> {
            if (awaited == mine) {
                if (!answer.why().isEmpty() && !ScriptCodes.isDone(answer.result())
                        && refusals.size() < MOST_REFUSALS) {
                    refusals.add(new RefusalReasons(order.service(), context).ofMember(order.member(), answer.why()));
                }
                go(order.then().apply(answer));
            }
        });
    }

    /** A pause may be over. */
    void due(long number) {
        if (awaited == number && pause.isPresent()) {
            var then = pause.get();
            pause = Optional.empty();
            go(then.get());
        }
    }

    private Optional<ScriptSession> talk(long number) {
        return talk.filter(t -> t.number() == number);
    }

    /** A script calls a function. */
    void said(long number, String line) {
        if (talk(number).isEmpty()) {
            return;
        }
        inCall = true;
        patience = patience.minus(answeredAt.until(context.now()));
        if (context.agreed()) {
            go(talk.orElseThrow().calls().call(line));
        } else {
            held = Optional.of(line);
        }
    }

    /** The members have agreed: a script that was kept waiting for that gets its answer. */
    void agreed() {
        if (held.isPresent() && talk.isPresent()) {
            var line = held.get();
            held = Optional.empty();
            go(talk.get().calls().call(line));
        }
    }

    private void answer(String line) {
        var with = talk.orElseThrow();
        inCall = false;
        answers++;
        context.put(new ServicesEffect.TellScript(with.number(), line));
        if (ended.isPresent()) {
            over(with, ended.getAsInt());
        } else {
            watch(with);
        }
    }

    /** Takes a script's exit. Its last call is still carried out completely. */
    void ended(long number, int exitCode) {
        if (talk(number).isPresent()) {
            ended = OptionalInt.of(exitCode);
            if (!inCall) {
                over(talk.get(), exitCode);
            }
        }
    }

    /** Checks whether a script has used up its time limit. */
    void late(long number, long answeredThen) {
        if (talk(number).isPresent() && !inCall && answers == answeredThen) {
            var with = talk.get();
            context.put(new ServicesEffect.EndScript(number, with.trigger().name(),
                    "timed out after " + with.trigger().limit().toSeconds() + " s; continuing with the next trigger"));
            over(with, 0);
        }
    }

    private void over(ScriptSession with, int exitCode) {
        talk = Optional.empty();
        ended = OptionalInt.empty();
        if (exitCode != 0) {
            context.say(Weight.WARNING, "event script " + with.trigger().name() + " ended with status " + exitCode
                    + (with.calls().isEnough() ? "" : "; continuing with the next trigger"));
        }
        with.calls().userReturn().ifPresent(code -> {
            result = code;
            objection = code < 0 ? "event script " + with.trigger().name() + " does not allow it" : "";
        });
        if (with.calls().isEnough()) {
            overruled = true;
            left.clear();
        }
        nextTrigger();
    }

    /** Abandons the event, because this member no longer decides. */
    void giveUp(String why) {
        awaited = numbers.getAsLong();
        pause = Optional.empty();
        held = Optional.empty();
        talk.ifPresent(t -> context.put(new ServicesEffect.EndScript(t.number(), t.trigger().name(), why)));
        talk = Optional.empty();
        done = true;
    }
}
