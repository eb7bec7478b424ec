package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.time.Moment;

/** The moments at which stopped services are tried again, by this member's clock. */
public final class RetrySchedule {
    private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);

    /** The next attempt of each service that waits for one. */
    private final SortedMap<ServiceName, Attempt> attempts = new TreeMap<>();

    /** An attempt that is planned for the record with this version; any write makes it void. */
    private record Attempt(long version, Moment due, boolean reached) {}

    /** The delay after so many rounds in which every start failed. */
    public static Duration delay(int rounds) {
        var delay = rounds == 0 ? Duration.ZERO : FIRST_DELAY;
        for (int round = 1; round < rounds && delay.compareTo(LONGEST_DELAY) < 0; round++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY;
    }

    /** When a service is tried again, if that was planned for this version of its record. */
    public Optional<Moment> due(ServiceName service, long version) {
        return Optional.ofNullable(attempts.get(service)).filter(one -> one.version() == version).map(Attempt::due);
    }

    public void plan(ServiceName service, long version, Moment due) {
        attempts.put(service, new Attempt(version, due, false));
    }

    /** Marks a service's attempt as reached, if its moment has come. */
    public void advance(ServiceName service, Moment now) {
        attempts.computeIfPresent(service, (_, one) -> new Attempt(one.version(), one.due(), !now.isBefore(one.due())));
    }

    public boolean isReached(ServiceName service) {
        return has(service) && attempts.get(service).reached();
    }

    public boolean has(ServiceName service) {
        return attempts.containsKey(service);
    }

    public void cancel(ServiceName service) {
        attempts.remove(service);
    }
}
