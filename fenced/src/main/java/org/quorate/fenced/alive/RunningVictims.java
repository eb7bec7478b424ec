package org.quorate.fenced.alive;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Victim;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The victims whose old cmand still answers. Each gets one attempt to connect when it becomes a victim, so a cmand that
 * starts later is never taken for the old one, and a node that is dead by then is never waited for.
 */
public final class RunningVictims implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunningVictims.class);

    private final Function<NodeName, List<InetSocketAddress>> addresses;
    private final Map<NodeName, Watch> watches = new ConcurrentHashMap<>();

    /** The connections for one failure of a node. */
    private static final class Watch {
        private final long failedAt;
        private final List<CmandConnection> connections = new ArrayList<>();
        private boolean closed;

        Watch(long failedAt) {
            this.failedAt = failedAt;
        }

        synchronized void connect(InetSocketAddress cmand) {
            if (!closed) {
                var connection = new CmandConnection();
                connections.add(connection);
                Thread.ofVirtual().name("watch-victim").start(() -> connection.hold(cmand));
            }
        }

        synchronized List<CmandConnection> connections() {
            return List.copyOf(connections);
        }

        synchronized void close() {
            closed = true;
            connections.forEach(CmandConnection::close);
        }
    }

    /** Watches nobody yet. {@code addresses} says where a node's cmand listens, and may block. */
    public RunningVictims(Function<NodeName, List<InetSocketAddress>> addresses) {
        this.addresses = addresses;
    }

    /** These are the victims now. It does not block. */
    public void follow(List<Victim> victims) {
        watches.forEach((name, watch) -> {
            if (victims.stream().noneMatch(one -> one.name().equals(name) && one.failedAt() == watch.failedAt)) {
                watches.remove(name).close();
            }
        });
        victims.forEach(victim -> watches.computeIfAbsent(victim.name(), _ -> watch(victim)));
    }

    private Watch watch(Victim victim) {
        var watch = new Watch(victim.failedAt());
        try {
            // A name server that hangs would hold up the carrier of a virtual thread, and with it the agents.
            Thread.ofPlatform().daemon().name("find-victim")
                    .start(() -> addresses.apply(victim.name()).forEach(watch::connect));
        } catch (OutOfMemoryError noThread) {
            LOG.warn("cannot watch whether {} still runs: {}", victim.name(), noThread.getMessage());
        }
        return watch;
    }

    /** Whether a victim's old cmand goes on answering for this time. Returns as soon as it does not. */
    public boolean answersFor(NodeName victim, Duration time) throws InterruptedException {
        for (var connection : watchOf(victim).map(Watch::connections).orElse(List.of())) {
            if (connection.answersFor(time)) {
                return true;
            }
        }
        return false;
    }

    /** From now on, this victim's cmand does not count as answering, until the node fails again. */
    public void overrule(NodeName victim) {
        LOG.warn("ignoring that the cmand of {} still answers, by an administrator's order", victim);
        watchOf(victim).ifPresent(Watch::close);
    }

    private Optional<Watch> watchOf(NodeName victim) {
        return Optional.ofNullable(watches.get(victim));
    }

    @Override
    public void close() {
        watches.values().forEach(Watch::close);
    }
}
