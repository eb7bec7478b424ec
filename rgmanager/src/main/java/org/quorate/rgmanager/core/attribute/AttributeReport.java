package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.Objects;
import org.quorate.protocol.cman.Keepers;

/**
 * A manager's table, as it reports it when an epoch begins.
 *
 * @param understood true in every report, and not read; it is part of the digests that release 0.6.0 compares
 * @param complete   whether it has been with the others ever since they were known to have the newest values
 * @param stamp      the age of {@code passing}
 * @param passing    the values that last until a reboot
 * @param keepers    those of the epoch's voting record, as the only element
 * @param keeps      whether it is complete, and has been a keeper since it became so
 * @param claim      the era that its last agreement chose for the managers of then; 0 after a start or a loss of quorum
 * @param claimants  those managers
 */
public record AttributeReport(boolean understood, boolean complete, StoredAttributes stored, Stamp stamp,
        List<NodeAttribute> passing, List<Keepers> keepers, boolean keeps, long claim, List<Integer> claimants) {
    /** What a report without attributes stands for. */
    public static final AttributeReport NONE = new AttributeReport(false, false, StoredAttributes.NONE, Stamp.NONE,
            List.of(), List.of(), false, 0, List.of());

    public AttributeReport {
        stored = Objects.requireNonNullElse(stored, StoredAttributes.NONE);
        stamp = Objects.requireNonNullElse(stamp, Stamp.NONE);
        passing = passing == null ? List.of() : List.copyOf(passing);
        keepers = keepers == null ? List.of() : List.copyOf(keepers);
        claimants = claimants == null ? List.of() : List.copyOf(claimants);
    }
}
