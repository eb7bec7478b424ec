package org.quorate.rgmanager.core.recovery;

import java.util.function.BooleanSupplier;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;

/**
 * Nodes that are to run no services for the time being. cluster.conf says which, but members take a new one into use at
 * different moments: so each manager tells the others of its own node, and all go by what was told.
 */
public final class Maintenance {
    private final CoreContext context;
    private final EventMaster events;
    /** Whether this node is about to be fenced, and so gives its services away as if it were in maintenance. */
    private final BooleanSupplier evacuating;
    /** Whether this node's latest announcement to the others says that it is in maintenance. */
    private boolean told;

    public Maintenance(CoreContext context, EventMaster events, BooleanSupplier evacuating) {
        this.evacuating = evacuating;
        this.context = context;
        this.events = events;
    }

    /** All members have reported. */
    public void agreed(ReportExchange complete) {
        told = complete.maintained().contains(context.self());
        context.members().maintain(complete.maintained());
    }

    /** A member, perhaps this one, says of itself whether it is in maintenance. */
    public void told(int node, boolean on, boolean soft) {
        if (!context.agreed() || context.isMaintained(node) == on) {
            return;
        }
        context.members().maintain(node, on, soft);
        context.changes().touchAll();
        context.say(Weight.EVENT, context.nameOf(node) + (on ? " is in maintenance: its services go to other members"
                : " is not in maintenance any more"));
        if (!on) {
            context.records().resumeAll();
        }
        events.maintained(node, on);
    }

    /** Tells the other members when this node enters or leaves maintenance. */
    public void look() {
        if (!context.agreed() || context.ending()) {
            return;
        }
        context.members().evacuating(evacuating.getAsBoolean());
        var drained = context.configuration().maintained();
        var softly = context.configuration().softlyDrained();
        context.members().drains(drained, softly);
        boolean wanted = drained.contains(context.self()) || evacuating.getAsBoolean();
        if (wanted != told) {
            told = wanted;
            context.tell(new GroupMessage.Maintained(wanted, softly.contains(context.self())));
        }
    }
}
