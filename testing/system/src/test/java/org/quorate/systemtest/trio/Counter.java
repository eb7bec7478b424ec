package org.quorate.systemtest.trio;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.OwnerWatch;
import org.quorate.systemtest.kit.ProcessNames;

/** Looks many times a second what runs where, and keeps each look that found something twice. */
final class Counter implements AutoCloseable {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private final Map<Blade, ProcessNames> blades = new LinkedHashMap<>();
    private final OwnerWatch watch;

    Counter(List<Blade> blades) {
        blades.forEach(blade -> this.blades.put(blade, new ProcessNames()));
        watch = new OwnerWatch(BETWEEN_LOOKS, this::look);
    }

    private List<String> look() {
        List<String> twice = new ArrayList<>();
        SortedMap<String, List<String>> first = holders();
        // Once more: what was there before and after the look at another blade was there at the same time.
        if (isTwice(first)) {
            SortedMap<String, List<String>> second = holders();
            first.forEach((name, blades) -> {
                List<String> both = new ArrayList<>(blades);
                both.retainAll(second.getOrDefault(name, List.of()));
                if (both.size() > 1 || name.endsWith(Running.AGAIN) && !both.isEmpty()) {
                    twice.add(name + " on " + both);
                }
            });
        }
        return twice;
    }

    private static boolean isTwice(SortedMap<String, List<String>> holders) {
        return holders.entrySet().stream()
                .anyMatch(e -> e.getValue().size() > 1 || e.getKey().endsWith(Running.AGAIN));
    }

    private SortedMap<String, List<String>> holders() {
        SortedMap<String, List<String>> holders = new TreeMap<>();
        blades.forEach((blade, names) -> Running.on(blade, names).keySet()
                .forEach(name -> holders.computeIfAbsent(name, n -> new ArrayList<>()).add(blade.name())));
        return holders;
    }

    /** What was found on more than one blade, or twice on one, at the same time. */
    List<String> twice() {
        return watch.twice();
    }

    long looks() {
        return watch.looks();
    }

    @Override
    public void close() {
        watch.close();
    }
}
