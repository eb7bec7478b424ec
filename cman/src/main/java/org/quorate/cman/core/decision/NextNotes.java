package org.quorate.cman.core.decision;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.voting.RecordNotes;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeName;

/** The notes of the next record. */
final class NextNotes {
    private NextNotes() {}

    static RecordNotes of(Partition partition) {
        return new RecordNotes(keepers(partition), excluded(partition));
    }

    /** The highest era that any member has stored, also in records that the merge drops. */
    static long highestEra(List<NodeReport> members) {
        return members.stream().flatMap(node -> node.voting().history().all())
                .mapToLong(record -> record.notes().keepers().era()).max().orElse(0);
    }

    private static Keepers keepers(Partition partition) {
        var inherited = inherited(partition);
        return partition.members().stream().map(node -> node.voting().keepers())
                .filter(asked -> asked.era() > inherited.era()).max(Comparator.comparingLong(Keepers::era))
                .orElse(inherited);
    }

    /**
     * Only a majority of the records knows the newest one. If the records that may have formed name different keepers,
     * any of those may have confirmed writes.
     */
    static Keepers inherited(Partition partition) {
        long era = highestEra(partition.members());
        var named = partition.history().all().map(record -> record.notes().keepers()).distinct().toList();
        return partition.hasMajority() && named.size() == 1 && named.getFirst().era() == era
                ? named.getFirst() : Keepers.unknown(era);
    }

    /** The nodes that these members leave out by a takeover, and those left out before that are still absent. */
    private static List<NodeName> excluded(Partition partition) {
        return Stream.concat(OverrideRisk.leftOut(partition).stream(), stillExcluded(partition).stream()).toList();
    }

    /** The nodes of cluster.conf that the members' records note as excluded, and that have not returned. */
    static List<NodeName> stillExcluded(Partition partition) {
        var noted = partition.history().all().flatMap(record -> record.notes().excluded().stream()).toList();
        return partition.absent().stream().map(ConfiguredNode::name).filter(noted::contains).toList();
    }
}
