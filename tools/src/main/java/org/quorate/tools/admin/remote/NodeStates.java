package org.quorate.tools.admin.remote;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.health.ClusterStatus;

/**
 * The daemons of some nodes, as a shell finds them.
 *
 * @param members   those of the reached nodes on which cmand runs
 * @param managing  those on which rgmanager runs
 * @param unreached the others, each with the reason
 */
public record NodeStates(List<String> reached, List<String> members, List<String> managing,
        SortedMap<String, String> unreached) {
    private static final String PROBE = """
            ! cman_tool status >/dev/null 2>&1 || echo member
            ! [ -S /run/cluster/rgmanager.sock ] || echo managing
            """;

    /** These nodes as the cluster sees them. */
    public static NodeStates of(List<String> nodes, ClusterStatus status) {
        return new NodeStates(nodes, nodes.stream().filter(status::has).toList(), status.nodes().stream()
                .filter(ClusterStatus.Node::rgmanager).map(ClusterStatus.Node::name).filter(nodes::contains).toList(),
                new TreeMap<>());
    }

    /** Looks at these nodes. */
    public static NodeStates of(List<String> nodes, NodeSteps steps) {
        var results = steps.runOn(nodes, PROBE, "");
        var unreached = new TreeMap<String, String>();
        results.forEach(result -> NodeSteps.failures(List.of(result), NodeSteps::needsSsh)
                .forEach(failure -> unreached.put(result.getKey(), failure)));
        Function<String, List<String>> saying = word -> results.stream()
                .filter(result -> result.getValue().out().lines().anyMatch(word::equals))
                .map(Map.Entry::getKey).toList();
        return new NodeStates(nodes.stream().filter(node -> !unreached.containsKey(node)).toList(),
                saying.apply("member"), saying.apply("managing"), unreached);
    }
}
