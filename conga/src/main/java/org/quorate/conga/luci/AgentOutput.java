package org.quorate.conga.luci;

import java.io.IOException;
import java.util.stream.Stream;
import org.quorate.conga.access.Guard;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.Permission;
import org.quorate.protocol.rgmanager.Decision;
import org.quorate.protocol.rgmanager.Explanation;

/**
 * Keeps the output of agents from those who only view or plan. It may quote a secret that cluster.conf does not have.
 * Whoever may operate services or apply a configuration gets it as the result of a command anyway.
 */
record AgentOutput(Guard guard) {
    boolean isShown(Exchange call, Cluster cluster) {
        return Stream.of(Permission.LOGS, Permission.SERVICE, Permission.APPLY)
                .anyMatch(permission -> guard.may(call, permission, cluster.name()));
    }

    ClusterState stateOf(Exchange call, Cluster cluster) {
        return isShown(call, cluster) ? cluster.state() : cluster.state().withoutOutput();
    }

    Task taskOf(Exchange call, Cluster cluster, String id) throws IOException {
        var task = cluster.task(id);
        return isShown(call, cluster) ? task : task.withoutOutput();
    }

    Explanation explanationOf(Exchange call, Cluster cluster, String service) throws IOException {
        var all = cluster.ownerOf(service).get("explain?service=" + RicciClient.encode(service), Explanation.class);
        return isShown(call, cluster) ? all : new Explanation(all.record(), all.ready(), all.locked(), all.policy(),
                all.nodes().stream().map(one -> new Explanation.Node(one.id(), one.name(), one.online(), one.score(),
                        one.room(), one.reason())).toList(),
                all.decisions().stream().map(one -> new Decision(one.number(), one.when(), one.node(), one.what(), "",
                        one.restarts())).toList(), "",
                all.resources().stream().map(one -> new Explanation.Resource(one.path(), one.state(), one.health(), ""))
                        .toList());
    }
}
