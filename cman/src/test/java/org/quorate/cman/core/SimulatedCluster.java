package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.LocalIdentity;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.config.WatchdogConfig;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Moment;
import org.quorate.time.Timeline;

/** Several memberships and a transport between them whose views, losses and delays are said from outside. */
final class SimulatedCluster {
    private final TreeMap<Integer, Node> nodes = new TreeMap<>();
    private final List<Transfer> underWay = new ArrayList<>();
    private final TreeSet<String> cut = new TreeSet<>();
    private final TreeSet<Integer> stopped = new TreeSet<>();
    private final List<Told> told = new ArrayList<>();
    /** The voting records on each node's disk. */
    private final TreeMap<Integer, VotingHistory> files = new TreeMap<>();
    /** The writes that wait on each node whose disk hangs. */
    private final TreeMap<Integer, List<MembershipEffect.StoreRecords>> hanging = new TreeMap<>();
    private final Set<Integer> busyWatchdogs = new TreeSet<>();
    private final TreeMap<Integer, Moment> lastFeeds = new TreeMap<>();
    private long views;
    private long incarnations;
    private final Timeline time = new Timeline();
    private Optional<Random> chance = Optional.empty();

    /** What a node did that matters. */
    record Told(int node, MembershipEffect effect) {}

    private record Transfer(Peer from, Peer to, CmanMessage message) {}

    /** One start of a node. */
    static final class Node {
        final int number;
        final Peer peer;
        final Membership membership;
        final Settings settings;
        /** Timers that have expired and are not handled yet; a stopped node keeps them. */
        final ArrayDeque<MembershipEvent> expired = new ArrayDeque<>();
        final ArrayDeque<MembershipEvent> eventQueue = new ArrayDeque<>();
        List<Peer> view = List.of();
        boolean dead;
        private final LocalIdentity self;
        /** What decides for it: its membership, or a stand-in. */
        private BiFunction<MembershipEvent, Moment, List<MembershipEffect>> core;

        private Node(int number, LocalIdentity self, Settings settings) {
            this.number = number;
            this.peer = self.peer();
            this.settings = settings;
            this.self = self;
            this.membership = new Membership(self, settings);
            core = new Summaries(peer, membership)::on;
        }

        /** Puts an {@link OldNode} in the place of its membership. */
        void standIn(boolean running) {
            var old = new OldNode(self, settings, running);
            core = (event, _) -> old.on(event);
        }
    }

    Node start(int number, int id, String cluster, Settings settings, long remembered) {
        return start(number, id, cluster, settings, remembered, 0, NodeReport.RULES);
    }

    /** Starts a node whose clock is so many starts behind. */
    Node start(int number, int id, String cluster, Settings settings, long remembered, int behind,
            int rules) {
        incarnations++;
        var self = new LocalIdentity(new Peer(number + "#" + incarnations), new NodeId(id),
                new NodeName("node" + number),
                incarnations - behind, cluster, 1037, List.of("10.0.0." + number), List.of("225.0.0.1"), incarnations,
                remembered, file(number), rules);
        var node = new Node(number, self, settings);
        nodes.put(number, node);
        return node;
    }

    static Settings settings(int version, int count, UnaryOperator<Settings> how) {
        var configured = new ArrayList<ConfiguredNode>();
        for (int i = 1; i <= count; i++) {
            configured.add(new ConfiguredNode(new NodeId(i), new NodeName("node" + i), 1));
        }
        return how.apply(new Settings(version, configured, 1, count, false, false, Duration.ofMillis(5000),
                Duration.ofMillis(10000), Settings.EXCHANGE_RETRY));
    }

    Node node(int number) {
        return nodes.get(number);
    }

    Map<Integer, Node> nodes() {
        return nodes;
    }

    /** These nodes, and no others, are in one view from now on. */
    void view(List<Integer> members) {
        var id = new ViewId("v", ++views);
        var peers = members.stream().map(m -> nodes.get(m).peer).toList();
        for (int member : members) {
            var node = nodes.get(member);
            if (node.dead) {
                continue;
            }
            post(node, new MembershipEvent.ViewInstalled(id, peers));
        }
    }

    /** The wall clock moves on with each view. */
    void ask(int number, long client, CmanRequest what) {
        post(nodes.get(number), new MembershipEvent.ClientAsked(client, 1, what, 100 * views));
    }

    void post(Node node, MembershipEvent event) {
        node.eventQueue.add(event);
    }

    void crash(int number) {
        nodes.get(number).dead = true;
        nodes.remove(number);
        hanging.remove(number);
        stopped.remove(number);
    }

    VotingHistory file(int number) {
        return files.getOrDefault(number, VotingHistory.BLANK);
    }

    void loseFile(int number) {
        files.remove(number);
    }

    /** The node's writes wait until it {@linkplain #go goes on}. */
    void hangDisk(int number) {
        hanging.put(number, new ArrayList<>());
    }

    private void store(Node node, MembershipEffect.StoreRecords write) {
        if (hanging.containsKey(node.number)) {
            hanging.get(node.number).add(write);
        } else {
            files.put(node.number, write.history());
            post(node, new MembershipEvent.RecordsStored(write.ticket()));
        }
    }

    /** The node does nothing; what comes waits. */
    void stop(int number) {
        stopped.add(number);
    }

    void go(int number) {
        stopped.remove(number);
        Optional.ofNullable(hanging.remove(number)).orElse(List.of()).forEach(write -> store(node(number), write));
        time.at(time.now(), this::handleExpired);
    }

    /** What one sends the other is lost from now on. */
    void cut(int from, int to) {
        cut.add(from + ">" + to);
    }

    void heal() {
        cut.clear();
    }

    /** Lets everything be delivered and handled that can be without time passing. */
    void settle() {
        boolean busy = true;
        while (busy) {
            busy = false;
            for (var node : List.copyOf(nodes.values())) {
                if (!node.eventQueue.isEmpty() && !stopped.contains(node.number)) {
                    busy = true;
                    handle(node, node.eventQueue.remove());
                }
            }
            if (!underWay.isEmpty()) {
                busy = true;
                var next = next();
                nodeOf(next.to()).ifPresent(n -> n.eventQueue.add(
                        new MembershipEvent.Received(next.from(), next.message())));
            }
        }
    }

    /** From now on messages of different senders overtake each other; those of one sender to one receiver never do. */
    void overtake(Random random) {
        chance = Optional.of(random);
    }

    private Transfer next() {
        var drawn = underWay.get(chance.map(random -> random.nextInt(underWay.size())).orElse(0));
        for (int i = 0; i < underWay.size(); i++) {
            var transfer = underWay.get(i);
            if (transfer.from().equals(drawn.from()) && transfer.to().equals(drawn.to())) {
                return underWay.remove(i);
            }
        }
        throw new AssertionError();
    }

    Moment now() {
        return time.now();
    }

    /** Time passes; whatever is due is handled, and what follows from it. */
    void pass(Duration duration) {
        time.runUntil(time.now().plus(duration));
    }

    private void wake(Node node, Moment when, MembershipEvent event) {
        time.at(when, () -> {
            node.expired.add(event);
            time.at(time.now(), this::handleExpired);
        });
    }

    /** The scenarios expect timers of one moment in the order of the nodes. */
    private void handleExpired() {
        for (var node : List.copyOf(nodes.values())) {
            while (!node.expired.isEmpty() && !stopped.contains(node.number)) {
                post(node, node.expired.remove());
                settle();
            }
        }
    }

    List<Told> told() {
        var all = List.copyOf(told);
        told.clear();
        return all;
    }

    private Optional<Node> nodeOf(Peer peer) {
        return nodes.values().stream().filter(n -> n.peer.equals(peer) && !n.dead).findFirst();
    }

    private void handle(Node node, MembershipEvent event) {
        if (node.dead) {
            return;
        }
        if (event instanceof MembershipEvent.ViewInstalled(var _, var members)) {
            node.view = members;
        }
        for (var effect : node.core.apply(event, time.now())) {
            told.add(new Told(node.number, effect));
            switch (effect) {
                case MembershipEffect.Multicast(var message) ->
                    node.view.forEach(to -> transfer(node, to, message));
                case MembershipEffect.SendTo(var to, var message) -> transfer(node, to, message);
                case MembershipEffect.LeaveView() -> view(List.of(node.number));
                case MembershipEffect.StoreRecords write -> store(node, write);
                case MembershipEffect.WakeAt(var when, var then) -> wake(node, when, then);
                case MembershipEffect.TestWatchdog(var config) -> openWatchdog(node, config);
                case MembershipEffect.ArmWatchdog(var config) -> openWatchdog(node, config);
                case MembershipEffect.FeedWatchdog() -> lastFeeds.put(node.number, time.now());
                case MembershipEffect.Die _, MembershipEffect.LeaveNow _ -> {
                    node.dead = true;
                    nodes.remove(node.number, node);
                }
                default -> { }
            }
        }
    }

    private void openWatchdog(Node node, WatchdogConfig config) {
        post(node, busyWatchdogs.contains(node.number) ? new MembershipEvent.WatchdogFailed("it is in use")
                : new MembershipEvent.WatchdogOpened(config.timeout()));
    }

    /** The nodes whose watchdog cannot be opened; a scenario changes them. */
    Set<Integer> busyWatchdogs() {
        return busyWatchdogs;
    }

    Map<Integer, Moment> lastFeeds() {
        return lastFeeds;
    }

    private void transfer(Node from, Peer to, CmanMessage message) {
        var receiver = nodeOf(to);
        if (receiver.isPresent() && !cut.contains(from.number + ">" + receiver.get().number)) {
            underWay.add(new Transfer(from.peer, to, message));
        }
    }
}
