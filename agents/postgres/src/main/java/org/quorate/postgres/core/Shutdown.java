package org.quorate.postgres.core;

import java.time.Duration;
import java.util.Optional;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** Ends the server with growing force. No acknowledged commit is lost at any level. */
final class Shutdown {
    private static final Duration IMMEDIATE_WAIT = Duration.ofSeconds(10);
    /** A clean shutdown waits for each WAL sender until its consumer has confirmed all, which some never do. */
    private static final Duration CONSUMER_WAIT = Duration.ofSeconds(1);
    private static final Duration KILL_WAIT = Duration.ofSeconds(20);

    /** The force that the server has been told to end with; empty if it has not, or is gone. */
    private Optional<Step.Force> force = Optional.empty();
    /** When that force was first used. */
    private Moment since = Moment.START;

    /** Whether the senders of such consumers have been ended; false while {@link #force} is empty. */
    private boolean sendersEnded;

    /** To be called with each observation. */
    void observe(Server server) {
        if (server.is(Server.Phase.ABSENT)) {
            force = Optional.empty();
            sendersEnded = false;
        }
    }

    boolean isUnderWay() {
        return force.isPresent();
    }

    /** Adds the signal that is due, if one is. */
    Round advance(Round round) {
        var due = due(round);
        if (force.filter(used -> used.compareTo(due) >= 0).isEmpty()) {
            force = Optional.of(due);
            since = round.now;
            return round.then(new Step.StopServer(due));
        }
        if (!sendersEnded && force.get() == Step.Force.FAST && round.hasLasted(since, CONSUMER_WAIT)) {
            sendersEnded = true;
            return round.then(new Step.EndForeignSenders());
        }
        // A process may have been forked while the others were killed.
        return force.get() == Step.Force.KILL ? round.then(new Step.StopServer(Step.Force.KILL)) : round;
    }

    /** For a server that could not write a checkpoint. */
    Round kill(Round round) {
        force = Optional.of(Step.Force.KILL);
        since = round.now;
        return round.then(new Step.StopServer(Step.Force.KILL));
    }

    /** Waits for the end, and fails the call if not even SIGKILL brings it. */
    Round complete(Round round) {
        return force.equals(Optional.of(Step.Force.KILL)) && round.hasLasted(since, KILL_WAIT)
                ? round.fail("the processes of the server do not end") : advance(round).await();
    }

    private Step.Force due(Round round) {
        if (round.server().silent() || round.server().is(Server.Phase.ORPHANS)) {
            return Step.Force.KILL;
        }
        if (force.equals(Optional.of(Step.Force.IMMEDIATE)) && round.hasLasted(since, IMMEDIATE_WAIT)) {
            return Step.Force.KILL;
        }
        boolean late = force.isPresent() && round.hasLasted(since, round.options.shutdownWait());
        return late || lacksQuorum(round) ? Step.Force.IMMEDIATE : Step.Force.FAST;
    }

    static boolean lacksQuorum(Round round) {
        return round.facts.view().filter(view -> !view.quorate()).isPresent();
    }
}
