package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.Optional;

/**
 * The server's answers over the supervisor's connection.
 *
 * @param flushed  on a primary, the end of its WAL
 * @param standbys those that commits wait for
 * @param senders  the connections of the cluster's replicas, read after {@code flushed}
 * @param upkeep   present only in a check
 */
public record Session(long flushed, Standbys standbys, List<Sender> senders, Replay replay, Optional<Upkeep> upkeep) {
    public Session {
        senders = List.copyOf(senders);
    }

    /**
     * The connection of a replica.
     *
     * @param caughtUp whether it has had all WAL at some moment
     * @param confirms whether its sender takes it for a standby that commits wait for
     * @param ahead    whether it reports more WAL than the server has. It then confirms commits that it never gets
     */
    public record Sender(String node, boolean caughtUp, boolean confirms, long flushed, long replayed, boolean ahead) {
        /** One that is not ahead. */
        public Sender(String node, boolean caughtUp, boolean confirms, long flushed, long replayed) {
            this(node, caughtUp, confirms, flushed, replayed, false);
        }
    }

    /**
     * A standby's work.
     *
     * @param received  the end of the WAL that it has received; 0 if it has asked for none since its start
     * @param hasSource whether it is set to receive WAL
     */
    public record Replay(long received, long replayed, Activity activity, boolean paused, boolean hasSource) {
        /** On a primary. */
        public static final Replay NONE = new Replay(0, 0, Activity.WORKING, false, false);
    }

    /** The activity of the startup process. */
    public enum Activity {
        /** It replays, is held up, or runs the {@code restore_command}. */
        WORKING,
        /** It waits for WAL. */
        WAITING,
        /** It has no source, and has replayed all that it has. */
        EXHAUSTED
    }
}
