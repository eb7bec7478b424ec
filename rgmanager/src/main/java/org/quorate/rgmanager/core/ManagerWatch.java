package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect;

/**
 * Finds managers that hang while no member comes or goes, and has their nodes fenced: nobody checks or recovers their
 * services. Each manager probes the one with the next node id, and those whose answer it awaits.
 *
 * <p>A manager that is behind with its events answers late, but does not hang. Any message from it counts as an answer,
 * and it sends one with each round of probes as long as it works off the messages of others.
 */
final class ManagerWatch {
    /** The time between two looks. */
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private final CoreContext context;
    private final PeerCalls peerCalls;
    /** By member, the unanswered probe; all were sent in {@link #epoch}. */
    private final SortedMap<Integer, Probe> probes = new TreeMap<>();
    /** The epoch of the last look. In a new one, {@link EpochSync} has heard from every manager. */
    private long epoch;
    /** Whether any message of the group has been handled since the last probes. */
    private boolean progressed;
    /** The number of looks so far. */
    private long looks;

    private static final class Probe {
        /** The id of its latest call. */
        private long id;
        /** Whether that call came back. Until then, the group or this manager is slow, not the one asked. */
        private boolean delivered;
        /** Looks without a sign of life. They are counted, not timed, so that a pause here blames nobody else. */
        private int missed;
    }

    ManagerWatch(CoreContext context, PeerCalls peerCalls) {
        this.context = context;
        this.peerCalls = peerCalls;
    }

    /** An interval has passed. */
    void look() {
        if (!context.agreed() || epoch != context.members().epoch()) {
            epoch = context.members().epoch();
            probes.clear();
        }
        probes.forEach(this::judge);
        // Each probe is delivered to all managers, so three in the time of a silence are enough.
        if (++looks % longestSilence().dividedBy(INTERVAL.multipliedBy(3)) != 0) {
            return;
        }
        if (context.agreed()) {
            for (int node : watched()) {
                if (progressed || !probes.containsKey(node)) {
                    probe(node);
                }
            }
        }
        progressed = false;
    }

    /** A message of a manager, perhaps this one, is being handled. */
    void heard(int from) {
        progressed = true;
        Optional.ofNullable(probes.get(from)).ifPresent(probe -> probe.missed = 0);
    }

    /** A call of this manager has been delivered to the group. */
    void delivered(long id) {
        probes.values().forEach(probe -> probe.delivered |= probe.id == id);
    }

    private Duration longestSilence() {
        return PeerCalls.silence(context.configuration().tokenTimeout());
    }

    private SortedSet<Integer> watched() {
        var managers = context.members().managers();
        var later = managers.tailMap(context.self() + 1);
        var watched = new TreeSet<>(peerCalls.awaited());
        watched.add((later.isEmpty() ? managers : later).firstKey());
        watched.addAll(probes.keySet());
        watched.remove(context.self());
        return watched;
    }

    private void probe(int node) {
        var probe = probes.computeIfAbsent(node, _ -> new Probe());
        probe.delivered = false;
        probe.id = peerCalls.probe(node, () -> probes.remove(node, probe));
    }

    private void judge(int node, Probe probe) {
        if (!probe.delivered) {
            return;
        }
        var silence = INTERVAL.multipliedBy(++probe.missed);
        // A node that is gone as a whole is cmand's to remove, after the token timeout.
        var limit = context.configuration().tokenTimeout().plus(INTERVAL);
        if (silence.compareTo(longestSilence()) >= 0 && silence.compareTo(limit) > 0) {
            context.put(new ServicesEffect.KillNode(context.nameOf(node), "rgmanager on " + context.nameOf(node)
                    + " has not answered for " + silence.toSeconds() + " s, so nobody looks after its services"));
        }
    }
}
