package org.quorate.rgmanager.core.tracking;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The source of all {@link Watchlist}s. A service is touched when its record, its worker's state or the record of its
 * dependency changes. All are touched by the rare events that concern all: an agreement, a fencing, a configuration,
 * and locking or unlocking starts.
 */
public final class ServiceChanges {
    /** Every service that was ever touched; only grows. */
    private final Set<ServiceName> known = new LinkedHashSet<>();
    /** Fixed once the core is built. */
    private final List<Watchlist> watchlists = new ArrayList<>();
    /** The lists that are not told when only a worker goes on; fixed once the core is built. */
    private final List<Watchlist> ofSharedState = new ArrayList<>();

    /**
     * A list that has all known services, and gets each one again when it is touched.
     *
     * @param name    of the reader, for {@link #overlooked}
     * @param hasWork whether the reader has something to do for a service; must change nothing
     */
    public Watchlist watch(String name, Predicate<ServiceName> hasWork) {
        watchlists.add(new Watchlist(name, hasWork, known));
        return watchlists.getLast();
    }

    /** A list for a reader that does not care what the workers here do, and so is spared each step of each check. */
    public Watchlist watchSharedState(String name) {
        ofSharedState.add(new Watchlist(name, _ -> true, known));
        return ofSharedState.getLast();
    }

    public void touch(ServiceName service) {
        touchWorker(service);
        ofSharedState.forEach(watchlist -> watchlist.addKnown(service));
    }

    /** Only the state of the service's worker has changed. */
    public void touchWorker(ServiceName service) {
        known.add(service);
        watchlists.forEach(watchlist -> watchlist.addKnown(service));
    }

    public void touchAll() {
        watchlists.forEach(Watchlist::addAllKnown);
        ofSharedState.forEach(Watchlist::addAllKnown);
    }

    /** Looks at all services for work that is on no list, a line each. Any line means that a touch is missing. */
    public List<String> overlooked() {
        return watchlists.stream().flatMap(Watchlist::overlooked).toList();
    }
}
