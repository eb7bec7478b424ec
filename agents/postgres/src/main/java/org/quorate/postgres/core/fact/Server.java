package org.quorate.postgres.core.fact;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The server of the data directory.
 *
 * @param ours    whether the cluster has started it, and has not told it to stop. It stays true after a crash
 * @param silent  whether it has left a new connection unanswered
 * @param wiring  the settings that it was last given
 * @param session empty if the supervisor has no connection
 * @param sinceCrash the time since its postmaster exited, if a crash of another of its processes is known as the cause
 */
public record Server(Phase phase, boolean ours, boolean silent, int port, Wiring wiring, Helpers helpers,
        Checkpoints checkpoints, Optional<Session> session, Optional<Duration> sinceCrash) {
    /** One that is not known to have crashed in that way. */
    public Server(Phase phase, boolean ours, boolean silent, int port, Wiring wiring, Helpers helpers,
            Checkpoints checkpoints, Optional<Session> session) {
        this(phase, ours, silent, port, wiring, helpers, checkpoints, session, Optional.empty());
    }

    /** How far it is. */
    public enum Phase {
        ABSENT,
        /** It has no startup process yet. */
        STARTING,
        /** It replays WAL, and accepts no connections. */
        RECOVERING,
        STANDBY,
        PRIMARY,
        STOPPING,
        /** Processes are left, but no postmaster that the data directory knows. */
        ORPHANS
    }

    /** The WAL receiver. */
    public enum Receiver { NONE, CONNECTING, STREAMING }

    /** The last checkpoints that were asked for. */
    public enum Checkpoints { NONE, RUNNING, DONE }

    /**
     * The server's own processes. Only a receiver that has got no new WAL needs a connection to be seen streaming.
     *
     * @param senders   how many stream WAL to the cluster's replicas
     * @param replaying the start of the WAL segment that the startup process reads; 0 if that is not known
     */
    public record Helpers(Receiver receiver, int senders, long replaying) {
        /** Without a server. */
        public static final Helpers NONE = new Helpers(Receiver.NONE, 0, 0);
    }

    /** Whether it is in one of these phases. */
    public boolean is(Phase... phases) {
        return List.of(phases).contains(phase);
    }

    /** Whether it has ended without being told to. */
    public boolean hasCrashed() {
        return ours && is(Phase.ABSENT, Phase.ORPHANS);
    }
}
