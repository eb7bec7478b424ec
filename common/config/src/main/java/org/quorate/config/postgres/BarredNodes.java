package org.quorate.config.postgres;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The attributes {@code never_primary} and {@code never_synchronous} of {@code <postgres>}. */
public record BarredNodes(List<String> neverPrimary, List<String> neverSynchronous) {
    /** Reads them from the attributes by name, of which an absent one is empty. */
    public static BarredNodes of(UnaryOperator<String> attributes) {
        return new BarredNodes(names(attributes.apply("never_primary")), names(attributes.apply("never_synchronous")));
    }

    private static List<String> names(String list) {
        return Stream.of(list.split("[\\s,]+")).filter(node -> !node.isEmpty()).toList();
    }

    /** Whether a node may never become the primary. A {@code never_synchronous} node may lack confirmed commits. */
    public boolean fromPromotion(String node) {
        return neverPrimary.contains(node) || neverSynchronous.contains(node);
    }
}
