package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that have ever been managers when an era began. Any other only votes, so no forced start waits for it.
 * Format 1 is a stored value with their node ids.
 *
 * @param nodes empty if that was never stored
 */
record PastManagers(List<Integer> nodes) {
    static PastManagers in(AttributeTable table) {
        return new PastManagers(table.value(0, AttributeNames.MANAGERS, true).stream()
                .flatMap(text -> Stream.of(text.split(","))).map(Integer::valueOf).toList());
    }

    boolean mayInclude(int node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    PastManagers with(List<Integer> managers) {
        return new PastManagers(Stream.concat(nodes.stream(), managers.stream()).distinct().sorted().toList());
    }

    NodeAttribute attribute() {
        return NodeAttribute.of(0, AttributeNames.MANAGERS, true,
                Optional.of(nodes.stream().map(String::valueOf).collect(Collectors.joining(","))));
    }
}
