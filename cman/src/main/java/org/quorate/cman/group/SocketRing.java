package org.quorate.cman.group;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.blocks.cs.NioServer;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.NameCache;
import org.quorate.cman.link.SecondLink;
import org.quorate.config.network.MulticastConfig;
import org.quorate.event.ClusterEvent.NodeSuspected.Sign;
import org.quorate.protocol.cman.Link;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Each member holds a TCP connection to the next one, whose end shows a dead process at once. Anybody can open and
 * close such connections, though, and a live member may be slow to answer. So the end of one is only a reason to look,
 * by {@link ProcessCheck}. Whoever is not found dead is left to {@link Heartbeats}.
 *
 * <p>With a second link there is a ring on each, and a member is checked on both ({@link TwoLinkCheck}).
 *
 * <p>To neighbours with JGroups' own {@code FD_SOCK2} it is one of them.
 */
final class SocketRing extends FD_SOCK2 {
    static final int PORTS_ABOVE = MulticastConfig.TCP_ABOVE;

    private static final Logger LOG = LoggerFactory.getLogger(SocketRing.class);

    /** Messages of the ring are far smaller; without a limit a stranger could ask for all of the memory. */
    private static final int LONGEST_MESSAGE = 4096;

    /** Of ccsd and dlmd. */
    private static final List<Integer> OTHER_PORTS = List.of(50006, 21064);

    private final int port;
    private final Heartbeats heartbeats;
    private final SecondLink second;
    /** Whether this node listens on the first link; it does not before that has been up once. */
    private volatile boolean listening;
    /** Members that are being looked at. */
    private final Set<Address> checked = ConcurrentHashMap.newKeySet();
    /** Members that this node was once connected to. */
    private final Set<Address> reached = ConcurrentHashMap.newKeySet();
    /** Members whose ring port cannot be reached though they live; the log names each once. */
    private final Set<Address> unreachable = ConcurrentHashMap.newKeySet();
    /** Members of the present view that this node has called failed, because they answer on no TCP port. */
    private final Set<Address> accused = ConcurrentHashMap.newKeySet();
    /** The cmand processes that a view has left out after that. */
    private final Set<Address> removedOnce = ConcurrentHashMap.newKeySet();
    /** Changes the connection to the next member, one change after the other. */
    private final Executor connector =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("ring-connector").factory());

    SocketRing(GroupSettings settings, SecondLink second, Heartbeats heartbeats) {
        this.second = second;
        id = ClassConfigurator.getProtocolId(FD_SOCK2.class);
        port = settings.port();
        this.heartbeats = heartbeats;
        offset = PORTS_ABOVE;
        setBindAddress(settings.source());
    }

    @Override
    public void start() throws Exception {
        timer = getTransport().getTimer();
        if (!((Datagrams) getTransport()).awaitsFirstLink(this::startLate)) {
            super.start();
            listening = true;
        }
    }

    private void startLate() {
        try {
            super.start();
            listening = true;
            connectToNextPingDest(null);
        } catch (Exception taken) {
            LOG.warn("cannot listen on TCP port {} of the first link: {}; free it and restart cman", port + PORTS_ABOVE,
                    taken.getMessage());
        }
    }

    @Override
    protected void handleView(View view) {
        accused.stream().filter(member -> !view.containsMember(member)).forEach(removedOnce::add);
        accused.removeAll(removedOnce);
        super.handleView(view);
        var next = Optional.ofNullable(members.getNext(local_addr)).filter(member -> !member.equals(local_addr));
        second.watch(next.map(NameCache::get), () -> next.ifPresent(this::closedOnSecondLink));
    }

    /** Not through {@link #check}, which may be waiting for the first link. */
    private void closedOnSecondLink(Address member) {
        try {
            var at = physical(member);
            var other = secondAddress(member);
            if (at != null && other.isPresent() && askBoth(member, at, other.get()).verdict() == ProcessCheck.DEAD
                    && members.contains(member) && !shutting_down) {
                accuse(member, Sign.PROCESS_GONE, "");
            }
        } catch (InterruptedException anotherView) {
            Thread.currentThread().interrupt();
        }
    }

    /** A node of 0.1.0 has any port. It must not seem dead before it has said which release it runs. */
    @Override
    protected int[] computeBindPorts(int udpPort) {
        return udpPort == port ? new int[] {port + PORTS_ABOVE} : super.computeBindPorts(udpPort);
    }

    /** JGroups connects in the thread that installs the view, which a silent neighbour would hold up for a token. */
    @Override
    protected void connectToNextPingDest(Address suspected) {
        connector.execute(() -> {
            if (listening && !shutting_down) {
                connect_timeout = Math.toIntExact(token().toMillis());
                super.connectToNextPingDest(suspected);
            }
        });
    }

    @Override
    protected void closeConnectionToPingDest() {
        connector.execute(super::closeConnectionToPingDest);
    }

    @Override
    protected NioServer createServer(int[] ports) {
        var server = super.createServer(ports);
        server.setMaxLength(LONGEST_MESSAGE);
        return server;
    }

    /** Looks at once, and not only when the next member but one has been reached. */
    @Override
    public void connectionClosed(Connection connection) {
        super.connectionClosed(connection);
        if (connection != null && connection.peerAddress() instanceof IpAddress peer && !shutting_down) {
            members.getMembers().stream().filter(member -> isRingOf(member, peer)).forEach(member -> {
                reached.add(member);
                check(member);
            });
        }
    }

    private boolean isRingOf(Address member, IpAddress peer) {
        var at = physical(member);
        return at != null && !member.equals(local_addr) && at.getIpAddress().equals(peer.getIpAddress())
                && Arrays.stream(computeBindPorts(at.getPort())).anyMatch(each -> each == peer.getPort());
    }

    /** Whether a member's kernel answers on either link; true if its address is not known. */
    boolean kernelAnswers(Address member) throws InterruptedException {
        var at = physical(member);
        return at == null || KernelProbe.answers(Stream.concat(Stream.of(at.getIpAddress()),
                secondAddress(member).stream()).map(host -> new InetSocketAddress(host, port + PORTS_ABOVE)).toList());
    }

    /** Its fence device says that a member is off: all hear of it, as they would of a dead process. */
    void isOff(Address member) {
        accuse(member, Sign.POWER_OFF, "");
    }

    private void accuse(Address member, Sign sign, String detail) {
        heartbeats.tellSign(member, sign, detail);
        super.broadcastSuspectMessage(new ArrayList<>(List.of(member)));
    }

    @Override
    protected void broadcastSuspectMessage(List<Address> suspects) {
        if (suspects != null) {
            List.copyOf(suspects).forEach(this::check);
        }
    }

    private void check(Address member) {
        if (members.contains(member) && checked.add(member)) {
            Thread.ofVirtual().name("check-" + member).start(() -> {
                try {
                    judge(member);
                } catch (InterruptedException ending) {
                    Thread.currentThread().interrupt();
                } finally {
                    checked.remove(member);
                }
            });
        }
    }

    private void judge(Address member) throws InterruptedException {
        var at = physical(member);
        if (at == null) {
            return;
        }
        var other = secondAddress(member);
        var both = other.map(address -> askBoth(member, at, address));
        switch (both.isPresent() ? both.get().verdict() : ask(member, at)) {
            case DEAD -> accuse(member, Sign.PROCESS_GONE, "");
            case ALIVE -> {
                unreachable.remove(member);
                if (both.isPresent() && !both.get().isAliveOnFirst()) {
                    Thread.sleep(token());
                }
                watchAgain(member);
            }
            case UNREACHABLE -> {
                if (hasNoTcp(member, at.getIpAddress())) {
                    accused.add(member);
                    accuse(member, Sign.COMPLAINT, "it answers on no TCP port");
                }
                Thread.sleep(token());
                watchAgain(member);
            }
        }
    }

    private Duration token() {
        return heartbeats.token();
    }

    private IpAddress physical(Address member) {
        return (IpAddress) down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, member));
    }

    private ProcessCheck ask(Address member, IpAddress at) {
        var ports = Arrays.stream(computeBindPorts(at.getPort())).boxed().toList();
        return ProcessCheck.of(at.getIpAddress(), at.getPort(), ports, reached.contains(member), token());
    }

    /** A member's address on the second link, unless it is known not to use one. */
    private Optional<InetAddress> secondAddress(Address member) {
        return Optional.ofNullable(NameCache.get(member))
                .filter(node -> !second.status().state(node, 2).equals(Link.UNUSED))
                .flatMap(second.addresses()::second);
    }

    private TwoLinkCheck askBoth(Address member, IpAddress at, InetAddress other) {
        String node = Objects.toString(NameCache.get(member), "");
        var ports = Arrays.stream(computeBindPorts(at.getPort())).boxed().toList();
        var limit = token().dividedBy(4);
        long began = System.nanoTime();
        return new TwoLinkCheck(
                () -> ProcessCheck.of(at.getIpAddress(), at.getPort(), ports, reached.contains(member), limit),
                () -> ProcessCheck.of(other, port, List.of(port + PORTS_ABOVE), true, limit),
                link -> second.status().state(node, link).equals(Link.DOWN),
                () -> heartbeats.staysSilent(member, began));
    }

    /** Whether a member's host answers on the port of ccsd or dlmd, on either link. */
    private boolean answersByTcp(Address member) {
        var first = Optional.ofNullable(physical(member)).map(IpAddress::getIpAddress);
        return Stream.concat(first.stream(), secondAddress(member).stream()).anyMatch(address ->
                ProcessCheck.answersOnAny(address, OTHER_PORTS, token().dividedBy(OTHER_PORTS.size())));
    }

    /**
     * Without the ring's port alone the cluster works, without any TCP it does not: then the path counts as broken.
     *
     * <p>That holds once for each process. A cmand without state merges again within seconds, which calls its fencing
     * off. If it were removed each time, the dlmds would never get to their own removal, which makes it exit.
     */
    private boolean hasNoTcp(Address member, InetAddress address) {
        if (!members.contains(member)) {
            return false;
        }
        if (answersByTcp(member)) {
            if (unreachable.add(member)) {
                LOG.warn("{} cannot be reached on TCP port {}, so a crash of its cmand is detected only after the token"
                        + " timeout; check the firewall", address.getHostAddress(),
                        port + PORTS_ABOVE);
            }
            return false;
        }
        if (!reachesOthersThan(member)) {
            return false;
        }
        if (removedOnce.contains(member)) {
            if (unreachable.add(member)) {
                LOG.warn("{} has rejoined, but still answers on no TCP port, and is removed again if its dlmd holds up"
                        + " the locks; check the firewall for ports {}, {}", address.getHostAddress(),
                        port + PORTS_ABOVE, OTHER_PORTS);
            }
            return false;
        }
        // Its heartbeats may have ended meanwhile: then there is no more to say.
        if (members.contains(member)) {
            LOG.warn("{} answers on no TCP port and counts as failed, even if its heartbeats arrive; check the firewall"
                    + " for ports {}, {}", address.getHostAddress(), port + PORTS_ABOVE,
                    OTHER_PORTS);
        }
        return true;
    }

    /** A node that reaches nobody by TCP is the broken one and accuses nobody. Of two members the older decides. */
    private boolean reachesOthersThan(Address member) {
        var others = members.getMembers().stream().filter(one -> !one.equals(member) && !one.equals(local_addr))
                .filter(one -> physical(one) != null).toList();
        return others.isEmpty() ? members.isCoord(local_addr) : others.stream().anyMatch(this::answersByTcp);
    }

    private void watchAgain(Address member) {
        if (members.contains(member) && !shutting_down) {
            handle(new FdHeader(FdHeader.UNSUSPECT).mbrs(Set.of(member)), local_addr);
        }
    }
}
