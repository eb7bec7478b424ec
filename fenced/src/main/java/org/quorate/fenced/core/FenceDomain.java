package org.quorate.fenced.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.Answer;
import org.quorate.fenced.core.state.FenceEffect.AnswerShutdown;
import org.quorate.fenced.core.state.FenceEffect.JoinGroup;
import org.quorate.fenced.core.state.FenceEffect.LeaveGroup;
import org.quorate.fenced.core.state.FenceEffect.Refuse;
import org.quorate.fenced.core.state.FenceEffect.ReportFenced;
import org.quorate.fenced.core.state.FenceEffect.Say;
import org.quorate.fenced.core.state.FenceEffect.Silent;
import org.quorate.fenced.core.state.FenceEffect.WakeAt;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceEvent.Acknowledged;
import org.quorate.fenced.core.state.FenceEvent.AskerGone;
import org.quorate.fenced.core.state.FenceEvent.DevicesChecked;
import org.quorate.fenced.core.state.FenceEvent.DomainAsked;
import org.quorate.fenced.core.state.FenceEvent.EpochInstalled;
import org.quorate.fenced.core.state.FenceEvent.FellSilent;
import org.quorate.fenced.core.state.FenceEvent.Heard;
import org.quorate.fenced.core.state.FenceEvent.JoinAsked;
import org.quorate.fenced.core.state.FenceEvent.LeaveAsked;
import org.quorate.fenced.core.state.FenceEvent.MethodChecked;
import org.quorate.fenced.core.state.FenceEvent.MethodDisproved;
import org.quorate.fenced.core.state.FenceEvent.MethodEnded;
import org.quorate.fenced.core.state.FenceEvent.MethodTimed;
import org.quorate.fenced.core.state.FenceEvent.OperationAsked;
import org.quorate.fenced.core.state.FenceEvent.OperationOver;
import org.quorate.fenced.core.state.FenceEvent.PolicyRead;
import org.quorate.fenced.core.state.FenceEvent.PowerTold;
import org.quorate.fenced.core.state.FenceEvent.Recalled;
import org.quorate.fenced.core.state.FenceEvent.ServicesCounted;
import org.quorate.fenced.core.state.FenceEvent.Settled;
import org.quorate.fenced.core.state.FenceEvent.ShutdownAsked;
import org.quorate.fenced.core.state.FenceEvent.TimePassed;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.fenced.core.state.FenceMessage.Claim;
import org.quorate.fenced.core.state.FenceMessage.Confirmed;
import org.quorate.fenced.core.state.FenceMessage.Disproved;
import org.quorate.fenced.core.state.FenceMessage.Fenced;
import org.quorate.fenced.core.state.FenceMessage.Operation;
import org.quorate.fenced.core.state.FenceMessage.Present;
import org.quorate.fenced.core.state.FenceMessage.Release;
import org.quorate.fenced.core.state.FenceMessage.Services;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Reason;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.HeadStart;
import org.quorate.time.Moment;

/** Decides which victim is cut off, when, by whom and by which method. One thread owns it; nothing in it blocks. */
public final class FenceDomain {
    private final Claims claims = new Claims();
    private final FenceHistory history = new FenceHistory();
    private final DisprovedMethods disproved = new DisprovedMethods();
    private final HeardNodes heardNodes;
    private final ConfirmedDevices confirmed = new ConfirmedDevices();
    private final SilentMembers silentMembers = new SilentMembers(this::nextAttempt, confirmed);
    private final FencedMembers fencedMembers = new FencedMembers();
    private final HeldNodes heldNodes = new HeldNodes();
    private final ColdStart coldStart = new ColdStart();
    private final Victims victims;
    private final ManualFencing manual;
    private final Overrides overrides = new Overrides();
    private final HangDetector hangDetector = new HangDetector();
    private final FencingTimes times = new FencingTimes();
    private final Race race;
    /** How long this node needs to switch its rival off, as the others were last told. */
    private Duration toldNeed = Duration.ZERO;
    /** The current policy and epoch, less the victims settled since; the epoch number never decreases. */
    private DomainView view;
    /** When the present epoch began here. */
    private Moment installed = Moment.START;
    /** The policy of that moment, by which the timers of the epoch were set. */
    private FencePolicy waits;
    /** The number of this node's latest claim, automatic or manual; only grows. */
    private long lastTurn;
    /** The number of the latest agent run or power query; only grows, so late results are recognised. */
    private long lastAttempt;

    /** A domain that knows nothing but its configuration yet. */
    public FenceDomain(NodeId self, FencePolicy policy) {
        view = new DomainView(self, policy, Epoch.NONE);
        waits = policy;
        heardNodes = new HeardNodes(self);
        victims = new Victims(() -> ++lastTurn, this::nextAttempt, heardNodes, silentMembers, confirmed, heldNodes,
                coldStart);
        manual = new ManualFencing(() -> ++lastTurn, fencedMembers);
        race = new Race(self, times);
    }

    private long nextAttempt() {
        return ++lastAttempt;
    }

    /** Takes an event and says what is to be done about it. */
    public List<FenceEffect> on(FenceEvent event, Moment now) {
        var todo = new ArrayList<FenceEffect>();
        switch (event) {
            case EpochInstalled(var epoch) -> install(epoch, now, todo);
            case PolicyRead(var policy) -> read(policy, now, todo);
            case Heard(var epoch, var from, var word) -> hear(epoch, from, word, now, todo);
            case TimePassed() -> endSilence(now, todo);
            case MethodEnded(var attempt, var success, var result) ->
                    victims.methodEnded(view, attempt, success, result, now, todo);
            case MethodDisproved(var victim, var method) -> disprove(new Disproved(victim, method), todo);
            case Settled settled -> settle(settled, todo);
            case FellSilent(var name) ->
                    view.node(name).ifPresent(node -> silentMembers.fell(view, node, now, todo));
            case PowerTold(var attempt, var power) -> {
                if (!silentMembers.told(view, attempt, power, now, todo)) {
                    victims.powerTold(view, attempt, power, now, todo);
                }
            }
            case DevicesChecked(var orders) -> times.checked(orders);
            case MethodTimed(var time) -> times.timed(view.policy(), time, todo);
            case MethodChecked check -> confirmed.checked(view, check, todo);
            case Recalled(var cutUnheard, var devices, var measured, var unheard) -> {
                coldStart.recalled(unheard);
                times.recalled(measured);
                heardNodes.recalled(cutUnheard);
                confirmed.recalled(devices);
            }
            case Acknowledged word -> overrides.said(view, victims, word, now, todo);
            case AskerGone(var ask) -> overrides.gone(ask);
            case OperationAsked(var ask, var node) -> begin(ask, node, todo);
            case OperationOver(var ask, var success) -> manual.over(view, ask, success, now, todo);
            case JoinAsked(var ask) -> join(ask, todo);
            case LeaveAsked(var ask) -> leave(ask, todo);
            case DomainAsked(var ask) -> describe(ask, todo);
            case ServicesCounted(var count) -> count(count, todo);
            case ShutdownAsked(var attempt) -> todo.add(new AnswerShutdown(attempt, !view.inDomain()));
        }
        if (view.inDomain() && view.mayRace() && !race.needed(view.policy()).equals(toldNeed)) {
            sayPresent(todo);
        }
        if (hangDetector.isDue(view, now)) {
            sayPresent(todo);
            todo.add(new WakeAt(hangDetector.next()));
        }
        victims.advance(view, claims, now, todo);
        manual.advance(view, claims, todo);
        overrides.advance(view, victims, now, todo);
        return coldStart.withUnheard(view, todo);
    }

    private void install(Epoch epoch, Moment now, List<FenceEffect> todo) {
        var previous = view.epoch();
        assert epoch.number() > previous.number() : epoch.number() + " after " + previous.number();
        view = new DomainView(view.self(), view.policy(), epoch);
        heardNodes.install(epoch, todo);
        heldNodes.install(epoch, todo);
        coldStart.install(epoch, now);
        race.install(epoch);
        disproved.install(epoch);
        history.install(previous, view.self(), view.epoch());
        silentMembers.install(epoch);
        claims.clear();
        manual.install();
        for (var fenced : fencedMembers.install(previous, view, now)) {
            todo.add(new ReportFenced(
                    fenced.id(), fenced.name(), fenced.failedAt(), "external", Reason.BY_HAND_AS_MEMBER, ""));
            // The master must hear this before it can claim: cmand tells it only with the next epoch.
            todo.add(new Say(new Release(fenced.id(), 0, fenced.failedAt(), true)));
            view = view.settled(fenced.id(), fenced.failedAt());
        }
        victims.install(view, previous, delayReason(previous, epoch), race, now, todo);
        if (view.inDomain()) {
            view.unheard().addAll(epoch.groupMembers(DomainView.GROUP));
            installed = now;
            waits = view.policy();
            sayPresent(todo);
            hangDetector.install(view.policy(), now);
            todo.add(new WakeAt(now.plus(waits.silence())));
            todo.add(new WakeAt(now.plus(waits.silenceOfMany())));
        }
    }

    private void sayPresent(List<FenceEffect> todo) {
        var operations = new ArrayList<Operation>(victims.operations());
        operations.addAll(manual.operations());
        toldNeed = race.needed(view.policy());
        todo.add(new Say(new Present(race.count(), race.revision(), operations, history.toTell(), toldNeed.toMillis(),
                true, disproved.toTell(), true)));
    }

    /** The others hear of it before the claim is released, and so before any of them can take a turn. */
    private void disprove(Disproved method, List<FenceEffect> todo) {
        if (disproved.learn(method, view.epoch()) && view.inDomain()) {
            todo.add(new Say(method));
        }
    }

    /** The fingerprints of the methods that must not run against this victim, whichever member has disproved them. */
    public List<String> disprovedMethods(NodeName victim) {
        return disproved.of(victim);
    }

    /** The head start in the race that the loss of the other member would start; empty if there would be none. */
    public Optional<HeadStart> headStart() {
        return view.inDomain() && view.mayRace() && view.epoch().members().size() == 2 ? race.headStart(view.policy())
                : Optional.empty();
    }

    private static Reason delayReason(Epoch previous, Epoch epoch) {
        if (!previous.mayFence()) {
            return Reason.QUORUM_REACHED;
        }
        var before = joinings(previous);
        boolean grown = joinings(epoch).entrySet().stream().anyMatch(e -> !e.getValue().equals(before.get(e.getKey())));
        return grown || !epoch.joined().isEmpty() ? Reason.JOIN : Reason.POST_FAIL;
    }

    private static SortedMap<NodeId, Long> joinings(Epoch epoch) {
        var joinings = new TreeMap<NodeId, Long>();
        epoch.members().stream().filter(m -> m.isIn(DomainView.GROUP))
                .forEach(m -> joinings.put(m.id(), m.groups().get(DomainView.GROUP)));
        return joinings;
    }

    private void read(FencePolicy policy, Moment now, List<FenceEffect> todo) {
        view = view.with(policy);
        victims.policyRead(view, now, todo);
    }

    private void hear(long epoch, NodeId from, FenceMessage word, Moment now, List<FenceEffect> todo) {
        if (epoch != view.epoch().number() || !view.inDomain()) {
            return;
        }
        hangDetector.heard(from);
        fencedMembers.heard(from);
        switch (word) {
            case Present present -> meet(from, present, now, todo);
            case Services(var services, var revision) -> hearServices(from, services, revision, todo);
            case Confirmed(var of, var revision) -> {
                if (of.equals(view.self()) && !from.equals(of)) {
                    race.confirmed(revision);
                }
            }
            case Claim(var node, var turn) -> hearClaim(from, node, turn, now, todo);
            case Release release -> hearRelease(from, release, now, todo);
            case Disproved method -> disproved.learn(method, view.epoch());
        }
    }

    private void hearRelease(NodeId from, Release release, Moment now, List<FenceEffect> todo) {
        claims.release(from, release.node(), release.turn());
        if (from.equals(view.self())) {
            victims.releasedByHand(release);
        } else {
            victims.releasedElsewhere(view, from, release, now, todo);
        }
        victims.cutTried(view, release);
        if (release.success()) {
            manual.settled(release.node(), "agent", todo);
        }
        if (release.success() && release.node().equals(view.self())) {
            // This node lives on, so that fencing must not count for its next failure.
            sayPresent(todo);
        }
    }

    private void meet(NodeId from, Present present, Moment now, List<FenceEffect> todo) {
        view.unheard().remove(from);
        view.silent().remove(from);
        for (var operation : present.operations()) {
            if (claims.hear(from, operation.node(), operation.turn())) {
                victims.workedOn(operation.node(), now, todo);
            }
        }
        present.history().forEach(history::learn);
        present.disproved().forEach(method -> disproved.learn(method, view.epoch()));
        race.heardSpeed(from, present);
        hearServices(from, present.services(), present.revision(), todo);
        if (from.equals(view.self())) {
            hangDetector.ownWordCame(from).forEach(hanging -> {
                todo.add(new Silent(view.nameOf(hanging), HangDetector.silence(view.policy())));
                view.silent().add(hanging);
                claims.drop(hanging);
                coldStart.lost(hanging);
            });
        }
    }

    private void hearServices(NodeId from, int services, long revision, List<FenceEffect> todo) {
        if (from.equals(view.self())) {
            return;
        }
        race.heard(from, services);
        if (view.mayRace()) {
            todo.add(new Say(new Confirmed(from, revision)));
        }
    }

    private void hearClaim(NodeId from, NodeId node, long turn, Moment now, List<FenceEffect> todo) {
        boolean won = claims.hear(from, node, turn);
        if (won) {
            victims.workedOn(node, now, todo);
            coldStart.claimed(view, node, from);
        }
        if (!from.equals(view.self())) {
            return;
        }
        boolean known = victims.claimCame(view, node, turn, won, todo)
                || manual.claimCame(view, turn, won, todo);
        if (won && !known) {
            // Who wanted it wants it no more: settled, or the person is gone.
            todo.add(new Say(new Release(node, turn, 0, false)));
        }
    }

    private void endSilence(Moment now, List<FenceEffect> todo) {
        var limit = view.isQuorateWithoutUnheard() ? waits.silence() : waits.silenceOfMany();
        if (view.unheard().isEmpty() || now.isBefore(installed.plus(limit))) {
            return;
        }
        view.unheard().forEach(id -> todo.add(new Silent(view.nameOf(id), limit)));
        view.silent().addAll(view.unheard());
        view.unheard().clear();
    }

    private void settle(Settled settled, List<FenceEffect> todo) {
        history.learn(new Fenced(
                settled.node(), settled.through(), settled.how(), settled.by(), settled.atMillis()));
        victims.settled(view, settled.node(), settled.through(), todo);
        manual.settled(settled.node(), settled.how(), todo);
        // The news may come after the node has rejoined and told its new count.
        if (!view.hasSpoken(settled.node())) {
            race.forget(settled.node());
        }
        view = view.settled(settled.node(), settled.through());
    }

    private void begin(long ask, NodeName name, List<FenceEffect> todo) {
        view.node(name).ifPresentOrElse(
                node -> manual.asked(ask, node), () -> todo.add(Overrides.unknown(ask, name)));
    }

    private void join(long ask, List<FenceEffect> todo) {
        if (!view.inDomain()) {
            todo.add(new JoinGroup());
        }
        todo.add(new Answer(ask, new FenceReply.Done()));
    }

    private void leave(long ask, List<FenceEffect> todo) {
        boolean locks = view.epoch().member(view.self()).filter(m -> m.isIn("rgmanager")).isPresent();
        if (locks || race.count() > 0) {
            todo.add(new Refuse(ask, "EBUSY", "found dlm lockspace rgmanager", "stop rgmanager first"));
            return;
        }
        if (view.inDomain()) {
            todo.add(new LeaveGroup());
        }
        todo.add(new Answer(ask, new FenceReply.Done()));
    }

    private void count(int services, List<FenceEffect> todo) {
        // Every epoch begins with the counts, so those of a larger cluster can wait for it.
        if (race.counted(services) && view.inDomain() && view.mayRace()) {
            todo.add(new Say(new Services(race.count(), race.revision())));
        }
    }

    private void describe(long ask, List<FenceEffect> todo) {
        todo.add(view.inDomain()
                ? new Answer(ask, new DomainReport(view, claims, history).reply())
                : new Refuse(ask, "ENOENT", "this node is not in the fence domain", "run: fence_tool join"));
    }
}
