package org.quorate.dlm.core;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.quorate.dlm.core.message.BaseEpoch;
import org.quorate.dlm.core.message.PeerMessage;

/**
 * Which epoch's knowledge the dlmds of a new epoch begin with. Dlmds that have been apart may each have gone through
 * epochs of their own. If several of them hold locks, cmand has merged partitions of which none was quorate without
 * the others. Their locks are compatible, but each has chosen masters of its own, so all begin anew: they forget
 * masters and directory, and report their locks as after the loss of every master.
 *
 * @param basis   the epoch, {@link BaseEpoch#NONE} where all begin anew
 * @param isMixed whether some have to forget what they knew
 */
record Lineage(BaseEpoch basis, boolean isMixed) {
    static Lineage of(Collection<PeerMessage.Here> here) {
        var holders = here.stream().filter(PeerMessage.Here::holding).toList();
        var veterans = here.stream().filter(one -> !one.opened().equals(BaseEpoch.NONE)).toList();
        if (!holders.isEmpty()) {
            return common(here, holders)
                    .map(basis -> new Lineage(basis, !veterans.stream().allMatch(one -> shares(one, basis))))
                    .orElseGet(() -> new Lineage(BaseEpoch.NONE, true));
        }
        var basis = common(here, veterans);
        return veterans.isEmpty() ? new Lineage(BaseEpoch.NONE, false)
                : basis.map(one -> new Lineage(one, false)).orElseGet(() -> new Lineage(BaseEpoch.NONE, true));
    }

    private static Optional<BaseEpoch> common(Collection<PeerMessage.Here> here, List<PeerMessage.Here> all) {
        return here.stream().map(PeerMessage.Here::opened).filter(basis -> !basis.equals(BaseEpoch.NONE))
                .filter(basis -> all.stream().allMatch(one -> shares(one, basis)))
                .max(BaseEpoch::compareTo);
    }

    private static boolean shares(PeerMessage.Here one, BaseEpoch basis) {
        return one.opened().equals(basis) || one.prepared().equals(basis);
    }

    /** Whether one begins anew: it has to forget what it knew, or has forgotten it in an epoch that came to nothing. */
    boolean beginsAnew(PeerMessage.Here one) {
        return basis.equals(BaseEpoch.NONE) || !shares(one, basis);
    }

    /** Whether one has to forget what it knew. */
    boolean excludes(PeerMessage.Here one) {
        return !one.opened().equals(BaseEpoch.NONE) && (basis.equals(BaseEpoch.NONE) || !shares(one, basis));
    }
}
