package org.quorate.conga.node;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.quorate.conga.security.Tokens;

/** The latest statuses that pollers were given, so that each can be sent only what has changed since. */
final class RecentStatuses {
    private static final int KEPT = 4;

    /** Oldest first. Tags are random, so that none from before a restart matches. */
    private final SequencedMap<String, NodeStatus> byTag = new LinkedHashMap<>();

    synchronized NodeStatus.Poll answer(NodeStatus status, String known, boolean patches) {
        if (byTag.isEmpty() || !byTag.lastEntry().getValue().equals(status)) {
            byTag.put(Tokens.random(16), status);
        }
        if (byTag.size() > KEPT) {
            byTag.pollFirstEntry();
        }
        String tag = byTag.lastEntry().getKey();
        if (tag.equals(known)) {
            return new NodeStatus.Poll(tag, List.of(), false);
        }
        var patch = Optional.ofNullable(byTag.get(known)).filter(_ -> patches).flatMap(status::patchFrom);
        return new NodeStatus.Poll(tag, List.of(patch.orElse(status)), patch.isPresent());
    }
}
