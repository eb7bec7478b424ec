package org.quorate.ccsd.peer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.peer.PeerClient.Held;
import org.quorate.config.NodeConfig;
import org.quorate.time.Moment;

/**
 * The choice of nodes to ask for their configuration. Each question costs a TLS handshake, so when many nodes start
 * together, asking all would starve them. A sample is enough if it agrees with this node and either includes a quorate
 * member or follows a full search that found no difference.
 */
final class PeerSearch {
    private static final int SAMPLE = 2;
    /** Up to so many other nodes are always all asked. */
    private static final int FEW = 8;
    /** Covers the time from the start of ccsd to that of cmand. */
    private static final Duration FRESH = Duration.ofMinutes(1);

    /** Until when the last full search supports a sample; null if it found a difference or has supported one. */
    private final AtomicReference<Moment> agreedUntil = new AtomicReference<>();

    /**
     * Returns the answers.
     *
     * @param nodes in random order, so that the samples of all nodes spread
     * @param ask   asks these nodes at once
     */
    List<Held> run(List<NodeConfig> nodes, Document own, Moment now, Function<List<NodeConfig>, List<Held>> ask) {
        if (nodes.size() <= FEW) {
            return ask.apply(nodes);
        }
        var until = agreedUntil.getAndSet(null);
        var held = new ArrayList<>(ask.apply(nodes.subList(0, SAMPLE)));
        boolean supported = until != null && now.isBefore(until);
        if (agree(held, own) && (supported || held.stream().anyMatch(Held::quorate))) {
            return held;
        }
        held.addAll(ask.apply(nodes.subList(SAMPLE, nodes.size())));
        if (agree(held, own)) {
            agreedUntil.set(now.plus(FRESH));
        }
        return held;
    }

    private static boolean agree(List<Held> held, Document own) {
        return held.stream().allMatch(one -> one.ring().isEmpty()
                && one.document().candidate().equals(own.candidate()));
    }
}
