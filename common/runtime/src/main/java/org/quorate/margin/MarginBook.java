package org.quorate.margin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The daily peaks of many timed things, with a bounded size. It is not for several threads at a time. */
public final class MarginBook {
    /** The timed things of one kind that are kept. The fastest are dropped first, since they break no timeout. */
    public static final int MOST_OF_KIND = 2000;

    private final Map<Timed, Margin> margins = new LinkedHashMap<>();

    /** Keeps the longer peak of each day, and takes over the limit. */
    public void add(Margin more) {
        margins.merge(more.timed(), more, (known, _) -> {
            var days = new TreeMap<Long, Peak>();
            known.days().forEach(peak -> days.put(peak.day(), peak));
            more.days().forEach(peak -> days.merge(peak.day(), peak,
                    (old, fresh) -> more.millisOf(fresh) > more.millisOf(old) ? fresh : old));
            // By their number and not their age, so that a clock that is wrong for a while erases nothing.
            while (days.size() > Margin.DAYS) {
                days.pollFirstEntry();
            }
            return new Margin(more.timed(), more.limit(), List.copyOf(days.values()));
        });
    }

    /** Drops what exceeds {@link #MOST_OF_KIND}, and before that all that has no peak in the last days. */
    public void trim(long nowMs) {
        if (margins.size() <= MOST_OF_KIND) {
            return;
        }
        for (var kind : margins.values().stream().collect(Collectors.groupingBy(one -> one.timed().kind())).values()) {
            if (kind.size() > MOST_OF_KIND) {
                kind.stream()
                        .map(one -> Map.entry(one.timed(), one.recent(nowMs).map(Margin::longestMillis).orElse(-1L)))
                        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).skip(MOST_OF_KIND)
                        .forEach(one -> margins.remove(one.getKey()));
            }
        }
    }

    /** All that it has. */
    public List<Margin> all() {
        return new ArrayList<>(margins.values());
    }
}
