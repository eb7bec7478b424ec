package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.Keepers;

/**
 * The managers of an agreement on their way to becoming the keepers. Each stores the newest values, and then one asks
 * cmand to name them in a voting record. No stored value changes until an epoch has that record.
 *
 * @param era        higher than any that one of them knows
 * @param managers   node ids, ascending
 * @param sources    see {@link ReadQuorum#sources}
 * @param configured the number of nodes in cluster.conf
 */
public record Succession(long era, List<Integer> managers, List<Integer> sources, int configured) {
    /** No agreement has chosen an era. */
    static final Succession NONE = new Succession(0, List.of(), List.of(), 0);

    /**
     * The keepers, if enough managers have stored the values. A minority may be left out, so that a full or hung disk
     * holds up nobody. One keeper must then be a source, or a reader of the old era might meet none of the new ones.
     *
     * @param stored the managers that have
     */
    public Optional<Keepers> keepersAmong(List<Integer> stored) {
        boolean enough = stored.containsAll(managers)
                || stored.size() >= majority() && sources.stream().anyMatch(stored::contains);
        return enough ? Optional.of(Keepers.confirmingBy(era, stored, Math.min(stored.size(), majority())))
                : Optional.empty();
    }

    private int majority() {
        return configured / 2 + 1;
    }
}
