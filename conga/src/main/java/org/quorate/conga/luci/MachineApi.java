package org.quorate.conga.luci;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.Inventory;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.Permission;

/** The routes that inspect and maintain the machines of a cluster, and that return them to their bare state. */
final class MachineApi {
    private static final String NODE = DraftApi.CLUSTER + "/nodes/{node}";

    private final Clusters clusters;

    /** A node's cluster.conf, and whether it has the text of the active configuration. */
    private record FileState(int version, boolean active) {}

    MachineApi(Router<Permission> router, Clusters clusters) {
        this.clusters = clusters;
        router.add("GET", NODE + "/inventory", Permission.VIEW, call -> agent(call).get("inventory", Inventory.class))
                .summary("The daemons, addresses, disks and virtual machines of a node").returns(Inventory.class);
        router.add("GET", NODE + "/file", Permission.VIEW, call -> {
            var file = agent(call).config("disk");
            return new FileState(file.version(), file.equals(clusters.of(call).target().current()));
        }).summary("Whether a node's cluster.conf is the active one").returns(FileState.class);
        router.add("POST", NODE + "/daemon-actions", Permission.NODE, this::operateDaemon)
                .summary("daemon-start or daemon-stop").takes(Operation.class).returns(Task.class);
        router.add("POST", NODE + "/package-actions", Permission.MEMBERSHIP,
                call -> ClusterApi.start(call, ClusterApi.operation(call, "install"), agent(call)))
                .summary("install a set of packages, if ricci runs with -I").takes(Operation.class).returns(Task.class);
        router.action("POST", NODE + "/purge", Permission.PURGE, this::purgeNode)
                .summary("Delete cluster.conf and the key from the machine of a removed node");
        router.action("POST", DraftApi.CLUSTER + "/purge", Permission.PURGE, this::purgeCluster)
                .summary("Delete a stopped cluster from its connected machines, and forget it");
    }

    private RicciClient agent(Exchange call) throws IOException {
        return clusters.of(call).on(clusters.nodeOf(call));
    }

    /** Each daemon needs those before it. Not every init script checks that, and systemd would stop them all. */
    private Task operateDaemon(Exchange call) throws IOException {
        var operation = ClusterApi.operation(call, "daemon-start|daemon-stop");
        int index = Operation.SCRIPTS.indexOf(operation.script());
        boolean stops = operation.action().equals("daemon-stop");
        var daemons = agent(call).get("inventory", Inventory.class).daemons();
        for (var other : stops ? daemons.subList(index + 1, daemons.size()).reversed() : daemons.subList(0, index)) {
            if (other.running() == stops) {
                throw ApiException.conflict((stops ? "stop " : "start ") + other.name() + " first");
            }
        }
        return ClusterApi.start(call, operation, agent(call));
    }

    private void purgeNode(Exchange call) throws IOException {
        var cluster = clusters.of(call);
        String node = call.parameter("node");
        if (cluster.otherThan(node).config("active").nodeNames().contains(node)) {
            throw ApiException.conflict(node + " is still in cluster.conf; remove it and apply the draft first");
        }
        purge(cluster, Set.of(node), call.user());
    }

    private void purgeCluster(Exchange call) throws IOException {
        var cluster = clusters.of(call);
        purge(cluster, cluster.state().agents().keySet(), call.user());
        clusters.forget(cluster);
    }

    /** Checks all machines before it changes one. After a failure, a repetition continues with the rest. */
    private void purge(Cluster cluster, Set<String> nodes, String user) throws IOException {
        for (String node : nodes) {
            if (cluster.on(node).status().member()) {
                throw ApiException.conflict("the cluster runs on " + node + "; let it leave first");
            }
            if (!List.of("", cluster.name()).contains(cluster.on(node).hello().cluster())) {
                throw ApiException.conflict(node + " has the cluster.conf of another cluster; forget it instead");
            }
        }
        for (String node : nodes) {
            var agent = cluster.on(node);
            for (String action : List.of("leave", "boot-off")) {
                agent.finish(agent.start(new Operation(action, node, ""), user)).requireSuccess();
            }
            agent.send("DELETE", "config/disk", Map.of());
            agent.send("DELETE", "enrolment", Map.of());
            clusters.connect(cluster, node, Optional.empty());
        }
    }
}
