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
 */
public record ResourceFact(ServiceName service, String node, String path, String name, int depth, State state,
        boolean paused) {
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
