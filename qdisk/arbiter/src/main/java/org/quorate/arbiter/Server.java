package org.quorate.arbiter;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.quorate.system.HeapSizing;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.wire.arbiter.ArbiterEnd;
import org.quorate.wire.arbiter.Refusal;

/** The listening socket, and a virtual thread for each connection. */
final class Server implements Closeable {
    private static final Duration SWEEP = Duration.ofMillis(250);
    /** Anybody can cause a refusal, so each reason is logged at most once in this time. */
    private static final Duration REFUSAL_PAUSE = Duration.ofMinutes(1);
    private static final long FIRST_HEAP_LIMIT_BYTES = 4 << 20;
    private static final double HEAP_GROWTH = 1.05;

    private final ServerSocket listener;
    private final OpenStores stores;
    private final Connections connections;
    private final Clock clock;
    private final Consumer<String> log;
    /** When each reason may be logged again; guarded by itself. */
    private final Map<Refusal.Reason, Moment> quietUntil = new EnumMap<>(Refusal.Reason.class);

    /** Listens, but accepts nothing before {@link #run}. */
    Server(InetSocketAddress address, StoreFolder folder, Limits limits, Clock clock, Consumer<String> log)
            throws IOException {
        this.clock = clock;
        this.log = log;
        stores = new OpenStores(folder, limits.clusters());
        connections = new Connections(limits, clock);
        listener = new ServerSocket(address.getPort(), limits.sessions(), address.getAddress());
        listener.setSoTimeout((int) SWEEP.toMillis());
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Serves until it is closed. */
    void run() throws IOException {
        var heap = new HeapSizing(FIRST_HEAP_LIMIT_BYTES, HEAP_GROWTH);
        while (!listener.isClosed()) {
            accept();
            connections.closeOverdue();
            heap.check();
        }
    }

    private void accept() {
        try {
            var socket = listener.accept();
            connections.arrived(socket);
            Thread.ofVirtual().name("connection").start(() -> serve(socket));
        } catch (SocketTimeoutException timeToSweep) {
            return;
        } catch (IOException failed) {
            if (!listener.isClosed()) {
                report(new Refusal(Refusal.Reason.FULL, failed.getMessage()), "a connection");
                LockSupport.parkNanos(SWEEP.toNanos());
            }
        }
    }

    private void serve(Socket socket) {
        String peer = socket.getInetAddress().getHostAddress();
        try (socket) {
            var end = new ArbiterEnd(socket);
            try {
                converse(end, socket, peer);
            } catch (Refusal refusal) {
                report(refusal, peer);
                end.refuse(refusal);
            }
        } catch (IOException closed) {
            // A node reports this itself, and a port scan is no news.
            return;
        } finally {
            connections.ended(socket);
        }
    }

    private void converse(ArbiterEnd end, Socket socket, String peer) throws IOException {
        var hello = end.awaitHello();
        var store = stores.of(hello.cluster());
        end.challenge(store.key());
        var request = end.awaitRequest();
        if (request.block().hasRemaining()) {
            throw new Refusal(Refusal.Reason.MALFORMED, "its first request is a write");
        }
        store.admit(hello.node(), socket);
        connections.requested(socket);
        log.accept(hello.cluster() + ": node " + hello.node() + " has connected from " + peer);
        while (true) {
            end.reply(store.serve(hello.node(), socket, request));
            request = end.awaitRequest();
            connections.requested(socket);
        }
    }

    private void report(Refusal refusal, String peer) {
        var now = clock.now();
        synchronized (quietUntil) {
            if (now.isBefore(quietUntil.getOrDefault(refusal.reason(), now))) {
                return;
            }
            quietUntil.put(refusal.reason(), now.plus(REFUSAL_PAUSE));
        }
        log.accept("refused " + peer + ": " + refusal.getMessage());
    }

    @Override
    public void close() throws IOException {
        listener.close();
        connections.closeAll();
        stores.close();
    }
}
