package org.quorate.conga.luci;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.quorate.api.ccs.Change;
import org.quorate.conga.access.Guard;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.Permission;

/** The routes that show and operate a cluster. */
final class ClusterApi {
    private static final String CLUSTER = DraftApi.CLUSTER;

    private final Clusters clusters;
    private final SecretMask mask = new SecretMask();

    ClusterApi(Router<Permission> router, Clusters clusters, Guard guard) {
        this.clusters = clusters;
        var drafts = new DraftApi(router, mask, call -> clusters.of(call).target());
        router.add("GET", "/api/v1/clusters", Permission.SELF, call -> clusters.all().stream()
                .filter(one -> guard.mayView(call, one.name())).map(Cluster::state).toList());
        router.add("GET", CLUSTER + "/state", Permission.VIEW, call -> clusters.of(call).state());
        router.action("GET", CLUSTER + "/stream", Permission.VIEW, new StateStreams(clusters, guard));
        router.add("GET", CLUSTER + "/events", Permission.VIEW, call -> clusters.of(call).timeline().events());
        router.add("GET", CLUSTER + "/explain", Permission.VIEW, call -> clusters.of(call).any()
                .get("explain?service=" + RicciClient.encode(call.parameter("service")), JsonNode.class));
        router.add("GET", CLUSTER + "/nodes/{node}/log", Permission.LOGS,
                call -> clusters.of(call).on(call.parameter("node")).get("log", String[].class));
        router.add("GET", CLUSTER + "/versions", Permission.VIEW, this::versions);
        router.add("GET", CLUSTER + "/versions/{version}", Permission.VIEW, call -> Map.of("difference",
                mask.hide(version(call, "version")).differenceFrom(
                        call.parameter("from").isEmpty() ? new ConfigText("") : mask.hide(version(call, "from")))));
        router.add("POST", CLUSTER + "/versions/{version}/rollback", Permission.APPLY,
                call -> drafts.restore(call, version(call, "version")));
        router.add("POST", CLUSTER + "/service-actions", Permission.SERVICE, call -> start(call,
                String.join("|", new TreeSet<>(Operation.SERVICE_ACTIONS.keySet())), (cluster, _) -> cluster.any()));
        router.add("POST", CLUSTER + "/node-actions", Permission.NODE,
                call -> start(call, "join|leave|reboot|boot-on|boot-off", Cluster::on));
        router.add("POST", CLUSTER + "/cluster-actions", Permission.NODE,
                call -> start(call, "lock|unlock|maintenance-on|maintenance-off", (cluster, _) -> cluster.any()));
        router.add("POST", CLUSTER + "/fence-actions", Permission.FENCE, this::fence);
        router.action("POST", CLUSTER + "/stop", Permission.NODE, this::stop);
    }

    private Object fence(Exchange call) throws IOException {
        var operation = call.body(Operation.class);
        call.describe(operation.line());
        var agent = clusters.of(call).otherThan(operation.subject());
        return switch (operation.action()) {
            case "fence" -> agent.start(operation, call.user());
            case "confirm-off" -> agent.send("POST", "confirm-off",
                    new ManagedNode.Confirmation(operation.subject(), call.user()), JsonNode.class);
            default -> throw ApiException.invalid("the action must be fence or confirm-off");
        };
    }

    private void stop(Exchange call) throws IOException {
        var cluster = clusters.of(call);
        var members = cluster.state().status().nodes().stream().filter(node -> node.state().equals("member"))
                .map(NodeStatus.Node::name).toList();
        RicciClient.stopServices(members.stream().map(cluster::on).toList(), call.user());
        for (String node : members) {
            cluster.on(node).start(new Operation("leave", node, ""), call.user());
        }
    }

    /** Without the digests, against which a viewer could try passwords. */
    private Object versions(Exchange call) throws IOException {
        return Stream.of(clusters.of(call).any().get("history", Change[].class)).map(one ->
                Map.of("version", one.version(), "atMs", one.atMillis(), "by", one.by(), "how", one.how()))
                .toList().reversed();
    }

    private ConfigText version(Exchange call, String parameter) throws IOException {
        return clusters.of(call).any()
                .config(ApiException.require(call.parameter(parameter), "\\d{1,10}", "a version is a number"));
    }

    private Task start(Exchange call, String actions, BiFunction<Cluster, String, RicciClient> where)
            throws IOException {
        var operation = call.body(Operation.class);
        call.describe(operation.line());
        ApiException.require(operation.action(), actions, "the action must be one of " + actions);
        var task = where.apply(clusters.of(call), operation.subject()).start(operation, call.user());
        call.describe(operation.line() + ", task " + task.id());
        return task;
    }
}
