package org.quorate.ccsd.core;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.NodeName;

/**
 * Which configuration a starting ccsd follows. That of a quorate cluster comes first, unless this node has a later
 * agreement that was made on top of it, as one of two nodes may have while the other was off; without a quorate cluster
 * the later agreement, and of one epoch the higher version. Ties keep the local file.
 */
public final class StartupRule {
    private StartupRule() {}

    /**
     * What a node of this cluster has.
     *
     * @param quorate   whether it is a member of a quorate cluster that may decide what is in force
     * @param basis     what its configuration rests on
     * @param wasHere   whether that configuration was in force on the node that starts
     */
    public record Heard(NodeName node, boolean quorate, Candidate candidate, Basis basis, boolean wasHere) {}

    /** The configuration that must take the place of the local one, if any. */
    public static Optional<Heard> toFollow(Candidate local, Basis basis, List<Heard> heard) {
        var quorate = first(heard.stream().filter(Heard::quorate).toList());
        if (quorate.isPresent()) {
            return quorate.filter(other -> !other.candidate().equals(local) && !isOutdated(other, local, basis));
        }
        return first(heard).filter(other -> isBefore(other, local, basis));
    }

    /** Nodes that were there first and have what gives way to the local one; they are told of it. */
    public static List<NodeName> behind(Candidate local, Basis basis, List<Heard> heard) {
        return heard.stream().filter(other -> other.quorate() ? isOutdated(other, local, basis)
                        : basis.isBefore(local.version(), other.basis(), other.candidate().version()))
                .map(Heard::node).toList();
    }

    private static Optional<Heard> first(List<Heard> heard) {
        return heard.stream().reduce((best, other) -> isBefore(other, best.candidate(), best.basis()) ? other : best);
    }

    private static boolean isBefore(Heard other, Candidate than, Basis basis) {
        return other.basis().isBefore(other.candidate().version(), basis, than.version());
    }

    /** A quorate cluster that was not there when this node's was agreed on, and has made none of its own since. */
    private static boolean isOutdated(Heard cluster, Candidate local, Basis basis) {
        return basis.isMissedBy(local.version(), cluster.basis(), cluster.candidate().version()) && cluster.wasHere();
    }
}
