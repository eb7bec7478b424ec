package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.quorate.cman.core.Membership;
import org.quorate.cman.core.Summaries;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.LocalIdentity;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.Access;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.simulation.network.GroupMember;
import org.quorate.simulation.network.View;
import org.quorate.simulation.world.LocalConnection;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/** cmand: the membership core on the simulated group transport. */
public final class Cmand implements GroupMember.Listener {
    /** File that says that this node held state; only a reboot removes it when cmand ends uncleanly. */
    static final String STATE = "cmand.state";
    /** The file with the number of the last epoch. */
    static final String EPOCH = "epoch";
    /** The file of the voting records. */
    public static final String VOTES = "cmand.votes";

    private static final Duration SLOWEST_WRITE = Duration.ofMillis(15);
    /** Many times the rounds that faults cause within one view. */
    private static final int MOST_ROUNDS = 2000;
    private static final Duration SLOWEST_REPORT = Duration.ofMillis(100);

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final Summaries core;
    private final GroupMember member;
    private final double clockRate;
    private final SortedMap<Long, Client> clients = new TreeMap<>();
    /** Members that have fallen silent, and that nobody has been told of yet. */
    private final SequencedSet<String> quiet = new LinkedHashSet<>();
    private List<String> view = List.of();
    private Optional<Consumer<CmanReply>> awaitsQuiet = Optional.empty();
    private long lastClient;
    /** The number of the epoch in force. */
    private long epoch;
    /** How many members that epoch has. */
    private int members;
    /** When the last write of records ends; they follow each other. */
    private Moment written = Moment.START;

    private static final class Client {
        private final Consumer<CmanEvent> events;
        private final Map<Long, Consumer<CmanReply>> asked = new TreeMap<>();
        private LocalConnection connection;
        private boolean subscribed;
        private long lastRequest;
        /** The groups that it has joined, each with the epoch that was in force then. */
        private final Map<String, Long> joinedIn = new TreeMap<>();

        Client(Consumer<CmanEvent> events) {
            this.events = events;
        }
    }

    public Cmand(SimulatedNode node, SimulatedProcess process) {
        this.node = node;
        this.process = process;
        clockRate = node.clockRate();
        var machine = node.machine();
        long incarnation = node.now().nanos() + 1;
        var peer = new Peer(machine + "/" + incarnation);
        var config = node.config();
        var seen = (Long) machine.disk().getOrDefault(EPOCH, 0L);
        var self = new LocalIdentity(peer, machine.id(), machine.name(), incarnation, config.name(),
                config.cman().clusterId().value(), List.of(), List.of(), node.wallMillis(), seen,
                recordsOf(machine), node.rules());
        core = new Summaries(peer, new Membership(self, settings(config)));
        node.site().world().happened(new WorldEvent.CmandStarted(machine.id(), incarnation));
        process.whenEnded(() -> node.site().world().happened(new WorldEvent.CmandEnded(machine.id())));
        process.whenEnded(node.watchdog()::closed);
        machine.runDirectory().put(Rejoin.WANTED, true);
        member = node.site().group().join(process, peer.address(), this);
    }

    /** Reads the cluster.conf that is in force on its node then. */
    void reconfigure(Duration later) {
        process.at(node.now().plus(later), () -> node.config().node(node.machine().name().name())
                .ifPresent(_ -> on(new MembershipEvent.ConfigurationRead(settings(node.config()), false))));
    }

    private Settings settings(ClusterConfig config) {
        return Settings.of(config, config.node(node.machine().name().name()).orElseThrow());
    }

    /**
     * The votes of the latest record in the files of these members. Without one, a takeover counts by cluster.conf.
     */
    public static ToIntFunction<Member> storedVotes(World world, ClusterConfig config, Epoch epoch) {
        var last = VotingHistory.merge(epoch.members().stream().map(member -> recordsOf(world.machine(member.id())))
                .toList()).last();
        return member -> last.map(record -> record.votes().of(member.name()))
                .or(() -> config.node(member.name().name()).filter(_ -> epoch.takeover().underWay())
                        .map(node -> node.votes()))
                .orElse(member.votes());
    }

    private static VotingHistory recordsOf(Machine machine) {
        return (VotingHistory) machine.disk().getOrDefault(VOTES, VotingHistory.BLANK);
    }

    public SimulatedProcess process() {
        return process;
    }

    /** How many members the epoch in force has. */
    public int memberCount() {
        return members;
    }

    /** No write of the voting records ends during this time. */
    public void stallWrites(Duration time) {
        written = (written.isBefore(node.now()) ? node.now() : written).plus(time);
    }

    /** Whether a write that began now would have to wait. */
    public boolean isWriteStalled() {
        return node.now().isBefore(written);
    }

    /** Connects a daemon of this node. */
    public CmanLink connect(SimulatedProcess daemon, Consumer<CmanEvent> events, Runnable lost) {
        long id = ++lastClient;
        var client = new Client(events);
        clients.put(id, client);
        client.connection = new LocalConnection(node.site().world(), node.site().chance(), daemon, process, lost,
                () -> {
                    clients.remove(id);
                    on(new MembershipEvent.ClientGone(id));
                });
        return (what, answer) -> {
            long request = ++client.lastRequest;
            client.asked.put(request, answer);
            client.connection.toServer(() -> {
                client.subscribed |= what instanceof CmanRequest.Subscribe;
                followGroups(client, what);
                switch (what) {
                    case CmanRequest.AwaitQuiet() -> {
                        awaitsQuiet = Optional.of(reply -> client.connection.toClient(() -> answer.accept(reply)));
                        tellQuiet();
                    }
                    case CmanRequest.ReportOff(var silent) -> view.stream().filter(one -> isOf(silent, one))
                            .forEach(member::isOff);
                    case CmanRequest.LeaseDevice(var name, var granted, var until, var stores, var records) ->
                        on(new MembershipEvent.ClientAsked(id, request, new CmanRequest.LeaseDevice(name, granted,
                                onOwnClock(new Moment(until)).nanos(), stores, records), node.wallMillis()));
                    default -> on(new MembershipEvent.ClientAsked(id, request, what, node.wallMillis()));
                }
            });
        };
    }

    /** Connects a daemon that answers the questions for its pulse. */
    CmanLink connectWatched(SimulatedProcess daemon, Consumer<CmanEvent> events, Runnable lost,
            Function<PulseQuestion, Pulse.Waits> waits) {
        var name = WatchedDaemon.valueOf(daemon.name().toUpperCase(Locale.ROOT));
        var link = new CmanLink[1];
        link[0] = connect(daemon, event -> PulseQuestion.in(event).ifPresentOrElse(
                question -> link[0].tell(new Pulse(name, true, waits.apply(question)).request()),
                () -> events.accept(event)), lost);
        link[0].tell(new Pulse(name, true, Pulse.Waits.NONE).request());
        return link[0];
    }

    private void followGroups(Client client, CmanRequest request) {
        if (request instanceof CmanRequest.JoinGroup join) {
            client.joinedIn.put(join.group(), epoch);
        } else if (request instanceof CmanRequest.Send(var group, long in, int to, var payload) && to == 0
                && in == epoch && hasBeenIn(client, group)) {
            node.site().world().happened(new WorldEvent.GroupTold(node.machine().id(), group, Site.numberOf(payload)));
        }
    }

    /** Whether a client joined a group before the present epoch. */
    private boolean hasBeenIn(Client client, String group) {
        return client.joinedIn.getOrDefault(group, epoch) != epoch;
    }

    /** fenced's report, which has a connection of its own and so may come after its later requests. */
    void storageCut(NodeId victim, long through) {
        process.at(node.now().plus(node.site().chance().between(Duration.ZERO, SLOWEST_REPORT)),
                () -> on(new MembershipEvent.StorageCut(victim, through)));
    }

    /** {@code cman_tool leave}. */
    void leave() {
        connect(node.machine().start("cman_tool"), _ -> { }, () -> { })
                .tell(new CmanRequest.Leave(false, false));
    }

    @Override
    public void viewInstalled(View view) {
        this.view = view.members();
        var world = node.site().world();
        world.happened(new WorldEvent.ViewEntered(node.machine().id(), world.machines().stream()
                .filter(machine -> view.members().stream().anyMatch(address -> isOf(machine.name().name(), address)))
                .map(Machine::id).toList()));
        var peers = view.members().stream().map(Peer::new).toList();
        on(new MembershipEvent.ViewInstalled(new ViewId(view.creator(), view.number()), peers));
    }

    @Override
    public void received(String from, Object message) {
        on(new MembershipEvent.Received(new Peer(from), (CmanMessage) message));
    }

    @Override
    public void fellSilent(String address) {
        quiet.add(address.substring(0, address.indexOf('/')));
        tellQuiet();
    }

    private void tellQuiet() {
        if (awaitsQuiet.isPresent() && !quiet.isEmpty()) {
            awaitsQuiet.get().accept(new CmanReply.Quiet(quiet.removeFirst()));
            awaitsQuiet = Optional.empty();
        }
    }

    private static boolean isOf(String node, String address) {
        return address.startsWith(node + "/");
    }

    private void on(MembershipEvent event) {
        process.core(() -> process.each(core.on(event, onOwnClock(node.now())), effect -> {
            node.say("cmand", effect.line());
            carryOut(effect);
        }));
    }

    private Moment onOwnClock(Moment real) {
        return new Moment((long) Math.ceil(real.nanos() * clockRate));
    }

    private Moment inRealTime(Moment own) {
        var real = new Moment((long) Math.ceil(own.nanos() / clockRate));
        return real.isBefore(node.now()) ? node.now() : real;
    }

    private void carryOut(MembershipEffect effect) {
        switch (effect) {
            case MembershipEffect.WakeAt(_, MembershipEvent.ExchangeOverdue(_, int round)) when round > MOST_ROUNDS ->
                throw new AssertionError("the exchanges of " + node.machine() + " do not come to rest");
            case MembershipEffect.Multicast(CmanMessage.Leaving goodbye) -> {
                node.site().world().happened(new WorldEvent.SaidGoodbye(node.machine().id()));
                member.multicast(goodbye);
            }
            case MembershipEffect.Multicast(var message) -> member.multicast(message);
            case MembershipEffect.SendTo(var peer, var message) -> member.send(peer.address(), message);
            case MembershipEffect.LeaveView() -> process.at(node.now(), member::leaveView);
            case MembershipEffect.TellSubscribers(var event, _) -> {
                tellWorld(event);
                clients.values().stream().filter(one -> one.subscribed).forEach(one -> tell(one, event));
            }
            case MembershipEffect.TellClient(var client, var event) -> {
                if (clients.containsKey(client)) {
                    tell(clients.get(client), event);
                }
            }
            case MembershipEffect.Reply(var client, var request, var reply) -> {
                if (clients.containsKey(client)) {
                    var one = clients.get(client);
                    var answer = one.asked.remove(request);
                    one.connection.toClient(() -> answer.accept(reply));
                }
            }
            case MembershipEffect.Refuse _, MembershipEffect.NoteRefusal _ -> { }
            case MembershipEffect.WakeAt(var when, var then) -> process.at(inRealTime(when), () -> on(then));
            case MembershipEffect.Die(_, _, var rejoins) -> end(rejoins);
            case MembershipEffect.ResetNode() -> node.reboot();
            case MembershipEffect.KillDaemon(var daemon) ->
                node.machine().process(daemon.program()).ifPresent(SimulatedProcess::end);
            case MembershipEffect.LeaveNow _ -> end(false);
            case MembershipEffect.MarkState(var held) -> {
                if (held) {
                    node.machine().runDirectory().put(STATE, true);
                } else {
                    node.machine().runDirectory().remove(STATE);
                }
            }
            case MembershipEffect.RememberEpoch(var number) -> node.machine().disk().put(EPOCH, number);
            case MembershipEffect.StoreRecords(var history, var ticket) -> store(history, ticket);
            case MembershipEffect.ReadConfiguration _ -> {
                node.searchConfiguration();
                reconfigure(Duration.ofMillis(10));
            }
            case MembershipEffect.TestWatchdog(var config) -> opened(node.watchdog().open(config.timeout(), false));
            case MembershipEffect.ArmWatchdog(var config) -> opened(node.watchdog().open(config.timeout(), true));
            case MembershipEffect.FeedWatchdog() -> node.watchdog().feed(this);
            case MembershipEffect.DisarmWatchdog _ -> node.watchdog().disarm();
            case MembershipEffect.AskAccess _ -> node.site().reservations().ask(process, node.machine().id(),
                    present -> on(new MembershipEvent.AccessTold(present ? Access.KEPT : Access.LOST)),
                    () -> on(new MembershipEvent.AccessTold(Access.UNKNOWN)));
            case MembershipEffect.Warn _ -> { }
        }
    }

    private void opened(MembershipEvent result) {
        process.at(node.now().plus(node.site().chance().between(Duration.ZERO, SLOWEST_WRITE)), () -> on(result));
    }

    /** A write takes time, and is lost with its process or its machine until it has ended. */
    private void store(VotingHistory history, long ticket) {
        if (!history.pending().isEmpty()) {
            node.site().world().happened(
                    new WorldEvent.RecordProposed(node.machine().id(), history.pending().getLast()));
        }
        written = (written.isBefore(node.now()) ? node.now() : written)
                .plus(node.site().chance().between(Duration.ZERO, SLOWEST_WRITE));
        process.at(written, () -> {
            node.machine().disk().put(VOTES, history);
            process.at(node.now(), () -> on(new MembershipEvent.RecordsStored(ticket)));
        });
    }

    private void end(boolean rejoins) {
        if (!rejoins) {
            node.machine().runDirectory().remove(Rejoin.WANTED);
        }
        process.end();
    }

    private void tell(Client client, CmanEvent event) {
        if (event instanceof CmanEvent.Delivered(var group, _, _, var payload) && hasBeenIn(client, group)) {
            node.site().world().happened(new WorldEvent.GroupHeard(node.machine().id(), group, Site.numberOf(payload)));
        }
        client.connection.toClient(() -> client.events.accept(event));
    }

    private void tellWorld(CmanEvent event) {
        var world = node.site().world();
        switch (event) {
            case CmanEvent.EpochInstalled(var installed) -> {
                epoch = installed.number();
                members = installed.members().size();
                world.happened(new WorldEvent.EpochInstalled(node.machine().id(), installed));
            }
            case CmanEvent.NodeFenced fenced when fenced.how().equals("watchdog") ->
                    world.happened(new WorldEvent.WaitedOut(node.machine().id(), fenced.node(), fenced.through()));
            case CmanEvent.NodeFenced fenced -> world.happened(new WorldEvent.ReportedFenced(
                    node.machine().id(), fenced.node(), fenced.through(), fenced.how(), fenced.by()));
            case CmanEvent.Delivered _, CmanEvent.ShutdownAsked _, CmanEvent.ConfigurationActive _ -> { }
        }
    }
}
