package org.quorate.rgmanager.rgtest;

import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.tree.ResourceConfiguration;
import org.quorate.rgmanager.core.tree.ResourceConfiguration.Defaults;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The missing agents of a service that is to be started.
 *
 * @param name    of the service, as asked for
 * @param lacking its resources without an agent
 */
record AbsentAgents(String name, List<TreeNode> lacking) {
    /**
     * Looks at what a start is about; anything else lacks nothing.
     *
     * @param words the configuration's file, the operation, type and name
     */
    static AbsentAgents of(Element cluster, ResourceRules rules, List<String> words) {
        if (words.size() != 4 || !words.get(1).equals("start")) {
            return new AbsentAgents("", List.of());
        }
        var tree = ResourceConfiguration.read(cluster, rules, Defaults.FOR_INLINE).tree();
        return new AbsentAgents(words.get(3), tree.root(words.get(2), words.get(3)).stream()
                .flatMap(AbsentAgents::below).toList());
    }

    private static Stream<TreeNode> below(TreeNode node) {
        return node.resource().rule().api() == AgentApi.ABSENT ? Stream.of(node)
                : node.children().stream().flatMap(AbsentAgents::below);
    }

    /**
     * Says what is lacking, and refuses the start as rgmanager does. An element that is no resource of cluster.conf(5)
     * is only told of: the original leaves those out, and expectations of its output hold here.
     */
    boolean refuses(PrintStream out, PrintStream err) {
        lacking.forEach(node -> err.println(node.lacking().orElseThrow() + "; rgmanager does not start " + name));
        boolean refused = lacking.stream().anyMatch(node -> Schema.type(node.resource().type()).isPresent());
        if (refused) {
            out.println("Starting " + name + "...");
            out.println("Failed to start " + name);
        }
        return refused;
    }
}
