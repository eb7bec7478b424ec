package org.quorate.config.validation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds services that wait for each other, so that none of them ever starts. */
final class DependencyCycles {
    private DependencyCycles() {}

    /**
     * The first cycle: each service in it depends on the next, and the last on the first. The search has its own stack,
     * because a chain may be thousands long.
     */
    static Optional<List<String>> first(Map<String, List<String>> dependencies) {
        var visited = new HashSet<String>();
        var path = new LinkedHashSet<String>();
        var choices = new ArrayDeque<Iterator<String>>(List.of(dependencies.keySet().iterator()));
        while (choices.peek().hasNext() || !path.isEmpty()) {
            if (!choices.peek().hasNext()) {
                choices.pop();
                path.removeLast();
                continue;
            }
            String next = choices.peek().next();
            if (path.contains(next)) {
                var names = new ArrayList<>(path);
                return Optional.of(names.subList(names.indexOf(next), names.size()));
            }
            if (visited.add(next)) {
                path.add(next);
                choices.push(dependencies.getOrDefault(next, List.of()).iterator());
            }
        }
        return Optional.empty();
    }
}
