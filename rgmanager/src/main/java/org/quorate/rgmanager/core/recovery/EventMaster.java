package org.quorate.rgmanager.core.recovery;

import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Occurrence;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.central.BuiltInRules;
import org.quorate.rgmanager.core.central.CentralEvent;
import org.quorate.rgmanager.core.central.ScriptCodes;
import org.quorate.rgmanager.core.central.TriggerMatching;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.policy.RecoveryChoice;
import org.quorate.rgmanager.core.request.MoveRefusal;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;

/**
 * Central processing: all members know what happened, and the master decides about it, one thing after the other.
 *
 * <p>The master is the coordinator, the lowest node id of those whose managers take part. What it has not decided about
 * its successor goes on with. Should two take themselves for the master at the same moment, or one do again what
 * another did, that is harmless: a service runs only where its lock is held, and a start of what runs is refused.
 */
public final class EventMaster {
    /** The limit of undecided events; beyond it the oldest is dropped. */
    private static final int MOST = 1000;
    private static final Set<ServiceRequest> INTERRUPTIONS = EnumSet.of(ServiceRequest.DISABLE, ServiceRequest.STOP,
            ServiceRequest.STOP_USER, ServiceRequest.RELOCATE, ServiceRequest.RESTART);

    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final BuiltInRules rules;
    private final TriggerMatching matching;
    /** Undecided events, oldest first. Occurrences stay until handled; other items leave when they begin. */
    private final List<Item> queue = new ArrayList<>();
    /** The services for which something may be due, in their order; only on the master. They wait for all events. */
    private final SequencedSet<ServiceName> due = new LinkedHashSet<>();
    /** The one event being processed; present only on the master. */
    private Optional<EventRun> inHand = Optional.empty();
    /** The queue item of {@link #inHand}; present exactly when that is. */
    private Optional<Item> item = Optional.empty();
    /** Whether this member was the event master when the managers were last in agreement. */
    private boolean master;
    /** The config_version at start-up, or the last for which this member raised an event. */
    private int version;
    /** The latest number given to a script, order or pause; only grows. */
    private long numbers;

    /** An event that waits for the master's decision. */
    private sealed interface Item {
        /** An event that all members know, so a new master can take it over. */
        record Occurred(Occurrence what) implements Item {}

        /** A request whose sender awaits an answer. */
        record Asked(PeerCalls.Key question, CentralEvent.User event) implements Item {}

        /** An event that only this member knows. */
        record Own(CentralEvent event) implements Item {}
    }

    public EventMaster(CoreContext context, PeerCalls peerCalls) {
        this.context = context;
        this.peerCalls = peerCalls;
        rules = new BuiltInRules(context, this::isToRecover);
        matching = new TriggerMatching(context);
        version = context.configuration().version();
        context.stopsWaitIn(service -> queue.stream().anyMatch(one -> one instanceof Item.Asked(_, var user)
                && user.service().equals(service) && (user.isStop() || user.request() == ServiceRequest.DISABLE)));
    }

    private boolean isToRecover(ServiceName service) {
        return unhandled().stream().flatMap(what -> what.written().stream())
                .anyMatch(record -> record.name().equals(service) && record.is(RECOVERING));
    }

    private void own(CentralEvent event) {
        var own = new Item.Own(event);
        if (!queue.contains(own)) {
            queue.add(own);
        }
    }

    private void occurred(Occurrence what) {
        var occurred = new Item.Occurred(what);
        if (queue.contains(occurred)) {
            return;
        }
        queue.add(occurred);
        if (queue.size() > MOST) {
            queue.stream().filter(Item.Occurred.class::isInstance).findFirst().ifPresent(oldest -> {
                context.say(Weight.WARNING, "more than " + MOST + " events are pending: dropping the oldest");
                queue.remove(oldest);
            });
        }
    }

    /** What happened and is not decided about yet, the oldest first. */
    public List<Occurrence> unhandled() {
        return queue.stream().filter(Item.Occurred.class::isInstance).map(i -> ((Item.Occurred) i).what()).toList();
    }

    /** A service's record was written, and others may depend on that. */
    public void written(ServiceRecord record, long ofVersion) {
        occurred(Occurrence.ofService(record, ofVersion));
    }

    /** Removes an event that the master has handled. */
    public void handled(Occurrence what) {
        queue.remove(new Item.Occurred(what));
    }

    /** The reconciler finds something due for a service. */
    void due(ServiceName service) {
        due.add(service);
    }

    /** A member is in maintenance from now on, or no more. */
    void maintained(int node, boolean on) {
        if (context.master() == context.self()) {
            own(new CentralEvent.Maintenance(node, context.nameOf(node), on));
        } else if (context.central()) {
            rules.welcomeAll();
        }
    }

    /** All members agree in a new epoch. */
    public void agreed(ReportExchange complete, boolean concluded) {
        if (!context.central()) {
            queue.clear();
            return;
        }
        complete.unhandled().forEach(this::occurred);
        long epoch = context.members().epoch();
        var before = complete.before();
        var present = complete.managers();
        before.keySet().stream().filter(n -> !before.get(n).equals(present.get(n)))
                .forEach(n -> occurred(Occurrence.ofNode(epoch, n, false)));
        present.keySet().stream().filter(n -> !present.get(n).equals(before.get(n)))
                .forEach(n -> occurred(Occurrence.ofNode(epoch, n, true)));
        if (!before.equals(present) && context.master() != context.self()) {
            rules.welcomeAll();
        }
        // Where a member came or went, everything is looked at anyway.
        if (concluded && before.equals(present)) {
            own(new CentralEvent.Review("services were found to have ended"));
        }
        inHand.ifPresent(EventRun::agreed);
    }

    /** Queues a request for the master's decision, or refuses it if this member is not the master. */
    public void asked(PeerCalls.Key question, GroupMessage.Ask ask) {
        if (context.master() != context.self()) {
            peerCalls.answer(question, new Answer(ServiceResult.NOT_HERE, 0, "this node is not the event master"));
            return;
        }
        if (isBusy() && INTERRUPTIONS.contains(ask.request())) {
            context.health().orderWaits(ask.service());
        }
        queue.add(new Item.Asked(question,
                new CentralEvent.User(ask.request(), ask.service(), ask.target(), ask.purpose().flag())));
    }

    /** Whether this member is the master and decides about something. */
    public boolean isBusy() {
        return inHand.isPresent();
    }

    public void scriptSaid(long number, String line) {
        inHand.ifPresent(run -> run.said(number, line));
    }

    public void scriptEnded(long number, int exitCode) {
        inHand.ifPresent(run -> run.ended(number, exitCode));
    }

    public void scriptLate(long number, long answers) {
        inHand.ifPresent(run -> run.late(number, answers));
    }

    public void stepDue(long number) {
        inHand.ifPresent(run -> run.due(number));
    }

    /** Follows a change of master, and begins the next event if this member can decide about it. */
    public void look() {
        assert inHand.isPresent() == item.isPresent() : "an event run and its queue item are out of step";
        if (!context.agreed()) {
            return;
        }
        boolean now = context.master() == context.self();
        if (now != master) {
            master = now;
            if (now) {
                context.say(Weight.EVENT, "this node is the event master");
            } else {
                handOver();
            }
        }
        if (master) {
            configured();
            goOn();
        }
    }

    private void configured() {
        if (version != context.configuration().version() && !context.reconfiguring()) {
            version = context.configuration().version();
            own(new CentralEvent.Configuration(version));
        }
    }

    private void goOn() {
        while (inHand.isEmpty() || inHand.get().isDone()) {
            inHand.ifPresent(this::finish);
            var next = queue.stream().filter(this::isReady).findFirst().or(this::nextDue);
            if (next.isEmpty()) {
                return;
            }
            begin(next.get());
        }
    }

    private Optional<Item> nextDue() {
        while (!due.isEmpty()) {
            var service = due.removeFirst();
            if (isDue(service)) {
                return Optional.of(new Item.Own(new CentralEvent.Due(service)));
            }
            context.changes().touch(service);
        }
        return Optional.empty();
    }

    private boolean isDue(ServiceName service) {
        var target = context.targets().of(service);
        return !target.isAtRest() && !(target instanceof Target.Mark);
    }

    private boolean isReady(Item waiting) {
        if (context.records().locked() && !(waiting instanceof Item.Asked)) {
            return false;
        }
        return switch (waiting) {
            // What a failed node ran may be started elsewhere once it is fenced.
            case Item.Occurred(var what) -> what.node() == 0 || what.up() || !context.members().isVictim(what.node());
            case Item.Own _, Item.Asked _ -> true;
        };
    }

    private void begin(Item next) {
        item = Optional.of(next);
        // What only this member knows is begun once; what all know stays in the list until it is decided about.
        if (!(next instanceof Item.Occurred)) {
            queue.remove(next);
        }
        CentralEvent event = switch (next) {
            case Item.Occurred(var what) -> eventOf(what);
            case Item.Asked(_, var user) -> user;
            case Item.Own(var own) -> own;
        };
        var run = new EventRun(context, peerCalls, rules, event,
                matching.of(context.configuration().triggers().all(), event), () -> ++numbers);
        inHand = Optional.of(run);
        run.begin();
    }

    private CentralEvent eventOf(Occurrence what) {
        return what.written().stream().findFirst()
                .<CentralEvent>map(r -> new CentralEvent.Service(r, r.is(RECOVERING) && isExceeded(r)))
                .orElseGet(() -> new CentralEvent.Node(what.node(), context.nameOf(what.node()), what.up()));
    }

    /** Counts a restart, if that is what is to be done. */
    private boolean isExceeded(ServiceRecord record) {
        var restarts = context.restarts(record.name());
        var policy = context.policy(record.name());
        boolean exceeded = RecoveryChoice.isExceeded(policy, restarts, context.now());
        RecoveryChoice.after(policy, restarts, context.now());
        return exceeded;
    }

    private void finish(EventRun run) {
        inHand = Optional.empty();
        switch (item.orElseThrow()) {
            case Item.Occurred(var what) -> {
                handled(what);
                context.tell(new GroupMessage.Handled(what));
            }
            case Item.Asked(var question, var user) -> peerCalls.answer(question, answer(user, run));
            case Item.Own _ -> { /* nobody waits for it */ }
        }
        item = Optional.empty();
        for (var service : rules.concerned(run.event())) {
            if (run.isOverruled() && isDue(service) && !rules.awaitsPolicy(service)) {
                // The reconciler would otherwise do what the script has decided against.
                context.halt(service);
            }
            context.changes().touch(service);
        }
    }

    private Answer answer(CentralEvent.User user, EventRun run) {
        var result = ScriptCodes.result(run.result());
        int owner = run.result() > 0 ? run.result() : context.record(user.service()).owner();
        return new Answer(result, owner, ScriptCodes.isDone(result) ? passedOver(user, owner, run)
                : why(user, result, run));
    }

    /** Why a service runs elsewhere than on the named member: that member's lack, or else its refusal. */
    private String passedOver(CentralEvent.User user, int owner, EventRun run) {
        if (user.target() == 0 || user.target() == owner) {
            return "";
        }
        return new MoveRefusal(user.service(), context).lack(user.target())
                .map(why -> context.nameOf(user.target()) + ": " + why).orElse(run.refusals());
    }

    /** What members or scripts said against it goes before what can be seen. */
    private String why(CentralEvent.User user, ServiceResult result, EventRun run) {
        var service = user.service();
        return Stream.of(run.refusals(), run.objection()).filter(said -> !said.isEmpty()).findFirst()
                .or(() -> new MoveRefusal(service, context).of(user.target())
                        .filter(refusal -> refusal.result() == result).map(Answer::why))
                .orElseGet(() -> context.configuration().has(service) ? new RefusalReasons(service, context).of(result)
                        : "cluster.conf has no " + service);
    }

    /** Gives up the role of master. The senders of open requests then ask the new one. */
    private void handOver() {
        String why = "this node is not the event master any more";
        context.say(Weight.EVENT, why);
        inHand.ifPresent(run -> run.giveUp(why));
        inHand = Optional.empty();
        item.filter(Item.Asked.class::isInstance).ifPresent(queue::addFirst);
        item = Optional.empty();
        queue.stream().filter(Item.Asked.class::isInstance).map(Item.Asked.class::cast).toList().forEach(asked ->
                peerCalls.answer(asked.question(), new Answer(ServiceResult.NOT_HERE, 0, why)));
        queue.removeIf(i -> !(i instanceof Item.Occurred));
        due.clear();
    }

    /** Nothing may be decided any more. */
    public void forget(String why) {
        inHand.ifPresent(run -> run.giveUp(why));
        inHand = Optional.empty();
        item = Optional.empty();
        queue.clear();
        due.clear();
        master = false;
    }
}
