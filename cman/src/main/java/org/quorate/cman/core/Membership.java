package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.CmanMessage.Info;
import org.quorate.cman.core.message.CmanMessage.Ordered;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.EpochId;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.SharedState;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.silence.DaemonWatch;
import org.quorate.cman.core.state.LocalIdentity;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Die;
import org.quorate.cman.core.state.MembershipEffect.ReadConfiguration;
import org.quorate.cman.core.state.MembershipEffect.Reply;
import org.quorate.cman.core.state.MembershipEffect.TellClient;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.ClientAsked;
import org.quorate.cman.core.state.MembershipEvent.ClientGone;
import org.quorate.cman.core.state.MembershipEvent.ConfigurationRead;
import org.quorate.cman.core.state.MembershipEvent.DeviceOverdue;
import org.quorate.cman.core.state.MembershipEvent.ExchangeOverdue;
import org.quorate.cman.core.state.MembershipEvent.LeaveOverdue;
import org.quorate.cman.core.state.MembershipEvent.Received;
import org.quorate.cman.core.state.MembershipEvent.ShutdownOverdue;
import org.quorate.cman.core.state.MembershipEvent.ViewInstalled;
import org.quorate.cman.core.watchdog.AccessLease;
import org.quorate.cman.core.watchdog.Confirmations;
import org.quorate.cman.core.watchdog.DiskMastery;
import org.quorate.cman.core.watchdog.MembershipLease;
import org.quorate.cman.core.watchdog.ResetWaits;
import org.quorate.cman.core.watchdog.WatchdogGuard;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.time.Moment;

/**
 * Decides what cmand decides. One thread owns it; nothing in it blocks.
 *
 * <p>A transport (or a simulator of one) owes it: {@link ViewInstalled} with names that are the same on all peers that
 * install a view and whose numbers grow on each peer; {@link Received} for what peers multicast or sent, in the order
 * of each sender and kind, its own multicasts included. Messages may be lost, and may come before the view or epoch
 * that they belong to. The shell owes it {@link MembershipEvent.RecordsStored} for each write.
 */
public final class Membership {
    /** After which a member that was killed is gone, or does not react. */
    private static final Duration KILLED_BY = Duration.ofSeconds(1);

    private final LocalMember me;
    private final AdmissionWait waiting = new AdmissionWait();
    private final Withdrawal withdrawal;
    private final Confirmations confirmations;
    private final MembershipLease lease;
    private final WatchdogGuard watchdog;
    private final ResetWaits resets;
    private final DiskLease disk;
    private final DiskWait diskWait;
    private final MergeWait mergeWait;
    private final StrayViewWait strayView;
    private final GatheredNews news;
    private final Rounds rounds;
    private final RecordStorage storage;
    private final Ordering ordering;
    private final EpochConfirmation confirmation;
    private final GatheredComplaints complaints = new GatheredComplaints();
    private final ClientRequests requests;
    private final VoteCommands commands;
    private final LeaveProcedure departing;
    private final DeviceRequests device;
    private final DaemonWatch daemons;
    private final NeighbourWatch neighbour = new NeighbourWatch();
    /** Whether Die was issued; all later events are ignored. */
    private boolean dead;

    /** A node that has not heard of anybody yet. */
    public Membership(LocalIdentity self, Settings settings) {
        me = new LocalMember(self, settings);
        var mastery = new DiskMastery();
        var access = new AccessLease(me);
        confirmations = new Confirmations(me, mastery, access);
        lease = new MembershipLease(me);
        watchdog = new WatchdogGuard(me, confirmations, access);
        resets = new ResetWaits(me, confirmations, access);
        disk = new DiskLease(me, mastery);
        diskWait = new DiskWait(me);
        mergeWait = new MergeWait(me);
        strayView = new StrayViewWait(me);
        withdrawal = new Withdrawal(me);
        news = new GatheredNews(me);
        rounds = new Rounds(me, waiting, withdrawal, disk, news);
        storage = new RecordStorage(me, rounds, disk, confirmations);
        ordering = new Ordering(me::hasNews);
        confirmation = new EpochConfirmation(me, ordering);
        requests = new ClientRequests(me, ordering, complaints, watchdog, news);
        commands = new VoteCommands(me, requests);
        departing = new LeaveProcedure(me, requests, ordering);
        device = new DeviceRequests(me, requests, disk);
        daemons = new DaemonWatch(me, complaints::add);
    }

    /** The epoch in force here; {@link Epoch#NONE} before the first. */
    public Epoch epoch() {
        return me.epoch();
    }

    /** The nodes that an override has left out, and those that one would leave out now. */
    public List<Exclusion> exclusions() {
        return me.agreement().map(Agreement::exclusions).orElse(List.of());
    }

    /** The daemons of all members that do not answer. */
    public List<SilentDaemon> silentDaemons() {
        return daemons.silent();
    }

    /** Why the configured watchdog cannot be used; else empty. */
    public String watchdogProblem() {
        return watchdog.problem();
    }

    /** The large parts of the report that this node would give now. */
    SharedState sharedState(Moment now) {
        return SharedState.of(me.describe(now));
    }

    /** Takes what happened and gives what is to be done about it, in order. */
    public List<MembershipEffect> on(MembershipEvent event, Moment now) {
        if (dead) {
            return List.of();
        }
        var effects = withdrawal.isUnderWay() ? withdrawal.on(event) : decide(event, now);
        dead = dies(effects);
        return effects;
    }

    private List<MembershipEffect> decide(MembershipEvent event, Moment now) {
        confirmations.timeIs(now);
        confirmation.timeIs(now);
        var effects = new ArrayList<>(switch (event) {
            case ViewInstalled(var view, var members) -> {
                strayView.viewInstalled(members);
                yield rounds.enter(view, members, now);
            }
            case Received(var from, var message) -> hear(from, message, now);
            case ClientAsked asked -> answer(asked, now);
            case ClientGone(var client) -> lose(client, now);
            case ConfigurationRead(var settings, var replaced) -> news.configure(settings, replaced, now);
            case ExchangeOverdue(var view, var round) -> rounds.overdue(view, round, now);
            case MembershipEvent.RecordsStored(var ticket) -> {
                storage.written(ticket);
                yield List.<MembershipEffect>of();
            }
            case MembershipEvent.StoreOverdue(var ticket) -> storage.overdue(ticket, now);
            case MembershipEvent.AdmissionOverdue() -> waiting.overdue(now, me.settings().silence());
            case MembershipEvent.ComplaintsGathered() -> complaints.overdue(rounds, now);
            case MembershipEvent.KillOverdue(var peer, var why) -> ordering.isMember(peer)
                    ? rounds.complain(List.of(new Complaint(peer, why)), now)
                    : List.of();
            case MembershipEvent.PulseDue() -> daemons.look(isAtRest(), now);
            case MembershipEvent.NeighbourDue(var epoch) -> lookAfter(epoch, now);
            case MembershipEvent.ConfirmationOverdue() -> confirmation.overdue(now);
            case ShutdownOverdue(var attempt) -> departing.overdue(attempt);
            case LeaveOverdue() -> departing.leaveOverdue(now);
            case MembershipEvent.StayOverdue() -> departing.stayOverdue(now);
            case DeviceOverdue() -> device.overdue(now);
            case MembershipEvent.DiskOverdue() -> diskWait.overdue(now);
            case MembershipEvent.MergeOverdue() -> mergeWait.overdue(now);
            case MembershipEvent.StrayViewOverdue() -> strayView.overdue(now);
            case MembershipEvent.LeaseDue() -> renewLease(now);
            case MembershipEvent.WatchdogDue() -> beat(now);
            case MembershipEvent.WatchdogOpened(var timeout) -> watchdog.opened(timeout, now);
            case MembershipEvent.WatchdogFailed(var why) -> watchdog.failed(why, now);
            case MembershipEvent.StorageCut(var node, var through) -> resets.cutOff(node, through, now);
            case MembershipEvent.AccessTold(var access) -> watchdog.accessTold(access, now);
            case MembershipEvent.ResetDue(), MembershipEvent.NewsDue() -> List.<MembershipEffect>of();
        });
        follow(effects, () -> watchdog.follow(now));
        resets.settle(now);
        follow(effects, () -> rounds.followState(storage.isBusy(), now));
        follow(effects, () -> rounds.followDisk(now));
        follow(effects, () -> advance(now));
        news.follow(isAtRest(), now);
        // News waits for the record, or members that keep having some would never form one.
        if (me.newsToTell() && isAtRest()) {
            follow(effects, () -> rounds.next(now));
            follow(effects, () -> advance(now));
        }
        if (isAtRest()) {
            follow(effects, confirmation::release);
        }
        follow(effects, disk::reportPartition);
        follow(effects, disk::reportServices);
        return effects;
    }

    /** Takes a further step, unless this node is out: an exchange without it may have no members left. */
    private void follow(List<MembershipEffect> effects, Supplier<List<MembershipEffect>> step) {
        if (!dies(effects) && !withdrawal.isUnderWay()) {
            effects.addAll(step.get());
        }
    }

    private static boolean dies(List<MembershipEffect> effects) {
        return effects.stream().anyMatch(Die.class::isInstance);
    }

    private boolean isAtRest() {
        return rounds.completed() && !storage.isBusy();
    }

    private List<MembershipEffect> hear(Peer from, CmanMessage message, Moment now) {
        strayView.heard(from, now);
        // A peer that hears nothing still asks for its lease.
        if (!(message instanceof CmanMessage.AskConfirmation asked && asked.asMember())) {
            neighbour.heard(from);
        }
        if (waiting.refusal().isPresent() && rounds.completed()) {
            return hearFromOutside(from, message, now);
        }
        return switch (message) {
            case Info info -> hearReport(from, info, now);
            case CmanMessage.AskInfo(var view, var round) -> rounds.tellAgain(from, view, round, now);
            case CmanMessage.Summary _ -> throw new IllegalArgumentException("a summary has bypassed its layer");
            case CmanMessage.UsesVersion(var version) -> {
                news.heard(from, version);
                yield List.of();
            }
            case CmanMessage.Stored stored -> {
                storage.heard(from, stored, now);
                yield List.of();
            }
            case CmanMessage.AskStored asked -> storage.tellAgain(from, asked);
            case CmanMessage.StillStoring still -> {
                storage.heard(from, still, now);
                yield List.of();
            }
            case CmanMessage.AskConfirmation asked ->
                asked.asMember() ? lease.answer(from, asked) : confirmations.answer(from, asked, now);
            case CmanMessage.Confirmed confirmed -> {
                lease.heard(from, confirmed);
                confirmations.heard(from, confirmed);
                yield List.of();
            }
            // During an exchange, the epoch may count the votes of nodes that are gone. The agreement comes again.
            case CmanMessage.RemovalAgreed _ when !isAtRest() -> List.of();
            case CmanMessage.OfSilence silence -> daemons.hear(from, silence, now);
            case CmanMessage.Submit submit -> ordering.hear(from, submit).map(List::of).orElse(List.of());
            case Ordered ordered -> ordering.takeIfNext(from, ordered) && !confirmation.silences(ordered.group())
                    ? deliver(ordered)
                    : List.of();
            case CmanMessage.Leaving(var standing) -> departing.hear(from, standing);
            case CmanMessage.LeaveHeard(var incarnation) -> departing.heardBy(from, incarnation, now);
            case CmanMessage.Kill(var node, var by, var why) when ordering.isMember(from)
                    && node.equals(me.self().id()) ->
                List.of(new Die(Ground.KILLED, "killed by node " + by
                        + (why.isEmpty() ? " by cman_tool kill or another program" : ": " + why), !why.isEmpty()));
            case CmanMessage.Kill(var node, var by, _) -> ordering.peerOf(node)
                    .filter(_ -> ordering.isMember(from))
                    .<List<MembershipEffect>>map(peer -> List.of(new WakeAt(now.plus(KILLED_BY),
                            new MembershipEvent.KillOverdue(peer, "killed by node " + by + ", but did not exit"))))
                    .orElse(List.of());
            case CmanMessage.Activate(var version) -> ordering.isMember(from) && version > me.settings().version()
                    ? List.of(new ReadConfiguration(version))
                    : List.of();
        };
    }

    private List<MembershipEffect> hearReport(Peer from, Info info, Moment now) {
        confirmation.heard(from, info);
        var effects = new ArrayList<>(complaints.beforeAnswering(info, me.self().peer(), rounds, now));
        follow(effects, () -> rounds.hear(from, info, now));
        return effects;
    }

    /** What the members say to each other is nothing to a node that is not admitted. */
    private List<MembershipEffect> hearFromOutside(Peer from, CmanMessage message, Moment now) {
        return switch (message) {
            case Info info -> rounds.hear(from, info, now);
            case CmanMessage.AskInfo(var view, var round) -> rounds.tellAgain(from, view, round, now);
            case CmanMessage.Leaving(var standing) -> departing.hear(from, standing);
            case CmanMessage.Submit _, Ordered _, CmanMessage.LeaveHeard _, CmanMessage.Kill _, CmanMessage.Activate _,
                    CmanMessage.Stored _, CmanMessage.AskStored _, CmanMessage.AskConfirmation _,
                    CmanMessage.Confirmed _, CmanMessage.StillStoring _, CmanMessage.Summary _,
                    CmanMessage.UsesVersion _, CmanMessage.OfSilence _ -> List.of();
        };
    }

    /** Takes an agreement as far as it can go now: to its record being stored, and from there to its epoch. */
    private List<MembershipEffect> advance(Moment now) {
        var effects = new ArrayList<>(storage.advance(now));
        rounds.agreed().ifPresent(agreement -> effects.addAll(storeOrPostpone(agreement, now)));
        storage.completed().ifPresent(agreement -> effects.addAll(install(agreement, now)));
        return effects;
    }

    private List<MembershipEffect> storeOrPostpone(Agreement agreement, Moment now) {
        // Services must be stopped before the watchdog fires, whatever the disk decides later.
        if (diskWait.postpones(agreement, now) && !watchdog.isStarving()) {
            return diskWait.begin(now);
        }
        if (strayView.postpones(agreement, now) && !watchdog.isStarving()) {
            return strayView.begin(agreement);
        }
        return mergeWait.postpones(agreement, now) ? mergeWait.begin(agreement, now) : storage.begin(agreement, now);
    }

    /** Brings into force what the members have agreed on, and hears again what came too early for it. */
    private List<MembershipEffect> install(Agreement agreement, Moment now) {
        var stored = me.voting().history();
        var victims = me.victims();
        confirmation.install(agreement);
        ordering.install(rounds.epochOf(agreement), agreement.nodes(), me.self().id());
        var effects = new ArrayList<>(me.install(agreement));
        news.epochInstalled(agreement);
        confirmations.epochInstalled(agreement);
        effects.addAll(RecordStorage.markFormed(stored, me.voting().history()));
        // A node that waits for the id of a victim is judged again in the next round.
        if (!agreement.admission().refused().isEmpty() && !me.victims().containsAll(victims)) {
            me.hasNews();
        }
        if (agreement.returnsVote()) {
            me.hasNews();
        }
        mergeWait.epochInstalled();
        strayView.epochInstalled(agreement, now);
        effects.addAll(diskWait.epochInstalled());
        effects.addAll(resets.epochInstalled(agreement, storage.quietTimes(), now));
        effects.addAll(lease.epochInstalled(agreement, now));
        effects.addAll(watchdog.epochInstalled(agreement, now));
        effects.addAll(watchdog.follow(now));
        resets.settle(now);
        effects.addAll(commands.epochInstalled(agreement));
        effects.addAll(departing.epochInstalled(agreement, now));
        effects.addAll(neighbour.epochInstalled(ordering.epoch(), agreement.nodes(), me.self().peer(), now,
                me.settings().silence().dividedBy(2)));
        for (var early : ordering.early()) {
            effects.addAll(hear(early.from(), early.message(), now));
        }
        return effects;
    }

    /**
     * A starving watchdog asks for an exchange, whose epoch stops the services. If that has not come by the next beat,
     * this node goes on alone, for which it needs neither a peer nor a disk.
     */
    private List<MembershipEffect> beat(Moment now) {
        boolean starved = watchdog.isStarving();
        var effects = new ArrayList<>(watchdog.beat(now));
        if (starved && watchdog.isStarving() && me.epoch().quorate() && !isAtRest() && rounds.counting().size() > 1) {
            effects.add(new MembershipEffect.Warn("the exchange with the other nodes is stuck: this node goes on alone,"
                    + " to stop its services before the watchdog resets it"));
            effects.add(new MembershipEffect.LeaveView());
        }
        return effects;
    }

    /** At rest, a peer that was not admitted does not count: it answers no question, and nothing waits for it. */
    private List<MembershipEffect> renewLease(Moment now) {
        var peers = rounds.counting().stream().filter(peer -> !isAtRest() || ordering.isMember(peer)).toList();
        var effects = new ArrayList<>(lease.renew(peers, now));
        effects.addAll(watchdog.askDisks(now));
        var silent = lease.endedBy(now);
        if (!silent.isEmpty()) {
            effects.addAll(goOnWithout(silent, now));
        }
        return effects;
    }

    /**
     * The rest may still get quorum from a quorum disk or a fence race, and then removes the silent peers as usual.
     * Otherwise this node goes on alone: a view with some of the others could take them away from the majority.
     */
    private List<MembershipEffect> goOnWithout(List<Peer> silent, Moment now) {
        var time = lease.length().toMillis() + " ms";
        var removal = rounds.complain(silent.stream()
                .map(peer -> new Complaint(peer, "it has not confirmed the membership for " + time)).toList(), now);
        return !removal.isEmpty() ? removal : List.of(new MembershipEffect.Warn("no majority has confirmed this node's"
                + " membership for " + time + ", although heartbeats arrive: it goes on alone; check the firewall, and"
                + " the logs of the other nodes"), new MembershipEffect.LeaveView());
    }

    /** Whether the next member hangs is found out by an exchange, in which all wait for it. */
    private List<MembershipEffect> lookAfter(EpochId epoch, Moment now) {
        return neighbour.hangs(epoch) && isAtRest()
                ? rounds.next(now)
                : neighbour.ask(epoch, now, me.settings().silence().dividedBy(2));
    }

    private List<MembershipEffect> deliver(Ordered ordered) {
        var owner = me.groups().ownerOf(ordered.group());
        boolean forUs = ordered.to() == 0 || ordered.to() == me.self().id().number();
        return owner.isPresent() && forUs && me.epoch().member(me.self().id()).orElseThrow().isIn(ordered.group())
                ? List.of(new TellClient(owner.get(), new CmanEvent.Delivered(ordered.group(),
                        ordered.epoch().number(), ordered.from(), ordered.payload())))
                : List.of();
    }

    private List<MembershipEffect> lose(long client, Moment now) {
        requests.gone(client);
        daemons.gone(client);
        commands.clientGone(client);
        disk.clientGone(client);
        var groups = me.groups().of(client);
        for (var group : groups) {
            if (me.groups().holds(group)) {
                return List.of(new Die(Ground.DAEMON_DIED, "the daemon of group " + group + " died while it held"
                        + " state; this node must be fenced before its locks and services can be recovered"));
            }
        }
        if (!groups.isEmpty()) {
            groups.forEach(group -> me.groups().leave(client, group));
            me.hasNews();
        }
        return departing.clientGone(client, now);
    }

    private List<MembershipEffect> answer(ClientAsked asked, Moment now) {
        return switch (asked.what()) {
            case CmanRequest.Subscribe(var hasSay) -> {
                var effects = new ArrayList<>(requests.subscribe(asked, hasSay));
                effects.addAll(departing.subscribed(asked.client(), hasSay));
                yield effects;
            }
            case CmanRequest.JoinGroup(var group, var stateful) -> requests.joinGroup(asked, group, stateful, now);
            case CmanRequest.LeaveGroup(var group) -> requests.leaveGroup(asked, group);
            case CmanRequest.HoldState hold -> requests.holdState(asked, hold);
            case CmanRequest.ReportServices(var running) -> {
                me.voting().runs(running);
                yield List.of();
            }
            case CmanRequest.Send send when send.group().equals(Pulse.GROUP) ->
                Pulse.in(send).map(pulse -> daemons.heard(asked.client(), pulse, now)).orElse(List.of());
            case CmanRequest.Send send -> requests.send(asked, send, now);
            case CmanRequest.SendConfirmed send -> confirmation.hold(asked, send, now);
            case CmanRequest.ReportFenced report -> requests.reportFenced(asked, report, now);
            case CmanRequest.AnswerShutdown(var attempt, var yes) -> departing.answered(asked, attempt, yes, now);
            case CmanRequest.StatusQuery() -> List.of(new Reply(asked.client(), asked.request(),
                    StatusReports.status(me, waiting, departing.underWay(), requests.subscribers(), watchdog,
                            resets.describe(now))));
            case CmanRequest.NodesQuery() ->
                    List.of(new Reply(asked.client(), asked.request(), StatusReports.nodes(me)));
            case CmanRequest.Leave(var force, var remove) -> departing.ask(asked, force, remove, now);
            case CmanRequest.Kill(var node, var why) -> requests.kill(asked, node, why, storage.isStalled(now), now);
            case CmanRequest.SetExpectedVotes(var expected) -> commands.setExpected(asked, expected);
            case CmanRequest.SetVotes(var node, var votes) -> commands.setVotes(asked, node, votes);
            case CmanRequest.ActivateConfiguration(var version) -> requests.activate(asked, version);
            case CmanRequest.RegisterDevice(var name, var votes) -> device.register(asked, name, votes);
            case CmanRequest.PollDevice(var alive) -> device.poll(asked, alive, now);
            case CmanRequest.LeaseDevice lease -> device.lease(asked, lease, now);
            case CmanRequest.AwaitPartition _ -> disk.awaitPartition(asked);
            case CmanRequest.UnregisterDevice() -> device.unregister(asked);
            // Of the network alone, and answered there.
            case CmanRequest.AwaitQuiet _, CmanRequest.ReportOff _, CmanRequest.ReportCutOff _,
                    CmanRequest.ExclusionsQuery _, CmanRequest.WatchdogQuery _, CmanRequest.SilencesQuery _ ->
                    List.of();
        };
    }
}
