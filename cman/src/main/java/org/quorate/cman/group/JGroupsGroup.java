package org.quorate.cman.group;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.PING;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.Protocol;
import org.jgroups.util.NameCache;
import org.jgroups.util.UUID;
import org.jgroups.util.Util;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.ViewId;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.link.LinkStatus;
import org.quorate.cman.link.SecondLink;
import org.quorate.config.network.Transport;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.margin.Margin;
import org.quorate.margin.MembershipLimits;
import org.quorate.margin.Timed;
import org.quorate.system.Paths;
import org.quorate.wire.MalformedFrameException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A JGroups channel; its views and messages go into the event queue. */
public final class JGroupsGroup implements GroupTransport {
    private static final Logger LOG = LoggerFactory.getLogger(JGroupsGroup.class);

    /**
     * How often partitions that hear each other again are looked for. JGroups finds them within 3.1 times the larger
     * interval: up to 1.5 until a node announces its view, and 1.6 until the next comparison.
     */
    private static final long LEAST_MERGE_MILLIS = 500;
    private static final long MOST_MERGE_MILLIS = 1000;
    private static final long MERGE_MILLIS_A_NODE = 125;

    /**
     * How long the first of a cluster waits for others to answer; whoever finds one goes on at once. Many nodes that
     * start together need longer: those that begin alone have to be merged afterwards.
     */
    private static final long LEAST_JOIN_MILLIS = 1000;
    private static final long MOST_JOIN_MILLIS = 10_000;
    private static final long JOIN_MILLIS_A_NODE = 150;

    /** A member that does not confirm a view is no reason to hold up the others: the exchange finds out. */
    private static final long VIEW_ACK_MILLIS = 200;

    /** After which a lost message is asked for or sent again. */
    private static final long RESEND_MILLIS = 100;
    /** Many members answer more slowly, and sending again too early adds to their load. */
    private static final long RESEND_MILLIS_A_NODE = 10;

    private final JChannel channel;
    private final GroupSettings settings;
    private final SecondLink second;
    private final Map<Peer, Address> addresses = new ConcurrentHashMap<>();
    private final Peer self;
    private final ViewPause pause;
    private volatile Optional<HeartbeatWitness> witness = Optional.empty();
    /** Whether the log has the first message that is not understood: one is enough. */
    private final AtomicBoolean toldOfUnknown = new AtomicBoolean();

    private JGroupsGroup(JChannel channel, GroupSettings settings, SecondLink second, UUID address) {
        this.second = second;
        this.channel = channel;
        this.settings = settings;
        this.self = peer(address);
        this.pause = new ViewPause(settings.token(), (delay, then) -> {
            var _ = channel.getProtocolStack().getTransport().getTimer()
                    .schedule(then, delay.toMillis(), TimeUnit.MILLISECONDS, true);
        });
    }

    /**
     * A channel that is not connected yet: how it is called is known, nothing is heard.
     *
     * @throws IOException when the address or interface cannot be used
     */
    public static JGroupsGroup prepare(GroupSettings settings) throws IOException {
        return prepare(settings, secondLink(settings.node(), settings.port()));
    }

    /**
     * The same with a second link, which may be configured now or later. The channel opens and closes it.
     *
     * @throws IOException when the address or interface cannot be used
     */
    public static JGroupsGroup prepare(GroupSettings settings, SecondLink second) throws IOException {
        try {
            OwnName.answeredBy(settings.source(), Util::getIpStackType);
            var address = UUID.randomUUID();
            var channel = new JChannel(stack(settings, second));
            channel.setName(settings.node());
            channel.addAddressGenerator(() -> address);
            return new JGroupsGroup(channel, settings, second, address);
        } catch (Exception failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /** A second link, not configured yet, with the ports of the first. */
    public static SecondLink secondLink(String node, int port) {
        return new SecondLink(node, port, port + SocketRing.PORTS_ABOVE);
    }

    private static List<Protocol> stack(GroupSettings settings, SecondLink second) throws Exception {
        var stack = new ArrayList<Protocol>();
        var datagrams = new Datagrams(settings, second);
        stack.add(datagrams);
        settings.key().map(key -> new Seal(key, datagrams::origin)).ifPresent(stack::add);
        long resend = Math.clamp(settings.nodes() * RESEND_MILLIS_A_NODE, RESEND_MILLIS,
                Math.max(RESEND_MILLIS, settings.token().toMillis() / 10));
        var heartbeats = new Heartbeats(settings.token(), settings.nodes(), second.status());
        stack.addAll(List.of(
                new StallGuard(System::nanoTime),
                settings.transport() == Transport.UDPU
                        ? new TCPPING().setPortRange(0).setInitialHosts2(settings.hosts().addresses())
                        : new PING(),
                new PartitionSearch(settings.nodes()).setMinInterval(LEAST_MERGE_MILLIS)
                        .setMaxInterval(Math.max(MOST_MERGE_MILLIS, settings.nodes() * MERGE_MILLIS_A_NODE)),
                new SocketRing(settings, second, heartbeats),
                heartbeats,
                // What one member has missed is sent again to that member, not to all.
                new NAKACK2().useMcastXmit(false).setXmitInterval(resend).logDiscardMessages(false),
                new UNICAST3().setXmitInterval(resend),
                new STABLE(),
                new BatchedJoins(settings.nodes(), settings.token()).setJoinTimeout(joinMillis(settings.nodes()))
                        .setViewAckCollectionTimeout(VIEW_ACK_MILLIS)
                        .setLogCollectMessages(false)
                        .printLocalAddress(false),
                new FRAG4()));
        return stack;
    }

    private static long joinMillis(int nodes) {
        return Math.clamp(nodes * JOIN_MILLIS_A_NODE, LEAST_JOIN_MILLIS, MOST_JOIN_MILLIS);
    }

    /**
     * Connects: from now on views and messages go into the event queue.
     *
     * @throws IOException when the network cannot be used
     */
    public void connect(Consumer<MembershipEvent> eventQueue) throws IOException {
        connect(eventQueue, member -> { });
    }

    /**
     * The same.
     *
     * @param quiet gets the name of each member that falls silent, well before it counts as failed; twice in
     *              one silence if its kernel does not answer
     * @throws IOException when the network cannot be used
     */
    public void connect(Consumer<MembershipEvent> eventQueue, Consumer<String> quiet) throws IOException {
        channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class).whenQuiet(member -> {
            Optional.ofNullable(NameCache.get(member)).ifPresent(quiet);
            witness.ifPresent(one -> one.fellSilent(member));
        });
        channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class).whenLate((member, markUnreachable) ->
                Thread.ofVirtual().name("probe-" + member).start(() -> probe(member, markUnreachable, quiet)));
        channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class).whenLeft(this::leaveView);
        channel.setReceiver(new Receiver() {
            @Override
            public void viewAccepted(View view) {
                pause.viewInstalled(view.size());
                eventQueue.accept(installed(view));
            }

            @Override
            public void receive(Message message) {
                var from = peer(message.getSrc());
                try {
                    var bytes = Arrays.copyOfRange(message.getArray(), message.getOffset(),
                            message.getOffset() + message.getLength());
                    eventQueue.accept(new MembershipEvent.Received(from, GroupWire.MESSAGES.unpack(bytes)));
                } catch (MalformedFrameException unknown) {
                    if (!toldOfUnknown.getAndSet(true)) {
                        LOG.warn("ignoring messages that this version does not understand; the first was: {}",
                                unknown.getMessage());
                    }
                }
            }
        });
        try {
            channel.connect(settings.cluster());
        } catch (Exception failed) {
            throw new IOException("cannot send heartbeats on " + settings.heartbeats().getName() + " to "
                    + settings.group().getHostAddress() + " port " + settings.port() + ": " + failed.getMessage(),
                    failed);
        }
    }

    /** The kernel of a slow node still answers, so its fence device is left alone until more beats are missing. */
    private void probe(Address member, BooleanSupplier markUnreachable, Consumer<String> quiet) {
        try {
            if (!channel.getProtocolStack().<SocketRing>findProtocol(SocketRing.class).kernelAnswers(member)
                    && markUnreachable.getAsBoolean()) {
                Optional.ofNullable(NameCache.get(member)).ifPresent(quiet);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** From now on, each sign of a member's failure goes to this listener, which must not block. */
    public void whenSuspected(Consumer<NodeSuspected> then) {
        channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class).whenSuspected(then);
    }

    /** From now on, each silence that a member survives is given to {@code times}, which must not block. */
    public void reportSilences(Consumer<Margin> times) {
        var heartbeats = channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class);
        heartbeats.whenSurvived((member, lasted, betweenBeats) -> Optional.ofNullable(NameCache.get(member))
                .ifPresent(node -> times.accept(Margin.ofOne(Timed.ofNode(Timed.Kind.SILENCE, node),
                        MembershipLimits.ofToken(heartbeats.token().toMillis()), lasted.toMillis(),
                        betweenBeats.toMillis(), System.currentTimeMillis()))));
    }

    /** Follows the token timeout of a newer cluster.conf. A shorter one is in force once all members have it. */
    public void useToken(Duration token) {
        channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class).useToken(token);
    }

    /** Begins to collect evidence about the heartbeats, until the result is closed. */
    public Closeable collectEvidence(Paths paths) {
        witness = Optional.of(new HeartbeatWitness(channel, settings.heartbeats().getName(), paths).start());
        return witness.orElseThrow();
    }

    /** Follows the number of nodes of a newer cluster.conf. */
    public void useNodes(int nodes) {
        channel.getProtocolStack().<PartitionSearch>findProtocol(PartitionSearch.class).useNodes(nodes);
    }

    private MembershipEvent.ViewInstalled installed(View view) {
        var peers = new ArrayList<Peer>();
        for (var member : view.getMembersRaw()) {
            addresses.put(peer(member), member);
            peers.add(peer(member));
        }
        addresses.keySet().retainAll(peers);
        var id = view.getViewId();
        return new MembershipEvent.ViewInstalled(new ViewId(peer(id.getCreator()).address(), id.getId()), peers);
    }

    private static Peer peer(Address address) {
        return new Peer(((UUID) address).toStringLong());
    }

    @Override
    public Peer self() {
        return self;
    }

    @Override
    public void multicast(CmanMessage message) {
        pause.send(() -> send(null, message));
    }

    @Override
    public void sendTo(Peer peer, CmanMessage message) {
        var address = addresses.get(peer);
        if (address != null) {
            pause.send(() -> send(address, message));
        }
    }

    @Override
    public long silentMillis(String node) {
        return channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class).silentMillis(node);
    }

    @Override
    public void isOff(String node) {
        var ring = channel.getProtocolStack().<SocketRing>findProtocol(SocketRing.class);
        var heartbeats = channel.getProtocolStack().<Heartbeats>findProtocol(Heartbeats.class);
        // Started again meanwhile, it is heard by the same name.
        addresses.values().stream().filter(member -> node.equals(NameCache.get(member)) && heartbeats.isQuiet(member))
                .forEach(ring::isOff);
    }

    /** Only this node's membership protocol is told, so no other member takes up the suspicion. */
    @Override
    public void leaveView() {
        var others = addresses.values().stream().filter(member -> !peer(member).equals(self)).toList();
        var membership = channel.getProtocolStack().<BatchedJoins>findProtocol(BatchedJoins.class);
        // JGroups installs the view in the calling thread.
        Thread.ofVirtual().name("leave-view").start(() -> membership.up(new Event(Event.SUSPECT, others)));
    }

    @Override
    public List<String> keyMismatches() {
        Seal seal = channel.getProtocolStack().findProtocol(Seal.class);
        return seal == null ? List.of() : seal.keyMismatches();
    }

    @Override
    public LinkStatus links() {
        return second.status();
    }

    private void send(Address to, CmanMessage message) {
        try {
            channel.send(new BytesMessage(to, GroupWire.MESSAGES.pack(message)));
        } catch (Exception failed) {
            // The core asks again for what is missing.
            LOG.debug("cannot send {}: {}", message.getClass().getSimpleName(), failed.getMessage());
        }
    }

    @Override
    public void close() {
        channel.close();
    }
}
