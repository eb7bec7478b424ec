package org.quorate.rgmanager.core.tracking;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;

/** The services that one reader has to look at, because they were touched since it last did. */
public final class Watchlist {
    private final String name;
    private final Predicate<ServiceName> hasWork;
    /** Contains every service for which {@link #hasWork} holds, and maybe others. */
    private final SortedSet<ServiceName> touched = new TreeSet<>();

    Watchlist(String name, Predicate<ServiceName> hasWork) {
        this.name = name;
        this.hasWork = hasWork;
    }

    /** Adds a service for a reason that concerns only this reader. */
    public void add(ServiceName service) {
        touched.add(service);
    }

    void addAll(Collection<ServiceName> services) {
        touched.addAll(services);
    }

    /** Empties the list; returns the services that have work, by name. The reader must do all of that work. */
    public List<ServiceName> take() {
        return touched.isEmpty() ? List.of() : takeAll().stream().filter(hasWork).toList();
    }

    /** The same, with those that have no work. */
    public List<ServiceName> takeAll() {
        var taken = List.copyOf(touched);
        touched.clear();
        return taken;
    }

    /** Whether any service has work; those stay on the list. */
    public boolean hasAny() {
        while (!touched.isEmpty() && !hasWork.test(touched.getFirst())) {
            touched.removeFirst();
        }
        return !touched.isEmpty();
    }

    Stream<String> overlooked(Collection<ServiceName> all) {
        return all.stream().filter(service -> !touched.contains(service) && hasWork.test(service))
                .map(service -> name + ": " + service);
    }
}
