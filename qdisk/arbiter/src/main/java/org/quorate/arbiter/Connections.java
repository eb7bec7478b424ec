package org.quorate.arbiter;

import java.io.IOException;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.wire.arbiter.Refusal;

/**
 * The open connections and their deadlines. Those without a key have a limit of their own, so however many there are,
 * they take nothing from a connected node. Any thread may use it.
 */
final class Connections {
    private final Limits limits;
    private final Clock clock;
    /** The oldest comes first. */
    private final SequencedMap<Socket, Moment> strangers = new LinkedHashMap<>();
    private final Map<Socket, Moment> sessions = new LinkedHashMap<>();

    Connections(Limits limits, Clock clock) {
        this.limits = limits;
        this.clock = clock;
    }

    /** Makes room by ending the oldest stranger: a node needs milliseconds for its proof. */
    synchronized void arrived(Socket socket) throws IOException {
        strangers.put(socket, clock.now().plus(limits.login()));
        if (strangers.size() > limits.strangers()) {
            strangers.pollFirstEntry().getKey().close();
        }
    }

    /** Notes a genuine request, which makes the connection a session. */
    synchronized void requested(Socket socket) throws Refusal {
        if (strangers.remove(socket) != null && sessions.size() >= limits.sessions()) {
            sessions.keySet().removeIf(Socket::isClosed);
            if (sessions.size() >= limits.sessions()) {
                throw new Refusal(Refusal.Reason.FULL, limits.sessions() + " nodes are connected, which is the limit;"
                        + " move a cluster to another arbiter");
            }
        }
        sessions.put(socket, clock.now().plus(limits.idle()));
    }

    synchronized void ended(Socket socket) {
        strangers.remove(socket);
        sessions.remove(socket);
    }

    /** A deadline, unlike a timeout of each read, also ends a peer that sends slowly or does not read. */
    synchronized void closeOverdue() throws IOException {
        closeDueBy(clock.now());
    }

    synchronized void closeAll() throws IOException {
        closeDueBy(clock.now().plus(limits.login()).plus(limits.idle()));
    }

    private void closeDueBy(Moment moment) throws IOException {
        closeDueBy(moment, strangers);
        closeDueBy(moment, sessions);
    }

    private static void closeDueBy(Moment moment, Map<Socket, Moment> deadlines) throws IOException {
        for (var entry : deadlines.entrySet()) {
            if (!moment.isBefore(entry.getValue())) {
                entry.getKey().close();
            }
        }
    }
}
