package org.quorate.rgmanager.core.order;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.protocol.cman.Epoch;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;

/**
 * The nodes that this manager has seen fenced by their power, and that have not been members since. Such a node runs
 * none of its reserved services: they ended with the power, and only a member starts one. It cannot have joined, left
 * services running and gone again unseen either, because a reservation becomes firm only with every manager present.
 *
 * <p>Other ends of a failure prove less, since a hands-off node keeps its services without quorum. One that is cut off
 * from its storage still has its addresses, and daemons that stop in order disarm the watchdog.
 */
public final class SwitchedOffNodes {
    private final CoreContext context;
    private final AttributeWrites writes;
    /** Their ids; never that of a member or a victim, and none while this node's partition may not fence. */
    private final SortedSet<Integer> off = new TreeSet<>();
    /** The ids for which this node has set {@link AttributeNames#sawOff}. */
    private List<Integer> published = List.of();

    public SwitchedOffNodes(CoreContext context, AttributeWrites writes) {
        this.context = context;
        this.writes = writes;
    }

    /** The members know of this event already. */
    public void fenced(ServicesEvent.NodeFenced event) {
        if (event.confirmed() && isGone(event.node()) && context.configuration().isFencedByPower(event.node())) {
            off.add(event.node());
        }
    }

    /** Likewise. */
    public void installed(Epoch epoch) {
        off.removeIf(node -> !epoch.mayFence() || !isGone(node));
    }

    private boolean isGone(int node) {
        return !context.members().isMember(node) && !context.members().isVictim(node);
    }

    public boolean contains(int node) {
        return off.contains(node);
    }

    /** Tells the others, for their verdicts and previews. No manager releases anything on another's word. */
    void publish() {
        if (off.isEmpty() && published.isEmpty()) {
            return;
        }
        var known = off.stream().filter(context.attributes().reservations().nodes()::contains).toList();
        Stream.concat(published.stream(), known.stream()).forEach(node ->
                writes.keep(AttributeNames.sawOff(node), Optional.of("1").filter(_ -> known.contains(node))));
        published = known;
    }
}
