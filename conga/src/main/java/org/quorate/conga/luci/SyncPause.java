package org.quorate.conga.luci;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.quorate.conga.node.NodeStatus;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/**
 * Keeps the last state on the page while the managers exchange their records with a node that joins. They name no
 * service meanwhile, although none has changed. Callers hold the cluster's lock.
 */
final class SyncPause {
    private static final Duration LIMIT = Duration.ofSeconds(3);

    private final Runnable lookAgain;
    /** The end of the present pause; empty while the services are known. */
    private Optional<Moment> end = Optional.empty();

    SyncPause(Runnable lookAgain) {
        this.lookAgain = lookAgain;
    }

    /** Whether the next status is not to be shown yet. A lost node or quorum is shown at once. */
    boolean holdsBack(NodeStatus shown, NodeStatus next) {
        if (next.servicesKnown() || !shown.servicesKnown() || !next.quorum().quorate()
                || shown.nodes().stream().anyMatch(node -> node.member() && !next.view().has(node.name()))) {
            end = Optional.empty();
            return false;
        }
        if (end.isEmpty()) {
            end = Optional.of(Clock.MONOTONIC.now().plus(LIMIT));
            CompletableFuture.delayedExecutor(LIMIT.toMillis() + 1, TimeUnit.MILLISECONDS).execute(lookAgain);
        }
        return Clock.MONOTONIC.now().isBefore(end.get());
    }
}
