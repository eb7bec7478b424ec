package org.quorate.conga.luci;

import java.io.IOException;
import java.util.TreeSet;
import org.quorate.conga.access.Guard;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.Permission;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.Explanation;
import tools.jackson.databind.JsonNode;

/** The routes that show and operate a cluster. */
final class ClusterApi {
    private static final String CLUSTER = DraftApi.CLUSTER;

    private final Clusters clusters;

    ClusterApi(Router<Permission> router, Clusters clusters, Guard guard) {
        this.clusters = clusters;
        new QuorumApi(router, clusters);
        var drafts = new DraftApi(router, call -> clusters.of(call).target());
        new ClusterPredictions(router, clusters);
        new CommandApi(router, clusters, drafts);
        new HistoryApi(router, clusters, drafts);
        new ActivityApi(clusters, guard).addTo(router);
        new WalkApi(clusters, guard).addTo(router);
        var output = new AgentOutput(guard);
        var streams = new StateStreams(clusters, guard);
        router.action("GET", "/api/v1/stream", Permission.SELF, streams::all)
                .summary("All clusters as events: snapshot, patch, gone and alive").returnsText("text/event-stream");
        router.add("GET", "/api/v1/clusters", Permission.SELF,
                call -> streams.visible(call).stream().map(one -> output.stateOf(call, one)).toList())
                .summary("The clusters that you may view").returns(ClusterState[].class);
        router.add("GET", CLUSTER + "/state", Permission.VIEW, call -> output.stateOf(call, clusters.of(call)))
                .summary("The verdict, problems, nodes, services and recent tasks").returns(ClusterState.class);
        router.action("GET", CLUSTER + "/stream", Permission.VIEW, streams::one)
                .summary("The state as events: snapshot, patch and alive").returnsText("text/event-stream");
        router.add("GET", CLUSTER + "/tasks/{id}", Permission.VIEW,
                call -> output.taskOf(call, clusters.of(call), Task.requireId(call.parameter("id"))))
                .summary("One task; if it runs, the answer waits up to a second for its end").returns(Task.class);
        router.add("GET", CLUSTER + "/explain", Permission.VIEW,
                call -> output.explanationOf(call, clusters.of(call), call.parameter("service")))
                .summary("Why a service is where it is").query("service").returns(Explanation.class);
        router.add("GET", CLUSTER + "/nodes/{node}/log", Permission.LOGS,
                call -> clusters.of(call).on(clusters.nodeOf(call)).get("log", String[].class))
                .summary("The latest log lines of a node").returns(String[].class);
        router.add("GET", CLUSTER + "/fence-proofs", Permission.VIEW,
                call -> clusters.of(call).proofs().validFor(drafts.shown(call)))
                .summary("The latest tests of the fence settings in your draft").returns(FenceProofs.Proof[].class);
        router.add("POST", CLUSTER + "/service-actions", Permission.SERVICE, call -> start(call,
                String.join("|", new TreeSet<>(Operation.SERVICE_ACTIONS.keySet()))))
                .summary("enable, disable, stop, restart, relocate, migrate, freeze, unfreeze or convalesce")
                .takes(Operation.class).returns(Task.class);
        router.add("POST", CLUSTER + "/node-actions", Permission.NODE, this::operateNode)
                .summary("join, leave, reboot, reboot-and-wait, boot-on or boot-off").takes(Operation.class)
                .returns(Task.class);
        router.add("POST", CLUSTER + "/cluster-actions", Permission.NODE,
                call -> start(call, "lock|unlock|maintenance-on|maintenance-off"))
                .summary("lock, unlock, maintenance-on or maintenance-off").takes(Operation.class).returns(Task.class);
        router.add("POST", CLUSTER + "/fence-actions", Permission.FENCE, this::fence)
                .summary("fence, confirm-stopped, or confirm-off, which returns an empty object").takes(Operation.class)
                .returns(Task.class);
        router.action("POST", CLUSTER + "/stop", Permission.NODE, this::stop)
                .summary("Stop all services, then all members");
    }

    private Task operateNode(Exchange call) throws IOException {
        var operation = operation(call, "join|leave|reboot|reboot-and-wait|boot-on|boot-off");
        new KnownNames(clusters.of(call)).require(operation);
        return start(call, operation, clusters.of(call).on(operation.subject()));
    }

    private Object fence(Exchange call) throws IOException {
        var operation = operation(call, "fence|confirm-off|" + Operation.CONFIRM_STOPPED);
        new KnownNames(clusters.of(call)).require(operation);
        if (operation.action().equals(Operation.CONFIRM_STOPPED)) {
            operation.requireFailedOnTarget(clusters.of(call).state().status());
            return start(call, operation, clusters.of(call).ownerOf(operation.subject()));
        }
        var agent = clusters.of(call).otherThan(operation.subject());
        return operation.action().equals("fence") ? start(call, operation, agent) : agent.send("POST", "confirm-off",
                new ManagedNode.Confirmation(operation.subject(), call.user()), JsonNode.class);
    }

    private void stop(Exchange call) throws IOException {
        var cluster = clusters.of(call);
        var members = cluster.state().status().nodes().stream().filter(ClusterStatus.Node::member)
                .map(ClusterStatus.Node::name).toList();
        // Nothing stops unless every member is connected.
        members.forEach(cluster::on);
        new JointCommand(cluster, "stop", members, call.user()).run();
    }

    private Task start(Exchange call, String actions) throws IOException {
        var operation = operation(call, actions);
        new KnownNames(clusters.of(call)).require(operation);
        return start(call, operation, clusters.of(call).any());
    }

    static Operation operation(Exchange call, String actions) throws IOException {
        var operation = call.body(Operation.class);
        call.describe(operation.line());
        ApiException.require(operation.action(), actions, "the action must be one of " + actions);
        return operation;
    }

    static Task start(Exchange call, Operation operation, RicciClient agent) throws IOException {
        var task = agent.start(operation, call.user());
        call.describe(operation.line() + ", task " + task.id());
        return task;
    }
}
