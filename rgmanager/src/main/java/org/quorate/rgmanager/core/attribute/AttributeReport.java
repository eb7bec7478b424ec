package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.Objects;

/**
 * A manager's table, as it reports it when an epoch begins.
 *
 * @param understood false for a manager of release 0.2.0, which must not be sent a write
 * @param complete   whether it has been with the others ever since they were known to have the newest values
 * @param stamp      the age of {@code passing}
 * @param passing    the values that last until a reboot
 */
public record AttributeReport(boolean understood, boolean complete, StoredAttributes stored, Stamp stamp,
        List<NodeAttribute> passing) {
    /** What a report without attributes stands for. */
    public static final AttributeReport NONE =
            new AttributeReport(false, false, StoredAttributes.NONE, Stamp.NONE, List.of());

    public AttributeReport {
        stored = Objects.requireNonNullElse(stored, StoredAttributes.NONE);
        stamp = Objects.requireNonNullElse(stamp, Stamp.NONE);
        passing = passing == null ? List.of() : List.copyOf(passing);
    }
}
