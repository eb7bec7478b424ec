package org.quorate.fenced.core;

import java.util.ArrayList;
import java.util.List;
import org.quorate.fenced.core.state.FenceMessage.Disproved;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;

/**
 * The methods that victims have outlived, at this node or another. Every member repeats them in each epoch, because the
 * node that such a method has hit comes back knowing nothing, and would switch itself off when its turn comes.
 */
final class DisprovedMethods {
    /** Only of victims of the present epoch, and each once. */
    private final List<Disproved> known = new ArrayList<>();

    /** What was found out about one failure says nothing about the next. */
    void install(Epoch epoch) {
        known.removeIf(method -> !isOfVictim(method, epoch));
    }

    /** Returns whether it is news. */
    boolean learn(Disproved method, Epoch epoch) {
        return isOfVictim(method, epoch) && !known.contains(method) && known.add(method);
    }

    private static boolean isOfVictim(Disproved method, Epoch epoch) {
        return epoch.victims().stream().anyMatch(victim -> victim.name().equals(method.victim()));
    }

    List<Disproved> toTell() {
        return List.copyOf(known);
    }

    List<String> of(NodeName victim) {
        return known.stream().filter(method -> method.victim().equals(victim)).map(Disproved::method).toList();
    }
}
