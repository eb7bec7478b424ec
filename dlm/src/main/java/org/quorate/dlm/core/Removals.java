package org.quorate.dlm.core;

import java.util.Collection;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;

/** Takes nodes that hold up locking out of the cluster, unless that would end quorum. */
final class Removals {
    private final Outbox outbox;
    private final Recovery recovery;
    /** What was said last in this epoch of nodes that nothing can be done about; once is enough. */
    private String warned = "";

    Removals(Outbox outbox, Recovery recovery) {
        this.outbox = outbox;
        this.recovery = recovery;
    }

    void install() {
        warned = "";
    }

    /** Removes all of these members or none. The reason is made from their names. */
    void remove(Collection<NodeId> nodes, UnaryOperator<String> reason) {
        var epoch = recovery.installed();
        var gone = epoch.members().stream().filter(member -> nodes.contains(member.id())).toList();
        String names = gone.stream().map(member -> member.name().name()).collect(Collectors.joining(", "));
        String why = reason.apply(names);
        if (epoch.votes() - gone.stream().mapToInt(Member::votes).sum() >= epoch.quorum()) {
            gone.forEach(member -> outbox.add(new LockEffect.Kill(member.name(), why)));
        } else if (!why.equals(warned)) {
            warned = why;
            outbox.add(new LockEffect.HeldUp(why + "; not killed, since the others would lose quorum: reboot "
                    + names));
        }
    }
}
