package org.quorate.rgmanager.core.state;

import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.time.Moment;

/** The moments at which stopped services are tried again, by this member's clock. */
public final class RetrySchedule {
    /** The next attempt of each service that waits for one. */
    private final SortedMap<ServiceName, Attempt> attempts = new TreeMap<>();

    /** An attempt that is planned for the record with this version; any write makes it void. */
    private record Attempt(long version, Moment due) {}

    /** When a service is tried again, if that was planned for this version of its record. */
    public Optional<Moment> due(ServiceName service, long version) {
        return Optional.ofNullable(attempts.get(service)).filter(one -> one.version() == version).map(Attempt::due);
    }

    public void plan(ServiceName service, long version, Moment due) {
        attempts.put(service, new Attempt(version, due));
    }

    /** Only these services still wait for an attempt. */
    public void keep(Collection<ServiceName> services) {
        attempts.keySet().retainAll(services);
    }
}
