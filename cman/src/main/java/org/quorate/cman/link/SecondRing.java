package org.quorate.cman.link;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ring of idle TCP connections on the second link. As on the first, the end of the connection to the next member is
 * a reason to check whether its cmand is dead. Nothing is sent on them.
 */
final class SecondRing {
    private static final Logger LOG = LoggerFactory.getLogger(SecondRing.class);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int CONNECT_MILLIS = 2000;
    /** Anybody can connect. Beyond this number the oldest connection is closed; a member then opens it again. */
    private static final int MOST_CONNECTIONS = 64;

    private Optional<Thread> watcher = Optional.empty();

    /** Holds the connections of other members until the result is closed. */
    static Closeable listen(InetSocketAddress own) throws IOException {
        var server = new ServerSocket();
        try {
            server.setReuseAddress(true);
            server.bind(own);
        } catch (IOException taken) {
            server.close();
            throw new IOException("cannot listen on " + own + ": " + taken.getMessage(), taken);
        }
        Queue<Socket> held = new ConcurrentLinkedQueue<>();
        Thread.ofVirtual().name("second-ring").start(() -> accept(server, held));
        return () -> {
            server.close();
            for (var socket : held) {
                socket.close();
            }
        };
    }

    private static void accept(ServerSocket server, Queue<Socket> held) {
        while (!server.isClosed()) {
            try {
                var socket = server.accept();
                var oldest = held.size() >= MOST_CONNECTIONS ? held.poll() : null;
                held.add(socket);
                Thread.ofVirtual().name("second-ring-peer").start(() -> {
                    awaitEnd(socket);
                    held.remove(socket);
                });
                if (oldest != null) {
                    oldest.close();
                }
            } catch (IOException failed) {
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    private static void awaitEnd(Socket socket) {
        try (socket) {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException ended) {
            LOG.trace("a connection of the second ring ended: {}", ended.getMessage());
        }
    }

    /** Keeps a connection to another member, or to none, and runs {@code closed} each time that it ends. */
    synchronized void watch(Optional<InetSocketAddress> next, Runnable closed) {
        watcher.ifPresent(Thread::interrupt);
        watcher = next.map(address -> Thread.ofVirtual().name("second-ring-next").start(() -> hold(address, closed)));
    }

    private static void hold(InetSocketAddress address, Runnable closed) {
        var self = Thread.currentThread();
        while (!self.isInterrupted()) {
            try (var socket = new Socket()) {
                socket.connect(address, CONNECT_MILLIS);
                awaitEnd(socket);
                if (!self.isInterrupted()) {
                    closed.run();
                }
            } catch (IOException unreachable) {
                LOG.trace("cannot connect to {}: {}", address, unreachable.getMessage());
            }
            LockSupport.parkNanos(RETRY.toNanos());
        }
    }
}
