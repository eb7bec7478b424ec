package org.quorate.rgmanager.watch;

import java.io.Closeable;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The addresses of the {@code ip} resources on this node. The loss of one is reported, so that it is checked now. */
public final class ServiceAddresses implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceAddresses.class);

    private final Consumer<ServicesEvent.AddressRemoved> events;
    /** By path in the tree, from a start or check until a stop begins. */
    private final Map<String, Watched> watched = new ConcurrentHashMap<>();
    /** Opened for the first address. Written under this lock, as are the fields below. */
    private volatile Optional<AddressRemovals> removals = Optional.empty();
    private boolean warned;
    private boolean closed;

    private record Watched(InetAddress address, ServicesEvent.AddressRemoved event) {}

    /** Watches nothing yet. Any thread may call {@code events}. */
    public ServiceAddresses(Consumer<ServicesEvent.AddressRemoved> events) {
        this.events = events;
    }

    /** An agent is about to be called. Does not block. */
    public void before(ServiceName service, RunAgent call) {
        if (!call.type().equals("ip")) {
            return;
        }
        // Also for the stop at start-up, so that the first move to this node does not pay for it.
        if (removals.isEmpty()) {
            Thread.ofVirtual().name("watch-addresses").start(this::open);
        }
        addressOf(call).map(address -> new Watched(address, new ServicesEvent.AddressRemoved(service, call.node())))
                .filter(_ -> !call.operation().equals("stop"))
                .ifPresentOrElse(one -> watched.put(call.node(), one), () -> watched.remove(call.node()));
    }

    private static Optional<InetAddress> addressOf(RunAgent call) {
        try {
            return Optional.of(InetAddress.ofLiteral(call.name().split("/", 2)[0]));
        } catch (IllegalArgumentException refusedByTheAgent) {
            return Optional.empty();
        }
    }

    private synchronized void open() {
        if (closed || removals.isPresent()) {
            return;
        }
        removals = AddressRemovals.open(isGone -> watched.values().stream().filter(one -> isGone.test(one.address()))
                .map(Watched::event).forEach(events));
        if (removals.isEmpty() && !warned) {
            warned = true;
            LOG.warn("cannot open a netlink socket: only the regular checks notice that an address has vanished");
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        removals.ifPresent(AddressRemovals::close);
        removals = Optional.empty();
    }
}
