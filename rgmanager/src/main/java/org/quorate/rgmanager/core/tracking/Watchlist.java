package org.quorate.rgmanager.core.tracking;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;

/** The services that one reader has to look at, because they were touched since it last did. */
public final class Watchlist {
    private final String name;
    private final Predicate<ServiceName> hasWork;
    /** A view of every service that was ever touched. */
    private final Set<ServiceName> known;
    /** Together with {@link #hasAll}, contains every service for which {@link #hasWork} holds, and maybe others. */
    private SequencedSet<ServiceName> touched = new LinkedHashSet<>();
    /** Whether all of {@link #known} count as touched. An agreement touches each service several times. */
    private boolean hasAll = true;

    Watchlist(String name, Predicate<ServiceName> hasWork, Set<ServiceName> known) {
        this.name = name;
        this.hasWork = hasWork;
        this.known = known;
    }

    /** Adds a service for a reason that concerns only this reader. */
    public void add(ServiceName service) {
        touched.add(service);
    }

    /** Adds a service that is known. */
    void addKnown(ServiceName service) {
        if (!hasAll) {
            touched.add(service);
        }
    }

    void addAllKnown() {
        hasAll = true;
    }

    private SequencedSet<ServiceName> touched() {
        if (hasAll) {
            touched.addAll(known);
            hasAll = false;
        }
        return touched;
    }

    /** Empties the list; returns the services that have work, by name. The reader must do all of that work. */
    public List<ServiceName> take() {
        return take(hasWork);
    }

    /** Empties the list; returns those of the touched services that the predicate chooses. */
    public List<ServiceName> take(Predicate<ServiceName> wanted) {
        if (touched().isEmpty()) {
            return List.of();
        }
        var taken = new ArrayList<>(touched);
        // Clearing would take as long as the set has ever been large.
        touched = new LinkedHashSet<>();
        taken.removeIf(wanted.negate());
        Collections.sort(taken);
        return taken;
    }

    /** Whether any service has work; those stay on the list. */
    public boolean hasAny() {
        while (!touched().isEmpty() && !hasWork.test(touched.getFirst())) {
            touched.removeFirst();
        }
        return !touched.isEmpty();
    }

    Stream<String> overlooked() {
        return known.stream().filter(service -> !hasAll && !touched.contains(service) && hasWork.test(service))
                .map(service -> name + ": " + service);
    }
}
