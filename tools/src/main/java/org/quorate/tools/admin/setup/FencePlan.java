package org.quorate.tools.admin.setup;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The fence device of a new cluster.
 *
 * @param shared  the agent's parameters for all nodes
 * @param perNode the parameters that select one node, such as its plug or its board's address
 */
record FencePlan(String agent, Map<String, String> shared, Map<String, Map<String, String>> perNode) {
    static final FencePlan NONE = new FencePlan("none", Map.of(), Map.of());

    private static final Pattern OPTION = Pattern.compile("(?:([^=]+):)?([A-Za-z_][\\w-]*)=(\\P{Cntrl}*)");

    /** Reads options of the form {@code [NODE:]KEY=VALUE}. Messages never quote a value, which may be a password. */
    static FencePlan parse(String agent, List<String> options, List<String> nodes) {
        if (agent.equals(NONE.agent)) {
            require(options.isEmpty(), "the fence agent none takes no options");
            return NONE;
        }
        var shared = new TreeMap<String, String>();
        var perNode = new TreeMap<String, Map<String, String>>();
        nodes.forEach(node -> perNode.put(node, new TreeMap<>()));
        for (String option : options) {
            var parts = OPTION.matcher(option);
            require(parts.matches(), "fence option " + (options.indexOf(option) + 1) + " is not [NODE:]KEY=VALUE");
            String node = parts.group(1);
            String key = parts.group(2);
            require(node == null || nodes.contains(node), "fence option " + key + ": " + node + " is not a node");
            require(!List.of("name", "agent").contains(key), key + " is not a parameter of a fence agent");
            require((node == null ? shared : perNode.get(node)).put(key, parts.group(3)) == null,
                    "fence option " + key + " is given twice");
        }
        for (String node : nodes) {
            require(Collections.frequency(perNode.values(), perNode.get(node)) == 1, "the fence device cannot tell "
                    + node + " from another node; give each its own option, such as " + node + ":plug=1");
        }
        return new FencePlan(agent, shared, perNode);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
