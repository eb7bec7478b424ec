package org.quorate.rgmanager.prediction;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/**
 * The configurations by which paused services have run on, as far as they can be read.
 *
 * @param byUnit for each service or instance that has missed an update
 */
public record OldDefinitions(SortedMap<ServiceName, ServiceConfiguration> byUnit) {
    /** All services run by the configuration in use. */
    public static final OldDefinitions NONE = new OldDefinitions(Collections.emptySortedMap());

    /** Those that a state needs among these configurations. */
    public static OldDefinitions of(ManagerSnapshot state, Collection<ServiceConfiguration> history) {
        var byUnit = new TreeMap<ServiceName, ServiceConfiguration>();
        state.outdated().forEach((unit, version) -> history.stream()
                .filter(old -> old.version() == version && old.has(unit)).forEach(old -> byUnit.put(unit, old)));
        return new OldDefinitions(byUnit);
    }

    /** The configuration by which a unit runs. */
    ServiceConfiguration of(ServiceName unit, ServiceConfiguration inUse) {
        return byUnit.getOrDefault(unit, inUse);
    }

    /** The parts that a running unit holds. It still waits for those that an older definition gives to another. */
    Stream<Part> heldBy(ServiceName unit, ServiceConfiguration inUse) {
        var own = of(unit, inUse);
        return own.parts(unit).stream().filter(part -> own.isShared(part) || byUnit.entrySet().stream().noneMatch(
                old -> old.getValue().version() < own.version() && old.getValue().parts(old.getKey()).contains(part)));
    }

    /** Copies for the core that runs these units. */
    Map<ServiceName, ServiceConfiguration> copiesFor(List<ServiceName> units) {
        var copies = new TreeMap<Integer, ServiceConfiguration>();
        return units.stream().filter(byUnit::containsKey).collect(Collectors.toMap(unit -> unit,
                unit -> copies.computeIfAbsent(byUnit.get(unit).version(), _ -> byUnit.get(unit).again())));
    }
}
