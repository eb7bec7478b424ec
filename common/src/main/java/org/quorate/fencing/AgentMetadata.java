package org.quorate.fencing;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;

/**
 * A fence agent's metadata.
 *
 * @param defaults the arguments that it understands, in its order, each with its default; empty where it has none
 * @param required the arguments that it cannot do without, each with all the names that it accepts, the newest first
 * @param actions  what it can do
 * @param document the whole XML, with the descriptions that a form shows
 */
public record AgentMetadata(Map<String, String> defaults, List<List<String>> required, Set<String> actions,
        Optional<String> document) {
    /** Of an agent that says nothing of itself: it is told everything as it stands in cluster.conf. */
    public static final AgentMetadata NONE = new AgentMetadata(Map.of(), List.of(), Set.of(), Optional.empty());

    /** Reads what came on the agent's standard output; nothing if that is no meta-data. */
    static Optional<AgentMetadata> parse(byte[] xml) {
        // The parser of cluster.conf is loaded already. XML binding would delay fencing and enlarge fenced.
        return ClusterFile.parse(xml).root().filter(root -> root.name().equals("resource-agent"))
                .map(root -> of(root, new String(xml, StandardCharsets.UTF_8)));
    }

    private static AgentMetadata of(Element root, String xml) {
        var defaults = new LinkedHashMap<String, String>();
        root.children("parameters").flatMap(all -> all.children("parameter")).forEach(parameter ->
                parameter.attribute("name").ifPresent(name -> defaults.put(name,
                        parameter.child("content").flatMap(c -> c.attribute("default")).orElse(""))));
        var actions = new LinkedHashSet<String>();
        root.children("actions").flatMap(all -> all.children("action"))
                .forEach(action -> action.attribute("name").ifPresent(actions::add));
        return new AgentMetadata(defaults, required(root, defaults), actions, Optional.of(xml));
    }

    private static List<List<String>> required(Element root, Map<String, String> defaults) {
        var parameters = root.children("parameters").flatMap(all -> all.children("parameter")).toList();
        var replaced = parameters.stream().flatMap(parameter -> parameter.attribute("obsoletes").stream()).toList();
        return parameters.stream().filter(parameter -> parameter.attribute("required", "").equals("1"))
                .filter(parameter -> parameter.attribute("name")
                        .filter(name -> defaults.get(name).isEmpty() && !replaced.contains(name)).isPresent())
                .map(parameter -> Stream.of("name", "obsoletes").flatMap(key -> parameter.attribute(key).stream())
                        .toList()).toList();
    }

    /** Whether anything is known. */
    boolean isKnown() {
        return !defaults.isEmpty();
    }

    /** The arguments that it understands. */
    Set<String> arguments() {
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

    /** Whether a reboot can be taken apart into off and on. */
    boolean canSwitch() {
        return actions.contains("off") && actions.contains("on");
    }
}
