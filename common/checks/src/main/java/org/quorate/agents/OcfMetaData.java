package org.quorate.agents;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.config.xml.Element;
import org.quorate.metadata.AgentDescription;

/**
 * The parts of an OCF agent's metadata that are needed to check its resources.
 *
 * @param parameters all that it knows
 * @param required   those of them that it cannot do without and has no default for
 * @param unique     those of them that tell its resources from one another, in whatever way it says so
 * @param groups     of which no two of its resources may have the same values together
 * @param hint       of which they had better not: agents often mark more than they mean by the old {@code unique}
 * @param roles      whether it works without being promoted
 */
public record OcfMetaData(SortedSet<String> parameters, SortedSet<String> required, SortedSet<String> unique,
        List<UniqueGroup> groups, UniqueGroup hint, OcfRoles roles) {
    /** Two nodes with one address harm both, and what else these agents mark plays no part in it. */
    private static final Map<String, String> ADDRESSES = Map.of("IPaddr2", "ip", "IPaddr", "ip");

    /** Reads it from the root element of what the agent prints; empty if that is of another kind. */
    public static Optional<OcfMetaData> of(Element root) {
        return AgentDescription.of(root).map(OcfMetaData::of);
    }

    private static OcfMetaData of(AgentDescription agent) {
        SortedSet<String> parameters = new TreeSet<>();
        SortedSet<String> required = new TreeSet<>();
        SortedSet<String> hint = new TreeSet<>();
        SortedMap<String, SortedSet<String>> groups = new TreeMap<>();
        String address = ADDRESSES.getOrDefault(agent.name(), "");
        for (var parameter : agent.parameters()) {
            String name = parameter.name();
            parameters.add(name);
            if (parameter.mustBeGiven()) {
                required.add(name);
            }
            boolean marked = parameter.flags().contains("unique");
            String group = parameter.uniqueGroup().orElse(marked && name.equals(address) ? name : "");
            if (!group.isEmpty()) {
                groups.computeIfAbsent(group, _ -> new TreeSet<>()).add(name);
            } else if (marked) {
                hint.add(name);
            }
        }
        SortedSet<String> unique = new TreeSet<>(hint);
        groups.values().forEach(unique::addAll);
        return new OcfMetaData(parameters, required, unique, groups.values().stream().map(UniqueGroup::new).toList(),
                new UniqueGroup(hint), OcfRoles.of(agent.name(), agent.actions().contains("promote")));
    }
}
