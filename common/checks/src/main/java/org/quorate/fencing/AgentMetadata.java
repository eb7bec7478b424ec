package org.quorate.fencing;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.xml.ClusterFile;
import org.quorate.metadata.AgentDescription;

/**
 * A fence agent's metadata.
 *
 * @param defaults the arguments that it understands, in its order, each with its default; empty where it has none
 * @param required the arguments that it cannot do without, each with all the names that it accepts, the newest first
 * @param actions  what it can do
 * @param document all of it, with the descriptions that a form shows
 */
public record AgentMetadata(Map<String, String> defaults, List<List<String>> required, Set<String> actions,
        Optional<AgentDescription> document) {
    /** Of an agent that says nothing of itself: it is told everything as it stands in cluster.conf. */
    public static final AgentMetadata NONE = new AgentMetadata(Map.of(), List.of(), Set.of(), Optional.empty());

    /** Reads what came on the agent's standard output; nothing if that is no meta-data. */
    static Optional<AgentMetadata> parse(byte[] xml) {
        // The parser of cluster.conf is loaded already. XML binding would delay fencing and enlarge fenced.
        return ClusterFile.parse(xml).root().flatMap(AgentDescription::of).map(AgentMetadata::of);
    }

    private static AgentMetadata of(AgentDescription agent) {
        var defaults = new LinkedHashMap<String, String>();
        agent.parameters().forEach(parameter -> defaults.put(parameter.name(), parameter.preset().orElse("")));
        var replaced = agent.parameters().stream().flatMap(parameter -> parameter.obsoletes().stream()).toList();
        var required = agent.parameters().stream()
                .filter(parameter -> parameter.mustBeGiven() && !replaced.contains(parameter.name()))
                .map(parameter -> Stream.concat(Stream.of(parameter.name()), parameter.obsoletes().stream()).toList())
                .toList();
        return new AgentMetadata(defaults, required, new LinkedHashSet<>(agent.actions()), Optional.of(agent));
    }

    /** Whether anything is known. */
    public boolean isKnown() {
        return !defaults.isEmpty();
    }

    /** The arguments that it understands. */
    public Set<String> arguments() {
        return defaults.keySet();
    }

    /** What it does when no action is given. */
    String defaultAction() {
        var action = defaults.getOrDefault("action", defaults.getOrDefault("option", ""));
        return action.isEmpty() ? "reboot" : action;
    }

    /** Whether it can be asked for a node's state without doing anything to it. */
    boolean knowsStatus() {
        return actions.contains("status") && (defaults.containsKey("action") || defaults.containsKey("option"));
    }

    /** Whether it describes itself as agents for storage and networks do: with no reboot, and off by default. */
    public boolean onlyCutsAccess() {
        return canSwitch() && !actions.contains("reboot") && defaultAction().equals("off");
    }

    /** Whether a reboot can be taken apart into off and on. */
    public boolean canSwitch() {
        return actions.contains("off") && actions.contains("on");
    }
}
