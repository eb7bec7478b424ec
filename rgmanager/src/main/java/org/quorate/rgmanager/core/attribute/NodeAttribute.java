package org.quorate.rgmanager.core.attribute;

import java.util.Comparator;
import java.util.Optional;

/**
 * One value of the table, or a write to it.
 *
 * @param node    node id; 0 for a value of the whole cluster
 * @param forever whether it is stored on disk; otherwise it goes when its node leaves or reboots
 * @param value   ignored if {@code deleted}
 * @param start   the start of its node that a value which is not forever belongs to
 */
public record NodeAttribute(int node, String name, boolean forever, String value, boolean deleted, long start) {
    /** By what identifies it: a node may have a value of each lifetime under one name. */
    static final Comparator<NodeAttribute> BY_KEY = Comparator.comparingInt(NodeAttribute::node)
            .thenComparing(NodeAttribute::name).thenComparing(NodeAttribute::forever);

    /** A write; without a value it deletes. */
    public static NodeAttribute of(int node, String name, boolean forever, Optional<String> value) {
        return new NodeAttribute(node, name, forever, value.orElse(""), value.isEmpty(), 0);
    }

    /** Whether both are about the same value. */
    public boolean hasKeyOf(NodeAttribute other) {
        return BY_KEY.compare(this, other) == 0;
    }

    NodeAttribute ofStart(long nodeStart) {
        return new NodeAttribute(node, name, forever, value, deleted, forever ? 0 : nodeStart);
    }
}
