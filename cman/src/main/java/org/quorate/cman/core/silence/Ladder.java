package org.quorate.cman.core.silence;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.cman.SilentDaemon.Remedy;
import org.quorate.protocol.cman.WatchedDaemon;

/**
 * The one rule for silent daemons: the mildest remedy comes first. Waiting cannot make two owners, because the node
 * keeps its locks. So the short deadline applies only while a recovery or a lock waits.
 *
 * @param token the token timeout; a long one says that the nodes can be slow
 */
record Ladder(Duration token) {
    /** The silence that is worth a warning. */
    static final Duration WARNING = Duration.ofSeconds(5);

    private static final Duration SHORTEST = Duration.ofSeconds(15);
    /** dlmd reads no file and starts no program, so it has fewer excuses. */
    private static final Duration SHORTEST_OF_DLMD = Duration.ofSeconds(6);
    private static final int SHORT_DEADLINES_UNTIL_RESTART = 2;
    private static final int SHORT_DEADLINES_UNTIL_REMOVAL = 8;

    /** The prospects of a restart. */
    enum Restart {
        /** A successor can take over. */
        POSSIBLE,
        /**
         * It can, but its join would stop all locking, because a dlmd is silent too. Or no peer is left to tell it the
         * states of the services.
         */
        DISTURBING,
        /** It can, but the last successors have fallen silent too. */
        FRUITLESS,
        /** No successor would start, or could take over. */
        IMPOSSIBLE
    }

    /** The prospects of a removal of the node. */
    enum Removal { POSSIBLE, LOSES_QUORUM, NEEDLESS }

    /**
     * The facts of one silence.
     *
     * @param killedAt the length that it had when the daemon was killed for it
     */
    record Silence(WatchedDaemon daemon, Duration length, boolean awaited, Optional<Duration> killedAt, Restart restart,
            Removal removal) {}

    SilentDaemon judge(NodeName node, Silence silence) {
        var remedy = remedy(silence);
        var due = remedy == Remedy.RESTART ? restartAfter(silence) : removalAfter(silence);
        return new SilentDaemon(node, silence.daemon(), silence.length().toSeconds(), remedy, due.toSeconds(),
                silence.awaited());
    }

    private static Remedy remedy(Silence silence) {
        boolean restarts = silence.killedAt().isEmpty() && switch (silence.restart()) {
            case POSSIBLE, DISTURBING -> true;
            case FRUITLESS -> silence.removal() != Removal.POSSIBLE;
            case IMPOSSIBLE -> false;
        };
        return restarts ? Remedy.RESTART : switch (silence.removal()) {
            case POSSIBLE -> Remedy.REMOVAL;
            case LOSES_QUORUM -> Remedy.KEPT_FOR_QUORUM;
            case NEEDLESS -> Remedy.NONE;
        };
    }

    private Duration restartAfter(Silence silence) {
        if (silence.awaited()) {
            return shortDeadline(silence.daemon());
        }
        return silence.restart() == Restart.POSSIBLE ? quietRestart() : patience();
    }

    private Duration removalAfter(Silence silence) {
        if (silence.awaited()) {
            return silence.killedAt().orElse(Duration.ZERO).plus(shortDeadline(silence.daemon()));
        }
        return silence.killedAt().map(killed -> killed.plus(patience()).minus(quietRestart())).orElse(patience());
    }

    /** A node that is gone as a whole is to be missed by its heartbeats first. */
    Duration shortDeadline(WatchedDaemon daemon) {
        return Collections.max(List.of(daemon == WatchedDaemon.DLMD ? SHORTEST_OF_DLMD : SHORTEST,
                token.plus(token.dividedBy(2))));
    }

    private Duration quietRestart() {
        return shortDeadline(WatchedDaemon.RGMANAGER).multipliedBy(SHORT_DEADLINES_UNTIL_RESTART);
    }

    /** The longest silence while nothing waits. */
    private Duration patience() {
        return shortDeadline(WatchedDaemon.RGMANAGER).multipliedBy(SHORT_DEADLINES_UNTIL_REMOVAL);
    }
}
