package org.quorate.protocol.rgmanager;

import java.util.Locale;

/**
 * The state of one use of a resource.
 *
 * @param node   the name of the node that holds its service or instance; empty if none does
 * @param path   types and names below the service, such as {@code fs:data/script:app}
 * @param name   the last part of that
 * @param depth  the number of resources that it is nested in
 * @param paused whether an order has ended its checks
 * @param answer the last of its health check; it may quote a program, and is empty if there is none
 */
public record ResourceFact(ServiceName service, String node, String path, String name, int depth, State state,
        boolean paused, Health health, String answer) {
    /** Release 0.6.0 sends neither of the last two. */
    public ResourceFact {
        health = health == null ? Health.NONE : health;
        answer = answer == null ? "" : answer;
    }

    /** The state of its health check. */
    public enum Health {
        /** It has no check, or the check does not run. */
        NONE,
        PASSES,
        /** The last attempts have failed, but do not count as a failure yet. */
        WAVERS,
        FAILS;

        /** As in the status, such as {@code passes}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The result of the latest start, stop or check. */
    public enum State {
        STARTED,
        PROMOTED,
        STOPPED,
        FAILED,
        /** It is not critical, and the service runs without it. */
        GIVEN_UP,
        /** Only its node knows. */
        UNKNOWN;

        /** As in the status, such as {@code given-up}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
