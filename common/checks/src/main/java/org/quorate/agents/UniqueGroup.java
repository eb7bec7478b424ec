package org.quorate.agents;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Parameters of an agent of which no two of its resources may have the same values together; each of them may well be
 * the same.
 *
 * @param parameters their names
 */
public record UniqueGroup(SortedSet<String> parameters) {
    public UniqueGroup {
        parameters = Collections.unmodifiableSortedSet(new TreeSet<>(parameters));
    }

    /**
     * What a resource has of them, such as {@code ip "192.0.2.1"}, equal where the combination is; nothing if none of
     * them is given.
     *
     * @param values gives the value of an attribute of cluster.conf
     */
    public Optional<String> of(Function<String, Optional<String>> values) {
        return Optional.of(parameters.stream()
                .flatMap(name -> values.apply(OcfName.attribute(name)).filter(value -> !value.isEmpty())
                        .map(value -> name + " \"" + value + '"').stream())
                .collect(Collectors.joining(", "))).filter(text -> !text.isEmpty());
    }
}
