package org.quorate.event;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The names of the kinds of events, and their values by name, as files and JSON have them. */
public final class EventKinds {
    private static final Map<Class<? extends ClusterEvent>, String> NAMES = Map.ofEntries(
            Map.entry(ClusterEvent.DaemonStarted.class, "daemon-started"),
            Map.entry(ClusterEvent.GaveUp.class, "gave-up"),
            Map.entry(ClusterEvent.NodeJoined.class, "node-joined"),
            Map.entry(ClusterEvent.NodeLeft.class, "node-left"),
            Map.entry(ClusterEvent.NodeLost.class, "node-lost"),
            Map.entry(ClusterEvent.NodeSuspected.class, "node-suspected"),
            Map.entry(ClusterEvent.HostProbed.class, "host-probed"),
            Map.entry(ClusterEvent.Noticed.class, "noticed"),
            Map.entry(ClusterEvent.QuorumChanged.class, "quorum-changed"),
            Map.entry(ClusterEvent.PowerAsked.class, "power-asked"),
            Map.entry(ClusterEvent.FenceTried.class, "fence-tried"),
            Map.entry(ClusterEvent.NodeFenced.class, "node-fenced"),
            Map.entry(ClusterEvent.ServiceChanged.class, "service-changed"),
            Map.entry(ClusterEvent.CheckTimedOut.class, "check-timed-out"),
            Map.entry(ClusterEvent.ConfigChanged.class, "config-changed"),
            Map.entry(ClusterEvent.Ordered.class, "ordered"),
            Map.entry(ClusterEvent.CommandGiven.class, "command-given"),
            Map.entry(ClusterEvent.WalkChanged.class, "walk-changed"));
    private static final Map<String, Class<? extends ClusterEvent>> TYPES = NAMES.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    private EventKinds() {}

    /** Such as {@code node-lost}. */
    public static String nameOf(ClusterEvent event) {
        return NAMES.get(event.getClass());
    }

    /** Such as {@code start-failed}. */
    public static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<Class<? extends ClusterEvent>> typeOf(String name) {
        return Optional.ofNullable(name).map(TYPES::get);
    }

    /** The components of an event: texts, numbers, switches, lists of texts, and constants by their names. */
    public static SequencedMap<String, Object> valuesOf(ClusterEvent event) {
        var values = new LinkedHashMap<String, Object>();
        for (var component : event.getClass().getRecordComponents()) {
            try {
                var value = component.getAccessor().invoke(event);
                values.put(component.getName(), value instanceof Enum<?> constant ? nameOf(constant) : value);
            } catch (ReflectiveOperationException allArePublic) {
                throw new IllegalStateException(allArePublic);
            }
        }
        return values;
    }
}
