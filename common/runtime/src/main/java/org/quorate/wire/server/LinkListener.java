package org.quorate.wire.server;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listener on this node's address on one link. The address may change, or reach its interface only later. */
public final class LinkListener implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkListener.class);
    private static final Duration RETRY = Duration.ofMillis(500);

    private final Opener opener;
    private Optional<InetAddress> wanted = Optional.empty();
    private Optional<Closeable> open = Optional.empty();
    private boolean retrying;
    /** Whether the log says why the wanted address cannot be used. */
    private boolean logged;
    private boolean closed;

    /** How to listen. */
    public interface Opener {
        /**
         * Starts listening; closing the result ends that.
         *
         * @throws IOException with a message that names address and port
         */
        Closeable open(InetAddress address) throws IOException;
    }

    /** Listens nowhere yet. */
    public LinkListener(Opener opener) {
        this.opener = opener;
    }

    /**
     * Listens now if this host has the address, and otherwise as soon as it has.
     *
     * @throws IOException if it has the address and the port is in use
     */
    public static Closeable required(InetAddress address, Opener opener) throws IOException {
        return canBind(address) ? opener.open(address) : whenPossible(address, opener);
    }

    /** Listens as soon as this host has the address and the port is free. */
    public static Closeable whenPossible(InetAddress address, Opener opener) {
        var later = new LinkListener(opener);
        later.listenOn(Optional.of(address));
        return later;
    }

    /** Whether this host has an address. One of IPv6 counts only after its interface has had a link. */
    public static boolean canBind(InetAddress address) {
        try (var probe = SocketChannel.open()) {
            probe.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException | UnsupportedAddressTypeException missing) {
            return false;
        }
    }

    /** Moves to another address, or to none. A failure is retried until it succeeds. */
    public synchronized void listenOn(Optional<InetAddress> address) {
        if (closed || address.equals(wanted)) {
            return;
        }
        stopListening();
        wanted = address;
        logged = false;
        if (!tryToOpen() && !retrying) {
            retrying = true;
            Thread.ofVirtual().name("listen-again").start(this::retry);
        }
    }

    /** Whether it listens now. */
    public synchronized boolean isOpen() {
        return open.isPresent();
    }

    private void retry() {
        try {
            do {
                Thread.sleep(RETRY);
            } while (mustRetry());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean mustRetry() {
        retrying = !tryToOpen();
        return retrying;
    }

    private boolean tryToOpen() {
        if (wanted.isEmpty() || open.isPresent()) {
            return true;
        }
        // cmand reports a missing address, for all daemons.
        if (!canBind(wanted.get())) {
            return false;
        }
        try {
            open = Optional.of(opener.open(wanted.get()));
            return true;
        } catch (IOException taken) {
            if (!logged) {
                logged = true;
                LOG.warn("{}; stop the program that has the port ('ss -tuapn' names it); retrying", taken.getMessage());
            }
            return false;
        }
    }

    private void stopListening() {
        try {
            if (open.isPresent()) {
                open.get().close();
            }
        } catch (IOException failed) {
            LOG.debug("cannot close a listener: {}", failed.getMessage());
        }
        open = Optional.empty();
    }

    @Override
    public synchronized void close() {
        listenOn(Optional.empty());
        closed = true;
    }
}
