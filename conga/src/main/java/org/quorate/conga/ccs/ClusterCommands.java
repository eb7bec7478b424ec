package org.quorate.conga.ccs;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.conga.client.JointPhases;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;

/** The options that work on several nodes. Those that return a boolean say whether all went well. */
record ClusterCommands(Hosts hosts, PrintStream out) {
    private static final String USER = System.getProperty("user.name");

    static void activate(RicciClient member, ConfigText config) throws IOException {
        Stream.of(member.send("PUT", "config/active", new NodeConfiguration.Update(config.text(), USER, "ccs", false),
                String[].class)).forEach(System.err::println);
    }

    /** Sends the file and the cluster key to all nodes. Nothing is written unless all of them answer. */
    void sync(ConfigText config, boolean activate) throws IOException {
        var members = new ArrayList<RicciClient>();
        var others = new ArrayList<RicciClient>();
        for (var node : connect(config.nodeNames())) {
            (node.status().member() ? members : others).add(node);
        }
        var all = Stream.concat(members.stream(), others.stream()).toList();
        var key = firstKey(all);
        if (activate && !members.isEmpty()) {
            activate(members.getFirst(), config);
        }
        for (var node : activate ? others : all) {
            node.install(key, config);
        }
    }

    private static NodeConfiguration.Key firstKey(List<RicciClient> nodes) throws IOException {
        for (var node : nodes) {
            var key = node.key();
            if (!key.base64().isEmpty()) {
                return key;
            }
        }
        return NodeConfiguration.newKey();
    }

    boolean check(ConfigText config) throws IOException {
        boolean same = true;
        for (String name : config.nodeNames()) {
            var node = hosts.connect(name);
            if (node.hello().cluster().isEmpty() || !node.config("disk").equals(config)) {
                out.println("Node: " + name + " does not match");
                same = false;
            }
        }
        if (same) {
            out.println("All nodes in sync.");
        }
        return same;
    }

    /** Starts or stops nodes together, because a node's start waits for quorum. Unreachable ones are skipped. */
    boolean run(List<String> names, boolean start, boolean atBoot, boolean report) throws IOException {
        var nodes = new LinkedHashMap<String, RicciClient>();
        for (String name : names) {
            try {
                nodes.put(name, hosts.connect(name));
            } catch (ApiException | IOException failed) {
                out.println(failed.getMessage());
            }
        }
        if (!start && nodes.size() > 1) {
            // The services stop everywhere first. Otherwise a node with a slow one would lose quorum, and reboot.
            new JointPhases(nodes, "stop", USER).take(1);
        }
        var tasks = new LinkedHashMap<String, Task>();
        for (String name : nodes.keySet()) {
            tasks.put(name, nodes.get(name).start(new Operation(start ? "join" : "leave", name, ""), USER));
        }
        boolean well = tasks.size() == names.size();
        for (String name : tasks.keySet()) {
            try {
                var node = hosts.connect(name);
                node.finish(tasks.get(name)).requireSuccess();
                if (atBoot) {
                    node.finish(node.start(Operation.of(start ? "boot-on" : "boot-off"), USER)).requireSuccess();
                }
                if (report) {
                    out.println((start ? "Started " : "Stopped ") + name);
                }
            } catch (ApiException failed) {
                out.printf(start ? "Unable to start %s, possibly due to lack of quorum, try --startall%nError: %s%n"
                        : "Unable to stop %s.%nError: %s%n", name, failed.getMessage());
                well = false;
            }
        }
        return well;
    }

    private List<RicciClient> connect(List<String> names) throws IOException {
        var nodes = new ArrayList<RicciClient>();
        for (String name : names) {
            nodes.add(hosts.connect(name));
        }
        return nodes;
    }
}
