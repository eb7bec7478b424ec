package org.quorate.rgmanager.prediction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Readiness tests that find what the real members, or {@code quorate check}, have found. */
final class StandInReadiness {
    /** For a lack that only {@code quorate check} has found so far. */
    private static final String UNNAMED = "it lacks something that quorate check names";

    private final Map<Integer, Map<ServiceName, String>> lacks = new TreeMap<>();

    StandInReadiness(ManagerSnapshot state) {
        state.attributes().forEach(one -> AttributeNames.lackingService(one.name())
                .ifPresent(service -> of(one.node()).put(service, one.value())));
    }

    void add(int node, ServiceName service) {
        of(node).putIfAbsent(service, UNNAMED);
    }

    private Map<ServiceName, String> of(int node) {
        return lacks.computeIfAbsent(node, _ -> new TreeMap<>());
    }

    /** A new definition may need nothing that is lacking. */
    void mend(ServiceName service) {
        lacks.values().forEach(ofNode -> ofNode.remove(service));
    }

    /** What the nodes lack for a service; empty unless that is known of each. Equal reasons are given once. */
    Optional<String> reasons(ServiceName service, IntFunction<String> names) {
        var nodes = new LinkedHashMap<String, List<String>>();
        lacks.forEach((node, ofNode) -> Optional.ofNullable(ofNode.get(service))
                .ifPresent(why -> nodes.computeIfAbsent(why, _ -> new ArrayList<>()).add(names.apply(node))));
        return nodes.isEmpty() || nodes.containsKey(UNNAMED) ? Optional.empty() : Optional.of(nodes.entrySet().stream()
                .map(one -> String.join(", ", one.getValue()) + ": " + one.getKey()).collect(Collectors.joining("; ")));
    }

    ServicesEvent answer(int node) {
        return new ServicesEvent.ReadinessTested(new TreeMap<>(lacks.getOrDefault(node, Map.of())));
    }
}
