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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UDP;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.MaxOneThreadPerSender;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.Util;
import org.quorate.config.network.Transport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * UDP on one port, whichever way the datagrams take: multicast, broadcast, or to each node. It knows the IP address of
 * whoever sent something, also of strangers.
 */
final class Datagrams extends UDP {
    private static final Logger LOG = LoggerFactory.getLogger(Datagrams.class);

    private static final int SOCKET_BYTES = 1024 * 1024;

    /** From so many nodes on a burst of all at once, as at a change of the view, may not fit into a small buffer. */
    private static final int MANY_NODES = 16;

    private static final int MOST_SENDERS = 1024;
    private static final int LINK_SECONDS = 1;

    private final GroupSettings settings;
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
    private boolean sending = true;

    Datagrams(GroupSettings settings) {
        this.settings = settings;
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

    @Override
    protected void createSockets() throws Exception {
        super.createSockets();
        if (settings.transport() == Transport.UDPB) {
            broadcast = settings.heartbeats().getInterfaceAddresses().stream()
                    .filter(own -> settings.source().equals(own.getAddress()))
                    .filter(own -> own.getAddress() instanceof Inet4Address)
                    .findFirst()
                    .map(Datagrams::broadcast)
                    .orElseThrow(() -> new IOException(settings.source().getHostAddress() + " on "
                            + settings.heartbeats().getName() + " has no broadcast address"));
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

    private void lookAtLink() {
        var before = link;
        link = Link.of(settings.source());
        if (!link.equals(before)) {
            logLink();
        }
        if (link.index() == 0) {
            listening = 0;
        } else if (settings.transport() == Transport.UDP && link.up() && link.index() != listening) {
            listenAgain();
        }
    }

    private void logLink() {
        var address = settings.source().getHostAddress();
        if (link.index() == 0) {
            LOG.warn("no interface has the address {} any more: this node cannot receive heartbeats", address);
        } else if (!link.up()) {
            LOG.warn("the interface with {} has no link: this node cannot receive heartbeats", address);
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

    /**
     * A datagram that the kernel refuses (interface down, firewall) counts as lost. JGroups would also skip the
     * delivery to this node, and a node that does not hear itself cannot fence or recover.
     */
    @Override
    public void doSend(byte[] data, int offset, int length, Address to) throws Exception {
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
            return super.process(batch, oob);
        }

        private void note(Address sender) {
            var from = receiving.get();
            if (sender != null && from != null) {
                origins.put(sender, from);
            }
        }
    }
}
