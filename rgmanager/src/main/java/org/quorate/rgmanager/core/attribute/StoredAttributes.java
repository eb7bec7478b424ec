package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.Objects;

/**
 * The attributes that last forever, as each node keeps them on disk.
 *
 * @param view the node ids of the keepers of its era, and of all managers that may have become keepers after them
 */
public record StoredAttributes(Stamp stamp, List<Integer> view, List<NodeAttribute> values) {
    public static final StoredAttributes NONE = new StoredAttributes(Stamp.NONE, List.of(), List.of());

    public StoredAttributes {
        stamp = Objects.requireNonNullElse(stamp, Stamp.NONE);
        view = view == null ? List.of() : List.copyOf(view);
        values = values == null ? List.of() : List.copyOf(values);
    }

    /** Whether this stands for no copy: that of a new node, or of one that has lost its file. */
    boolean isBlank() {
        return view.isEmpty();
    }
}
