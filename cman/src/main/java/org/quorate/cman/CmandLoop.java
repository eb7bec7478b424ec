package org.quorate.cman;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.quorate.cman.core.Membership;
import org.quorate.cman.core.Summaries;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingText;
import org.quorate.cman.disk.CounterFile;
import org.quorate.cman.disk.RejoinMark;
import org.quorate.cman.disk.StateMark;
import org.quorate.cman.disk.VotingFile;
import org.quorate.cman.group.GroupTransport;
import org.quorate.cman.watchdog.AccessQueries;
import org.quorate.cman.watchdog.WatchdogDevice;
import org.quorate.daemon.Context;
import org.quorate.daemon.CoreLoop;
import org.quorate.daemon.ExitStatus;
import org.quorate.event.ClusterEvent;
import org.quorate.event.store.EventRecorder;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.system.Rebooter;
import org.quorate.system.RefusalNote;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;
import org.quorate.wire.server.FrameServer.Handler;
import org.quorate.wire.server.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns views, messages and what programs ask into events of {@link Membership}, and its effects into effects. */
final class CmandLoop implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CmandLoop.class);

    /** How long an epoch waits for the disk to remember it. */
    private static final Duration LONGEST_MEMORY = Duration.ofSeconds(1);
    private static final Refused DENIED = new Refused("EACCES", "Permission denied", "run the command as root");

    private final Context context;
    private final Membership core;
    private final Summaries summaries;
    private final GroupTransport group;
    private final CounterFile memory;
    private final VotingFile votes;
    private final StateMark mark;
    private final RejoinMark rejoin;
    private final WatchdogDevice watchdog;
    private final AccessQueries access;
    private final IntConsumer readConfiguration;
    private final CoreLoop<Input, MembershipEffect> loop;
    private final DeferredOutput told = new DeferredOutput();
    private final AtomicLong lastClient = new AtomicLong();
    private final Map<Session<CmanReply, CmanEvent>, Long> numbers = new ConcurrentHashMap<>();
    private final Map<Long, Session<CmanReply, CmanEvent>> clients = new ConcurrentHashMap<>();
    private final Set<Long> subscribers = ConcurrentHashMap.newKeySet();
    private final SilenceReports quiet = new SilenceReports();
    /** The voting records that were last given to the disk, for predictions. */
    private VotingHistory records = VotingHistory.BLANK;
    private final EventRecorder recorder;
    private final MembershipRecord record;
    private final DaemonTraces daemonTraces;
    private final OtherKeyWait otherKey = new OtherKeyWait();
    /** What keeps this node from joining at all, in words; empty when nothing does. */
    private volatile String obstacle = "";

    /** What the loop's thread is given. */
    private sealed interface Input {
        record Happened(MembershipEvent event) implements Input {}

        /** What was remembered with this number is on the disk, or has been waited for long enough. */
        record Remembered(long ticket) implements Input {}

        /** A program asks for something that is only read from the core. */
        record Read(Session<CmanReply, CmanEvent> session, long id, Supplier<CmanReply> answer) implements Input {}
    }

    CmandLoop(Context context, String node, Membership core, GroupTransport group, CounterFile memory,
            VotingFile votes, StateMark mark, RejoinMark rejoin, IntConsumer readConfiguration) {
        this.recorder = new EventRecorder(context.paths());
        this.record = new MembershipRecord(node, group::silentMillis, recorder::record);
        this.daemonTraces = new DaemonTraces(recorder::record);
        this.context = context;
        this.core = core;
        this.summaries = new Summaries(group.self(), core);
        this.group = group;
        this.memory = memory;
        this.votes = votes;
        this.mark = mark;
        this.rejoin = rejoin;
        this.watchdog = new WatchdogDevice(context.paths(), this::tell);
        this.access = new AccessQueries(context.paths(), node, this::tell);
        this.readConfiguration = readConfiguration;
        this.loop = new CoreLoop<>("cmand", this::decide, this::carryOut, Clock.MONOTONIC);
    }

    CmandLoop start() {
        recorder.recordStart(context.name());
        loop.start();
        return this;
    }

    /** The transport has a sign that a member has failed. */
    void suspected(ClusterEvent.NodeSuspected sign) {
        recorder.record(sign);
    }

    void tell(MembershipEvent event) {
        loop.tell(new Input.Happened(event));
    }

    /** A member has fallen silent. */
    void fellSilent(String node) {
        LOG.debug("{} is silent", node);
        quiet.fell(node);
    }

    /** Why this node cannot join yet, for those who ask for its state; empty when it can. */
    void waitsFor(String what) {
        obstacle = what;
    }

    private List<MembershipEffect> decide(Input input, Moment now) {
        return switch (input) {
            case Input.Happened(var event) -> decide(event, now);
            case Input.Remembered(var ticket) -> {
                told.release(ticket);
                yield List.of();
            }
            case Input.Read(var session, var id, var answer) -> {
                var reply = answer.get();
                told.then(() -> session.reply(id, reply));
                yield List.of();
            }
        };
    }

    private List<MembershipEffect> decide(MembershipEvent event, Moment now) {
        // In the order of events, so that a new subscriber hears of the present epoch once.
        if (event instanceof MembershipEvent.ClientAsked(var client, _, CmanRequest.Subscribe _, _)
                && clients.containsKey(client)) {
            subscribers.add(client);
        }
        if (event instanceof MembershipEvent.ClientAsked(var client, _, CmanRequest.SendConfirmed claim, _)
                && otherKey.holds(claim.epoch(), core.epoch(), group.keyMismatches(), now)) {
            return clients.containsKey(client)
                    ? List.of(new MembershipEffect.WakeAt(now.plus(OtherKeyWait.RETRY), event)) : List.of();
        }
        if (event instanceof MembershipEvent.Received(_, CmanMessage.Kill kill)) {
            record.heard(kill);
        }
        return summaries.on(event, now);
    }

    private void carryOut(MembershipEffect effect) {
        switch (effect) {
            case MembershipEffect.Warn(var line, var sign) -> {
                LOG.warn("{}", line);
                sign.ifPresent(record::suspected);
            }
            case MembershipEffect.Die(var ground, var why, var rejoins) -> {
                recorder.recordNow(new ClusterEvent.GaveUp(context.name(), ground, why));
                if (!rejoins) {
                    rejoin.remove();
                }
                context.halt(ExitStatus.NOT_IN_CLUSTER, why);
            }
            case MembershipEffect.ResetNode reset -> {
                LOG.error("{}", reset.line());
                Rebooter.of(context.paths(), !context.debug()).reset(reset.line());
            }
            case MembershipEffect.KillDaemon(var daemon) -> new DaemonKiller(context.paths()).kill(daemon);
            case MembershipEffect.NoteRefusal(var why) -> noteRefusal(why);
            case MembershipEffect.LeaveNow(var why) -> {
                group.close();
                context.stop(ExitStatus.OK, why);
            }
            case MembershipEffect.Multicast(var message) -> {
                group.multicast(message);
                if (message instanceof CmanMessage.Silences(var own)) {
                    daemonTraces.announced(own);
                }
            }
            case MembershipEffect.SendTo(var peer, var message) -> group.sendTo(peer, message);
            case MembershipEffect.LeaveView() -> group.leaveView();
            case MembershipEffect.TellSubscribers(var event, var line) -> {
                log(line);
                told.thenForEach(subscribers, client -> tellClient(client, event));
                record.told(event);
            }
            case MembershipEffect.TellClient(var client, var event) -> told.then(() -> tellClient(client, event));
            case MembershipEffect.Reply(var client, var request, var reply) ->
                told.then(() -> answer(client, request, reply));
            case MembershipEffect.Refuse refuse -> {
                log(refuse.line());
                told.then(() -> refuse(refuse));
            }
            case MembershipEffect.WakeAt(var when, var then) -> loop.wakeAt(when, new Input.Happened(then));
            case MembershipEffect.MarkState(var held) -> markState(held);
            case MembershipEffect.OfWatchdog operation -> watchdog.carryOut(operation);
            case MembershipEffect.AskAccess(var methods) -> access.ask(methods);
            case MembershipEffect.RememberEpoch(var epoch) -> remember(epoch);
            case MembershipEffect.StoreRecords(var history, var ticket) -> {
                records = history;
                votes.store(history, () -> tell(new MembershipEvent.RecordsStored(ticket)));
            }
            case MembershipEffect.ReadConfiguration read -> {
                log(read.line());
                readConfiguration.accept(read.version());
            }
        }
    }

    /**
     * Holds back the epoch until its number is stored. A disk that hangs delays it for a moment only: what safety
     * rests on is in the voting record, for which the core has waited.
     */
    private void remember(long epoch) {
        var ticket = new Input.Remembered(told.hold());
        memory.remember(epoch, () -> loop.tell(ticket));
        loop.wakeAt(Clock.MONOTONIC.now().plus(LONGEST_MEMORY), ticket);
    }

    private void refuse(MembershipEffect.Refuse refuse) {
        var session = clients.get(refuse.client());
        if (session != null && refuse.request() != 0) {
            session.refuse(refuse.request(), refuse.refused());
        }
    }

    /** In {@code /run}, which is memory: this does not wait for a disk. */
    private void markState(boolean held) {
        try {
            mark.set(held);
        } catch (IOException failed) {
            context.halt(ExitStatus.FAILED, "cannot record that this node holds locks, so a restart of cmand would be"
                    + " unsafe: " + failed.getMessage());
        }
    }

    private void noteRefusal(String why) {
        try {
            new RefusalNote(context.paths()).write(why);
        } catch (IOException failed) {
            LOG.warn("cannot tell the commands why cmand ends: {}", failed.getMessage());
        }
    }

    private static void log(String line) {
        if (!line.isEmpty()) {
            LOG.info("{}", line);
        }
    }

    private void tellClient(long client, CmanEvent event) {
        var session = clients.get(client);
        if (session != null) {
            session.tell(event);
        }
    }

    private void answer(long client, long request, CmanReply reply) {
        var session = clients.get(client);
        if (session != null && request != 0) {
            session.reply(request, switch (reply) {
                case CmanReply.Status status -> withObstacle(status);
                case CmanReply.Nodes nodes ->
                    new CmanReply.Nodes(group.links().addTo(nodes).nodes(), VotingText.write(records));
                default -> reply;
            });
        }
    }

    private CmanReply withObstacle(CmanReply.Status status) {
        String waitsFor = obstacle.isEmpty() ? status.waitsFor() : obstacle;
        var mismatches = group.keyMismatches();
        if (!mismatches.isEmpty()) {
            waitsFor += (waitsFor.isEmpty() ? "" : "; ") + "the same cluster key as " + String.join(", ", mismatches)
                    + " (copy /etc/cluster/authkey from a member of the running cluster to the node that is not one)";
        }
        return status.waitingFor(waitsFor);
    }

    /** What programs of this node ask. */
    Handler<CmanRequest, CmanReply, CmanEvent> programs() {
        return new Handler<>() {
            @Override
            public void opened(Session<CmanReply, CmanEvent> session) {
                long client = lastClient.incrementAndGet();
                numbers.put(session, client);
                clients.put(client, session);
                if (session.caller().root()) {
                    rejoin.connected(session.client().program());
                }
            }

            @Override
            public void received(Session<CmanReply, CmanEvent> session, long id, CmanRequest request) {
                if (!session.caller().root() && !new StatusAccess().allows(request)) {
                    session.refuse(id, DENIED);
                    return;
                }
                record.asked(request, session.caller().user(), session.client().program());
                switch (request) {
                    case CmanRequest.AwaitQuiet() -> quiet.asked(session, id);
                    case CmanRequest.ReportOff(var node) -> {
                        LOG.info("{} is silent, and its fence device says that it is off: it counts as failed", node);
                        group.isOff(node);
                    }
                    case CmanRequest.ReportCutOff(var node, var through) -> {
                        tell(new MembershipEvent.StorageCut(node, through));
                        session.reply(id, new CmanReply.Noted());
                    }
                    case CmanRequest.ExclusionsQuery() ->
                            loop.tell(new Input.Read(session, id, () -> new CmanReply.Exclusions(core.exclusions())));
                    case CmanRequest.WatchdogQuery() -> loop.tell(
                            new Input.Read(session, id, () -> new CmanReply.Watchdog(core.watchdogProblem())));
                    case CmanRequest.SilencesQuery() ->
                            loop.tell(new Input.Read(session, id, () -> new CmanReply.Silences(core.silentDaemons())));
                    default -> tell(new MembershipEvent.ClientAsked(numbers.get(session), id, request,
                            System.currentTimeMillis()));
                }
            }

            @Override
            public void closed(Session<CmanReply, CmanEvent> session) {
                long client = numbers.remove(session);
                clients.remove(client);
                subscribers.remove(client);
                if (session.caller().root()) {
                    rejoin.disconnected(session.client().program());
                }
                quiet.gone(session);
                tell(new MembershipEvent.ClientGone(client));
            }
        };
    }

    @Override
    public void close() throws IOException {
        loop.close();
        watchdog.close();
        group.close();
        recorder.flush();
    }
}
