package org.quorate.systemtest.amha;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.OwnerWatch;

/** Looks many times a second on which blades the service is, or a part of it, and keeps each look that found two. */
final class Counter implements AutoCloseable {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(40);

    private final List<Blade> blades;
    private final OwnerWatch watch;

    Counter(List<Blade> blades) {
        this.blades = List.copyOf(blades);
        watch = new OwnerWatch(BETWEEN_LOOKS, this::look);
    }

    /**
     * A blade after the other, and those that had something once more: what was there before and after the look at
     * another was there at the same time. So a quick move is no false alarm.
     */
    private List<String> look() {
        List<String> holders = new ArrayList<>();
        List<Blade> first = blades.stream().filter(b -> Held.by(b).anything()).toList();
        if (first.size() > 1) {
            first.forEach(blade -> {
                Held held = Held.by(blade);
                if (held.anything()) {
                    holders.add(blade + " " + held);
                }
            });
        }
        return holders.size() > 1 ? List.of(holders.toString()) : List.of();
    }

    /** The looks that found something of the service on more than one blade. */
    List<String> twice() {
        return watch.twice();
    }

    long looks() {
        return watch.looks();
    }

    /** The blade that has the whole service while no other has anything of it. */
    Optional<Blade> owner() {
        List<Blade> holders = blades.stream().filter(b -> Held.by(b).anything()).toList();
        return holders.size() == 1 ? holders.stream().filter(b -> Held.by(b).all()).findFirst() : Optional.empty();
    }

    @Override
    public void close() {
        watch.close();
    }
}
