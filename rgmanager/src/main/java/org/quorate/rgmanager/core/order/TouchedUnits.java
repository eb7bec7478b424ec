package org.quorate.rgmanager.core.order;

import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.rgmanager.core.state.CoreContext;

/** The services and instances that a change concerns, by this manager's records. */
final class TouchedUnits {
    private final CoreContext context;
    private final Touched touched;
    /** The services of {@link #touched}, for quick look-ups; never changed. */
    private final SortedSet<ServiceName> named;

    TouchedUnits(CoreContext context, Touched touched) {
        this.context = context;
        this.touched = touched;
        named = new TreeSet<>(touched.services());
    }

    /** Whether the change operates a unit, and so answers for its failures. */
    boolean isNamed(ServiceName unit) {
        return touched.all() || named.contains(context.configuration().replicated().serviceOf(unit));
    }

    /** Whether the change waits for a unit. A paused node that is away keeps the services that it last ran. */
    boolean includes(ServiceName unit) {
        var record = context.record(unit);
        return isNamed(unit) || touched.nodes().contains(record.holder())
                || (touched.nodes().contains(record.lastOwner()) && !context.isOnline(record.lastOwner()));
    }

    boolean includesThisNode() {
        return touched.all() || touched.nodes().contains(context.self());
    }
}
