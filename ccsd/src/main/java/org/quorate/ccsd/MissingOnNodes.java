package org.quorate.ccsd;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.agents.MissingPrograms;
import org.quorate.ccsd.file.Document;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Programs that a configuration needs and nodes lack: found out on this one, and noted of the others while an update or
 * a dry run goes on. No update waits long for an agent that says nothing.
 */
final class MissingOnNodes {
    private static final Logger LOG = LoggerFactory.getLogger(MissingOnNodes.class);
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final MissingPrograms missing;
    private final String node;
    /** By the ticket of an update or dry run that is not answered yet, and the name of the member. */
    private final Map<Long, SortedMap<NodeName, List<String>>> noted = new ConcurrentHashMap<>();

    MissingOnNodes(Paths paths, String node) {
        this.missing = MissingPrograms.of(paths);
        this.node = node;
    }

    /** A line for each thing; none where that takes too long. */
    List<String> of(Document document) {
        var found = new CompletableFuture<List<String>>();
        // On a hung mount, a virtual thread would hang together with its carrier.
        Thread.ofPlatform().daemon().name("lacking").start(() -> {
            try {
                found.complete(missing.of(document.config().root(), Optional.of(node)));
            } catch (RuntimeException unexpected) {
                found.completeExceptionally(unexpected);
            }
        });
        try {
            return found.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException unknown) {
            LOG.info("cannot check the agents, scripts and devices of version {} on this node: {}",
                    document.config().version(),
                    unknown.toString());
        }
        return List.of();
    }

    /** Takes what a member says. */
    void note(long ticket, NodeName member, List<String> lacks) {
        noted.computeIfAbsent(ticket, _ -> new ConcurrentSkipListMap<>()).put(member, lacks);
    }

    /** What a member said. */
    List<String> noted(long ticket, NodeName member) {
        return noted.getOrDefault(ticket, Collections.emptySortedMap()).getOrDefault(member, List.of());
    }

    /** What all members said, each line with its member's name. */
    List<String> lines(long ticket) {
        return noted.getOrDefault(ticket, Collections.emptySortedMap()).entrySet().stream()
                .flatMap(one -> one.getValue().stream().map(what -> one.getKey() + " has no " + what)).toList();
    }

    /** The update or dry run is answered. */
    void forget(long ticket) {
        noted.remove(ticket);
    }
}
