package org.quorate.rgmanager.core.policy;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.protocol.rgmanager.ServiceName;

/** Which services of one cluster.conf give way to which. */
public final class Importance {
    /** The importance of each service with an owner: its own, or the highest of those that depend on it. */
    private final Map<ServiceName, Weight> weights = new LinkedHashMap<>();
    /** The services that outrank any other, the most important first; immutable. */
    private final List<ServiceName> leading;

    /** {@code exclusive} is the number of that attribute under central processing, where 1 beats 2; otherwise 0. */
    private record Weight(int importance, int exclusive) {
        boolean outranks(Weight other) {
            return importance != other.importance ? importance > other.importance
                    : exclusive != 0 && exclusive < other.exclusive;
        }
    }

    Importance(ServiceConfiguration configuration, Map<String, ServiceSettings> settings) {
        var own = new TreeMap<ServiceName, Integer>();
        for (var service : configuration.declared()) {
            own.put(service, settings.containsKey(service.text()) ? settings.get(service.text()).importance() : 0);
        }
        var open = new ArrayDeque<>(own.keySet());
        while (!open.isEmpty()) {
            var service = open.pop();
            for (var needed : configuration.policy(service).depend()) {
                if (own.containsKey(needed) && own.get(needed) < own.get(service)) {
                    own.put(needed, own.get(service));
                    open.add(needed);
                }
            }
        }
        configuration.declared().stream().filter(service -> !configuration.replicated().isUnit(service))
                .forEach(service -> weights.put(service, new Weight(own.get(service),
                        configuration.central() ? configuration.exclusivity(service) : 0)));
        var kinds = weights.values().stream().distinct().toList();
        leading = weights.keySet().stream().filter(service -> kinds.stream().anyMatch(weights.get(service)::outranks))
                .sorted(order()).toList();
    }

    /** Whether the second service has to make room for the first. */
    public boolean outranks(ServiceName service, ServiceName other) {
        return weights.containsKey(service) && weights.containsKey(other)
                && weights.get(service).outranks(weights.get(other));
    }

    /** The services that outrank any other, the most important first. */
    public List<ServiceName> leading() {
        return leading;
    }

    /** The most important first. */
    public Comparator<ServiceName> order() {
        return Comparator.comparing(service -> weights.getOrDefault(service, new Weight(0, 0)),
                Comparator.comparingInt(Weight::importance).reversed().thenComparingInt(Weight::exclusive));
    }
}
