package org.quorate.conga.http;

import java.nio.channels.SelectableChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** A listening socket that keeps to {@link ConnectionLimits}. */
final class LimitedConnector extends ServerConnector {
    private static final int MOST_UNCOUNTED = 32;

    private final ConnectionLimits limits;

    /**
     * Connections are counted on another thread, so a flood could outrun the count. It waits in the kernel's backlog
     * instead. Jetty's own limit would reset whoever comes next.
     */
    private static final class Pace implements SelectorManager.AcceptListener {
        private final Semaphore room = new Semaphore(MOST_UNCOUNTED);
        private final Set<SelectableChannel> uncounted = ConcurrentHashMap.newKeySet();

        @Override
        public void onAccepting(SelectableChannel channel) {
            try {
                room.acquire();
                uncounted.add(channel);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void onAccepted(SelectableChannel channel) {
            if (uncounted.remove(channel)) {
                room.release();
            }
        }

        @Override
        public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
            onAccepted(channel);
        }
    }

    LimitedConnector(Server server, ConnectionLimits limits, ConnectionFactory protocol) {
        super(server, 1, 1, protocol);
        this.limits = limits;
        addEventListener(new Pace());
    }

    @Override
    protected void onEndPointOpened(EndPoint connection) {
        super.onEndPointOpened(connection);
        limits.opened(connection).ifPresent(EndPoint::close);
    }

    @Override
    protected void onEndPointClosed(EndPoint connection) {
        limits.closed(connection);
        super.onEndPointClosed(connection);
    }
}
