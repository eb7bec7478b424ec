package org.quorate.cman.core.silence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.time.Moment;

/**
 * One daemon of this node, over all its restarts. Its silence is counted in looks and not timed, so that a pause of
 * cmand or of the whole machine blames nobody.
 */
final class LocalDaemon {
    /** The time between two looks. */
    static final Duration INTERVAL = Duration.ofMillis(2500);

    private static final int MOST_RESTARTS = 2;
    private static final Duration RESTARTS_COUNT_FOR = Duration.ofMinutes(10);

    /** Its connection; empty while it does not run. */
    private Optional<Long> client = Optional.empty();
    /** Its last pulse. */
    private Pulse pulse;
    /** Whether it owes a pulse. That outlasts its connection only if it was killed for its silence. */
    private boolean asked;
    /** The time since it was asked; zero unless {@link #asked}. */
    private Duration silence = Duration.ZERO;
    /** The {@link #silence} at which it was killed; empty unless {@link #asked}. */
    private Optional<Duration> killedAt = Optional.empty();
    /** Until when another node's word holds that it waits for this daemon. */
    private Moment awaitedUntil = Moment.START;
    /** The times of its kills; those that no longer count are dropped at the next look. */
    private final List<Moment> kills = new ArrayList<>();
    /** For each node that it has missed at every look since, how long that has lasted. */
    private final SortedMap<NodeId, Duration> missed = new TreeMap<>();

    LocalDaemon(Pulse first) {
        pulse = first;
    }

    void heard(long from, Pulse next) {
        client = Optional.of(from);
        pulse = next;
        missed.keySet().retainAll(next.waits().missed());
        endSilence();
    }

    private void endSilence() {
        asked = false;
        silence = Duration.ZERO;
        killedAt = Optional.empty();
        awaitedUntil = Moment.START;
    }

    void gone(long connection) {
        if (client.equals(Optional.of(connection))) {
            client = Optional.empty();
            if (killedAt.isEmpty()) {
                endSilence();
            }
        }
    }

    /**
     * Counts an interval, and returns the connection to ask, unless a question is open.
     *
     * @param current whether the daemons have the latest epoch; otherwise they miss peers that are in another one
     */
    Optional<Long> look(boolean current, Moment now) {
        kills.removeIf(kill -> kill.plus(RESTARTS_COUNT_FOR).isBefore(now));
        missed.keySet().retainAll(waits().missed());
        waits().missed().stream().filter(_ -> current).forEach(node -> missed.merge(node, INTERVAL, Duration::plus));
        if (asked) {
            silence = silence.plus(INTERVAL);
            return Optional.empty();
        }
        asked = client.isPresent();
        return client;
    }

    void killed(Moment now) {
        killedAt = Optional.of(silence);
        kills.add(now);
    }

    void awaited(Moment now) {
        awaitedUntil = now.plus(INTERVAL.multipliedBy(2));
    }

    boolean isAwaited(Moment now) {
        return now.isBefore(awaitedUntil);
    }

    /** What it waits for, as far as that is still known. */
    Pulse.Waits waits() {
        return client.isPresent() && !isSilent() ? pulse.waits() : Pulse.Waits.NONE;
    }

    boolean isSilent() {
        return silence.compareTo(Ladder.WARNING) >= 0;
    }

    boolean isConnected() {
        return client.isPresent();
    }

    boolean isSupervised() {
        return pulse.supervised();
    }

    boolean keepsFallingSilent() {
        return kills.size() >= MOST_RESTARTS;
    }

    Duration silence() {
        return silence;
    }

    Optional<Duration> killedAt() {
        return killedAt;
    }

    SortedMap<NodeId, Duration> missed() {
        return missed;
    }
}
