package org.quorate.cman.group;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UDP;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.MaxOneThreadPerSender;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.NameCache;
import org.jgroups.util.Util;
import org.quorate.cman.link.Interfaces;
import org.quorate.cman.link.QueuedSender;
import org.quorate.cman.link.SecondLink;
import org.quorate.config.network.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * UDP on one port, whichever way the datagrams take: multicast, broadcast, or to each node. It knows the IP address of
 * whoever sent something, also of strangers. With a second link, every datagram is also sent there; the layers above
 * drop the later copy.
 */
final class Datagrams extends UDP {
    private static final Logger LOG = LoggerFactory.getLogger(Datagrams.class);

    private static final int SOCKET_BYTES = 1024 * 1024;

    /** From so many nodes on a burst of all at once, as at a change of the view, may not fit into a small buffer. */
    private static final int MANY_NODES = 16;

    private static final int MOST_SENDERS = 1024;
    private static final int LINK_SECONDS = 1;

    private static final ScopedValue<Integer> ARRIVAL_LINK = ScopedValue.newInstance();

    private final GroupSettings settings;
    private final SecondLink second;
    private final QueuedSender firstSender = new QueuedSender();
    /** Where datagrams of the thread that receives one come from. */
    private final ThreadLocal<IpAddress> receiving = new ThreadLocal<>();
    /** Where each sender was heard from last; strangers cannot make it grow beyond a limit. */
    private final Map<Address, IpAddress> origins = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Address, IpAddress> eldest) {
            return size() > MOST_SENDERS;
        }
    });
    /** Whether the user was told that the kernel's limit for buffers is too low: both sockets have the same. */
    private boolean toldOfBuffers;
    /** As it was last seen. */
    private volatile Link link;
    /** Index of the interface on which multicasts are heard; 0 once that is gone. */
    private volatile int listening;
    /** Whether the last attempt to listen on a new interface failed; only the first of a series is a warning. */
    private volatile boolean deaf;
    /** The subnet's own, for transport udpb; null for others. */
    private InetAddress broadcast;
    /** Whether the last datagram to all was sent; only the first of a series of failures is a warning. */
    private volatile boolean sending = true;
    /** Whether the node has started on the second link alone, and the first has no sockets yet. */
    private volatile boolean firstIsLate;
    private volatile Runnable whenFirstOpens = () -> { };
    private boolean stopped;

    Datagrams(GroupSettings settings, SecondLink second) {
        this.settings = settings;
        this.second = second;
        id = ClassConfigurator.getProtocolId(UDP.class);
        message_processing_policy = null;
        msg_processing_policy = new OriginsNoted();
        setBindAddress(settings.source());
        setBindPort(settings.port());
        setPortRange(0);
        setMulticastAddress(settings.group());
        setMulticastPort(settings.port());
        setMulticastTTL(settings.ttl());
        setMulticasting(settings.transport() == Transport.UDP);
        setMcastSendBufSize(SOCKET_BYTES).setMcastRecvBufSize(SOCKET_BYTES);
        setUcastSendBufSize(SOCKET_BYTES).setUcastRecvBufSize(SOCKET_BYTES);
        // The default keeps a queue and a 64 kB buffer for each member.
        setBundlerType("transfer-queue");
        useVirtualThreads(true);
        setThreadFactory(new ChannelThreads());
        disableDiagnostics();
    }

    /** The IP address that a sender's last datagram came from. */
    Optional<InetAddress> origin(Address sender) {
        return Optional.ofNullable(sender).map(origins::get).map(IpAddress::getIpAddress);
    }

    @Override
    public boolean supportsMulticasting() {
        return settings.transport() != Transport.UDPU;
    }

    /** Whether the first link is not open yet; if so, {@code then} runs once it is. */
    synchronized boolean awaitsFirstLink(Runnable then) {
        whenFirstOpens = then;
        return firstIsLate;
    }

    @Override
    protected void createSockets() throws Exception {
        var obstacle = second.addresses().isEmpty() ? Optional.<String>empty() : Interfaces.obstacle(settings.source());
        firstIsLate = obstacle.isPresent();
        if (firstIsLate) {
            LOG.warn("starting on the second link alone: {}", obstacle.get());
        } else {
            createFirstSockets();
        }
    }

    private void createFirstSockets() throws Exception {
        // JGroups keeps the addresses that had a link when it last looked.
        Util.resetCachedAddresses(true, true);
        super.createSockets();
        if (settings.transport() == Transport.UDPB) {
            var device = Objects.requireNonNullElse(NetworkInterface.getByInetAddress(settings.source()),
                    settings.heartbeats());
            broadcast = device.getInterfaceAddresses().stream()
                    .filter(own -> settings.source().equals(own.getAddress()))
                    .filter(own -> own.getAddress() instanceof Inet4Address)
                    .findFirst()
                    .map(Datagrams::broadcast)
                    .orElseThrow(() -> new IOException(settings.source().getHostAddress() + " on "
                            + device.getName() + " has no broadcast address"));
            mcast_sock = new MulticastSocket(new InetSocketAddress(broadcast, settings.port()));
            setBufferSize(mcast_sock, SOCKET_BYTES, SOCKET_BYTES);
        }
    }

    /** The last address of the subnet: an interface need not have been told of it, the kernel knows it all the same. */
    private static InetAddress broadcast(InterfaceAddress own) {
        int address = ByteBuffer.wrap(own.getAddress().getAddress()).getInt();
        int hosts = (int) (0xFFFF_FFFFL >>> own.getNetworkPrefixLength());
        try {
            return InetAddress.getByAddress(ByteBuffer.allocate(Integer.BYTES).putInt(address | hosts).array());
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public void start() throws Exception {
        super.start();
        if (broadcast != null) {
            mcast_receivers = createReceivers(1, mcast_sock, "broadcast receiver");
        }
        link = Link.of(settings.source());
        listening = link.index();
        getTimer().scheduleWithFixedDelay(this::lookAtLink, LINK_SECONDS, LINK_SECONDS, TimeUnit.SECONDS, true);
    }

    @Override
    protected PacketReceiver[] createReceivers(int count, DatagramSocket socket, String name) {
        return super.createReceivers(socket == null ? 0 : count, socket, name);
    }

    /** The others know this node by its address on the first link, even while that is down. */
    @Override
    protected IpAddress createLocalAddress() {
        return firstIsLate ? new IpAddress(settings.source(), settings.port()) : super.createLocalAddress();
    }

    @Override
    protected void handleConnect() throws Exception {
        super.handleConnect();
        second.start((from, data, length) -> ScopedValue.where(ARRIVAL_LINK, 2)
                .run(() -> receive(new IpAddress(from.getAddress(), from.getPort()), data, 0, length)));
    }

    private synchronized void openFirstLink() {
        if (stopped || Interfaces.obstacle(settings.source()).isPresent()) {
            return;
        }
        try {
            createFirstSockets();
        } catch (Exception failed) {
            closeFirstSockets();
            LOG.atLevel(deaf ? Level.DEBUG : Level.WARN).log("cannot open the first link: {}; retrying every second",
                    failed.getMessage());
            deaf = true;
            return;
        }
        ucast_receivers = createReceivers(1, sock, "unicast receiver");
        mcast_receivers = createReceivers(1, mcast_sock, "multicast receiver");
        startUcastReceiverThreads();
        startMcastReceiverThreads();
        listening = link.index();
        deaf = false;
        firstIsLate = false;
        whenFirstOpens.run();
    }

    private void lookAtLink() {
        var before = link;
        link = Link.of(settings.source());
        if (!link.equals(before)) {
            logLink();
        }
        if (firstIsLate) {
            openFirstLink();
        } else if (link.index() == 0) {
            listening = 0;
        } else if (settings.transport() == Transport.UDP && link.up() && link.index() != listening) {
            listenAgain();
        }
    }

    private void logLink() {
        var address = settings.source().getHostAddress();
        var result = "this node cannot receive heartbeats" + (second.addresses().isEmpty() ? "" : " on link 1");
        if (link.index() == 0) {
            LOG.warn("no interface has the address {} any more: {}", address, result);
        } else if (!link.up()) {
            LOG.warn("the interface with {} has no link: {}", address, result);
        } else {
            LOG.info("the interface with {} has its link again", address);
        }
    }

    /**
     * Joins the group on an interface that was created anew. That takes a new socket: Java counts the old one as a
     * member on any interface of the same name and address, and the kernel refuses to drop that membership.
     */
    private synchronized void listenAgain() {
        if (mcast_sock == null) {
            return;
        }
        MulticastSocket fresh = null;
        try {
            var device = NetworkInterface.getByInetAddress(settings.source());
            if (device == null) {
                return;
            }
            fresh = Util.createMulticastSocket(getSocketFactory(), "heartbeats", settings.group(), settings.port(),
                    log);
            setBufferSize(fresh, SOCKET_BYTES, SOCKET_BYTES);
            fresh.joinGroup(mcast_addr.getSocketAddress(), device);
            sock.setNetworkInterface(device);
            stopMcastReceiverThreads();
            mcast_sock.close();
            mcast_sock = fresh;
            mcast_receivers = createReceivers(1, fresh, "multicast receiver");
            startMcastReceiverThreads();
            listening = device.getIndex();
            deaf = false;
            LOG.info("listening to {} on {} again", settings.group().getHostAddress(), device.getName());
        } catch (IOException failed) {
            Util.close(fresh);
            LOG.atLevel(deaf ? Level.DEBUG : Level.WARN).log("cannot listen to {} again: {}; retrying every second",
                    settings.group().getHostAddress(), failed.getMessage());
            deaf = true;
        }
    }

    /**
     * The state of the interface that has an address.
     *
     * @param index of the interface; 0 when none has the address
     * @param up    whether it is up and has a carrier
     */
    private record Link(int index, boolean up) {
        static Link of(InetAddress address) {
            try {
                var device = NetworkInterface.getByInetAddress(address);
                return device == null ? new Link(0, false) : new Link(device.getIndex(), device.isUp());
            } catch (SocketException unknown) {
                return new Link(0, false);
            }
        }
    }

    @Override
    protected synchronized void destroySockets() {
        stopped = true;
        firstSender.close();
        second.close();
        closeFirstSockets();
    }

    private void closeFirstSockets() {
        // JGroups would first leave the group, which fails with an AssertionError if the interface is gone.
        Util.close(mcast_sock);
        mcast_sock = null;
        super.destroySockets();
    }

    @Override
    public void sendToAll(byte[] data, int offset, int length) throws Exception {
        if (broadcast == null) {
            super.sendToAll(data, offset, length);
        } else {
            _send(broadcast, settings.port(), data, offset, length);
        }
    }

    /** JGroups would drop the datagram and ask all nodes for an address that it has just received from. */
    @Override
    protected void sendTo(Address to, byte[] data, int offset, int length) throws Exception {
        var origin = getPhysicalAddressFromCache(to) == null ? origins.get(to) : null;
        super.sendTo(origin == null ? to : origin, data, offset, length);
    }

    @Override
    public void doSend(byte[] data, int offset, int length, Address to) throws Exception {
        if (!second.addresses().isEmpty()) {
            second.send(nodeOf(to), data, offset, length);
            if (!firstIsLate) {
                var copy = Arrays.copyOfRange(data, offset, offset + length);
                firstSender.send(() -> sendQueued(copy, to));
            }
        } else if (!firstIsLate) {
            sendOnFirst(data, offset, length, to);
        }
    }

    private Optional<String> nodeOf(Address to) {
        return to instanceof IpAddress at ? second.addresses().nodeAt(at.getIpAddress())
                : Optional.ofNullable(to).map(NameCache::get);
    }

    private void sendQueued(byte[] data, Address to) {
        try {
            sendOnFirst(data, 0, data.length, to);
        } catch (Exception failed) {
            LOG.debug("cannot send on the first link: {}", failed.getMessage());
        }
    }

    /**
     * A datagram that the kernel refuses (interface down, firewall) counts as lost. JGroups would also skip the
     * delivery to this node, and a node that does not hear itself cannot fence or recover.
     */
    private void sendOnFirst(byte[] data, int offset, int length, Address to) throws Exception {
        try {
            super.doSend(data, offset, length, to);
            sending |= to == null;
        } catch (IOException refused) {
            LOG.atLevel(sending && to == null ? Level.WARN : Level.DEBUG).log("cannot send to UDP port {}: {}; check "
                    + "the interface and the firewall", settings.port(), refused.getMessage());
            sending &= to != null;
        }
    }

    /** Another program may have the port; a cluster without a firewall works on any. */
    @Override
    protected MulticastSocket createMulticastSocketWithBindPort() throws Exception {
        try {
            return createMulticastSocket("heartbeats", settings.port());
        } catch (SocketException taken) {
            if (NetworkInterface.getByInetAddress(settings.source()) == null) {
                throw taken;
            }
            var any = createMulticastSocket("heartbeats", 0);
            LOG.warn("UDP port {} of {} is in use by another program ({}); cmand uses {}, which a firewall must let "
                            + "through", settings.port(), settings.source().getHostAddress(), taken.getMessage(),
                    any.getLocalPort());
            return any;
        }
    }

    @Override
    protected void setBufferSize(DatagramSocket socket, int send, int receive) {
        try {
            socket.setSendBufferSize(send);
            socket.setReceiveBufferSize(receive);
            int given = socket.getReceiveBufferSize();
            if (given < receive && settings.nodes() >= MANY_NODES && !toldOfBuffers) {
                toldOfBuffers = true;
                LOG.warn("the receive buffer of {} bytes is too small for {} nodes; run 'sysctl -w"
                        + " net.core.rmem_max={}' and restart cmand", given, settings.nodes(),
                        receive);
            }
        } catch (SocketException failed) {
            LOG.warn("cannot set the size of a buffer: {}", failed.getMessage());
        }
    }

    @Override
    public void receive(Address sender, byte[] data, int offset, int length) {
        receiving.set((IpAddress) sender);
        super.receive(sender, data, offset, length);
    }

    private final class OriginsNoted extends MaxOneThreadPerSender {
        @Override
        public boolean process(Message message, boolean oob) {
            note(message.getSrc());
            noteBeat(message.getSrc(), message);
            if (oob && message.isFlagSet(Heartbeats.MARK)) {
                // Cheaper than waking another thread, and a backlog of deliveries cannot delay it.
                passMessageUp(message, true, message.getDest() == null, true);
                return true;
            }
            return super.process(message, oob);
        }

        @Override
        public boolean process(MessageBatch batch, boolean oob) {
            note(batch.sender());
            batch.forEach(message -> noteBeat(batch.sender(), message));
            return super.process(batch, oob);
        }

        private void noteBeat(Address sender, Message message) {
            if (sender != null && message.isFlagSet(Heartbeats.MARK) && !second.addresses().isEmpty()) {
                Optional.ofNullable(NameCache.get(sender))
                        .ifPresent(node -> second.status().arrived(node, ARRIVAL_LINK.orElse(1)));
            }
        }

        private void note(Address sender) {
            var from = receiving.get();
            if (sender != null && from != null) {
                origins.put(sender, from);
            }
        }
    }
}
