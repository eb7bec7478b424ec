package org.quorate.rgmanager.core.attribute;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceName;

/** The {@link Reservation}s among the stored values. */
public final class Reservations {
    private static final String PREFIX = "#reserved-";

    /** By node id; follows the stored values, and has no empty entry. */
    private final SortedMap<Integer, Reservation> byNode = new TreeMap<>();

    /** The stored value that holds a node's reservation. */
    public static NodeAttribute attribute(int node, Reservation reservation) {
        return NodeAttribute.of(0, PREFIX + node, true, reservation.value());
    }

    public static boolean isOne(NodeAttribute value) {
        return value.node() == 0 && value.forever() && value.name().startsWith(PREFIX);
    }

    /** The reservations in a copy of the stored values. */
    public static Reservations in(StoredAttributes copy) {
        var reservations = new Reservations();
        reservations.replace(copy.values());
        return reservations;
    }

    void replace(List<NodeAttribute> stored) {
        byNode.clear();
        stored.forEach(this::written);
    }

    void written(NodeAttribute value) {
        if (isOne(value)) {
            byNode.compute(Integer.valueOf(value.name().substring(PREFIX.length())),
                    (_, _) -> value.deleted() ? null : Reservation.parse(value.value()));
        }
    }

    public Reservation of(int node) {
        return byNode.getOrDefault(node, Reservation.NONE);
    }

    /** The nodes that have one. */
    public Set<Integer> nodes() {
        return Collections.unmodifiableSet(byNode.keySet());
    }

    /** The node that has reserved a service. */
    public Optional<Integer> holder(ServiceName service) {
        return nodes().stream().filter(node -> of(node).services().contains(service)).findFirst();
    }

    /** A node other than {@code self} that has reserved the resource with this lock. */
    public Optional<Integer> otherHolder(String part, int self) {
        return nodes().stream().filter(node -> node != self && of(node).parts().contains(part)).findFirst();
    }
}
