package org.quorate.postgres.core;

import java.util.Optional;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;

/** Finds out where a standby's WAL ends. */
final class WalEnd {
    private WalEnd() {}

    /** Adds the steps that make the server stop receiving, and replay what it has. */
    static Round detach(Round round) {
        if (!round.server().wiring().equals(Wiring.DETACHED)) {
            round.configure(Wiring.DETACHED);
        }
        if (round.server().helpers().receiver() != Server.Receiver.NONE) {
            round.then(new Step.StopReceiver());
        }
        return round.server().session().filter(session -> session.replay().paused()).isPresent()
                ? round.then(new Step.ResumeReplay()) : round;
    }

    /** The end, if the server receives nothing and the end is known. */
    static Optional<Long> of(Round round) {
        var server = round.server();
        if (!server.wiring().equals(Wiring.DETACHED) || server.helpers().receiver() != Server.Receiver.NONE) {
            return Optional.empty();
        }
        return server.session().map(Session::replay).filter(replay -> !replay.hasSource()).flatMap(replay -> {
            if (replay.activity() == Session.Activity.EXHAUSTED) {
                return Optional.of(replay.replayed());
            }
            return Optional.of(reached(round)).filter(_ -> replay.received() > 0 && isOnRecordsTimeline(round));
        });
    }

    /**
     * How much WAL the server has at least. The received WAL may end in half a record. On an older timeline that could
     * lie beyond the fork, and would outrank a node that has commits of the new timeline.
     */
    static long reached(Round round) {
        return round.server().session().map(Session::replay).map(replay -> isOnRecordsTimeline(round)
                ? Math.max(replay.received(), replay.replayed()) : replay.replayed()).orElse(0L);
    }

    /** How far the replay has come at least; it needs no connection. */
    static long replayed(Round round) {
        return round.server().session().map(session -> session.replay().replayed())
                .orElse(round.server().helpers().replaying());
    }

    /** Until the replay has passed the fork, the received WAL may be that of the old timeline. */
    static boolean hasPassedForks(Round round) {
        return round.data().forks().values().stream().allMatch(fork -> replayed(round) > fork);
    }

    /** Whether the server is working through its WAL, which takes as long as it takes. */
    static boolean isBusy(Round round) {
        return round.data().control().state() != Control.State.ARCHIVE_RECOVERY || round.server().session()
                .filter(session -> session.replay().activity() == Session.Activity.WORKING).isPresent();
    }

    private static boolean isOnRecordsTimeline(Round round) {
        return round.data().timeline() == round.record().timeline();
    }
}
