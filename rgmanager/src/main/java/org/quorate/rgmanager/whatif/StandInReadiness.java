package org.quorate.rgmanager.whatif;

import java.util.Map;
import java.util.TreeMap;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Readiness tests that find what the real members, or {@code quorate check}, have found. */
final class StandInReadiness {
    /** A snapshot has no text of an agent. */
    private static final String WHY = "it lacks something that quorate check names";

    private final Map<Integer, Map<ServiceName, String>> lacks = new TreeMap<>();

    StandInReadiness(ManagerSnapshot state) {
        state.attributes().forEach(one ->
                AttributeNames.lackingService(one.name()).ifPresent(service -> add(one.node(), service)));
    }

    void add(int node, ServiceName service) {
        lacks.computeIfAbsent(node, _ -> new TreeMap<>()).put(service, WHY);
    }

    /** A new definition may need nothing that is lacking. */
    void mend(ServiceName service) {
        lacks.values().forEach(ofNode -> ofNode.remove(service));
    }

    /** A move tests its target again, and the snapshot may be older than the repair. */
    void mend(ServiceName service, int node) {
        lacks.getOrDefault(node, new TreeMap<>()).remove(service);
    }

    ServicesEvent answer(int node) {
        return new ServicesEvent.ReadinessTested(new TreeMap<>(lacks.getOrDefault(node, Map.of())));
    }
}
