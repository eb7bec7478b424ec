package org.quorate.rgmanager.core.tracking;

import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The services that have some value, such as a record owned by this node. It is brought up to date when it is read.
 *
 * @param <V> the value
 */
public final class ServiceIndex<V> {
    private final Function<ServiceName, Optional<V>> valueOf;
    private final Watchlist stale;
    /** The values as of the last reading; right for every service that is not {@link #stale}. */
    private final SortedMap<ServiceName, V> values = new TreeMap<>();
    /** How often {@link #values} has changed. */
    private long revision;

    /**
     * An index of one value.
     *
     * @param valueOf may depend only on what touches the service, see {@link ServiceChanges}
     */
    public ServiceIndex(ServiceChanges changes, String name, Function<ServiceName, Optional<V>> valueOf) {
        this.valueOf = valueOf;
        stale = changes.watch(name, service -> !Objects.equals(valueOf.apply(service).orElse(null),
                values.get(service)));
    }

    /** A view, which the next reading changes. */
    public SortedMap<ServiceName, V> entries() {
        refresh();
        return Collections.unmodifiableSortedMap(values);
    }

    /** A number that grows whenever the entries change. */
    public long revision() {
        refresh();
        return revision;
    }

    private void refresh() {
        for (var service : stale.take()) {
            values.compute(service, (_, _) -> valueOf.apply(service).orElse(null));
            revision++;
        }
    }
}
