package org.quorate.conga.luci;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.node.QuorumOverride;
import org.quorate.conga.security.Permission;
import org.quorate.health.ProblemKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes that let the members go on without quorum. */
final class QuorumApi {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumApi.class);
    private static final String OVERRIDE = "quorum-override";

    private final Clusters clusters;

    QuorumApi(Router<Permission> router, Clusters clusters) {
        this.clusters = clusters;
        String path = DraftApi.CLUSTER + "/" + OVERRIDE;
        router.add("GET", path, Permission.FENCE, call -> plan(clusters.of(call)))
                .summary("The nodes that an override of lost quorum would switch off, and whether they have power")
                .returns(OverridePlan.class);
        router.action("POST", path, Permission.FENCE, this::override)
                .summary("Switch off the absent nodes and go on without them, as cman_tool expected does")
                .takes(OverridePlan.Confirmation.class);
    }

    private void override(Exchange call) throws IOException {
        var confirmation = call.body(OverridePlan.Confirmation.class);
        var cluster = clusters.of(call);
        var plan = plan(cluster);
        call.describe("expected votes " + plan.votes() + " on " + plan.node() + ", switching off " + plan.switchedOff()
                .stream().map(one -> one.node() + " (" + one.state() + ")").collect(Collectors.joining(", ")));
        plan.require(confirmation);
        cluster.on(plan.node()).send("POST", OVERRIDE, new QuorumOverride.Order(plan.epoch(), call.user()));
    }

    private static OverridePlan plan(Cluster cluster) throws IOException {
        String node = survivor(cluster);
        var effect = effectOn(cluster, node);
        var unreached = effect.switchedOff().stream().filter(one -> !cluster.reachable().contains(one)).toList();
        var power = powerOf(unreached, cluster.on(node));
        // The devices can take long, and the console may have reached a quorate partition meanwhile.
        if (!survivor(cluster).equals(node)) {
            throw QuorumOverride.outdated();
        }
        var absent = effect.switchedOff().stream().map(one -> cluster.reachable().contains(one)
                ? new OverridePlan.Absent(one, "reached") : OverridePlan.Absent.of(one, power)).toList();
        return OverridePlan.of(node, effect, absent,
                cluster.state().problems().stream().anyMatch(one -> one.kind().equals(ProblemKind.MINORITY.text())));
    }

    /** A member of the partition with the most votes. */
    private static String survivor(Cluster cluster) {
        if (cluster.state().status().quorum().quorate()) {
            throw ApiException.conflict("the cluster has quorum; there is nothing to override");
        }
        return cluster.reports().entrySet().stream().filter(one -> one.getValue().status().member())
                .max(Comparator.comparingInt(one -> one.getValue().status().quorum().votes())).map(Map.Entry::getKey)
                .orElseThrow(() -> ApiException.conflict("no member answers; start a node first"));
    }

    private static QuorumOverride effectOn(Cluster cluster, String node) throws IOException {
        return cluster.on(node).get(OVERRIDE, QuorumOverride.class);
    }

    /** Asks the devices of these nodes all at once, because each that is dead takes until its timeout. */
    private static List<NodeAgents.Power> powerOf(List<String> nodes, RicciClient agent) throws IOException {
        var config = agent.config("active");
        var users = new TreeMap<String, List<String>>();
        ClusterConfig.despiteErrors(config.root()).nodes().stream().filter(node -> nodes.contains(node.name()))
                .forEach(node -> node.methods().stream().flatMap(method -> method.devices().stream()).forEach(
                        device -> users.computeIfAbsent(device.name(), _ -> new ArrayList<>()).add(node.name())));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var asked = users.entrySet().stream().map(device -> CompletableFuture.supplyAsync(
                    () -> ask(agent, new NodeAgents.FenceTest(config.text(), device.getKey()), device.getValue()),
                    threads)).toList();
            return asked.stream().flatMap(answers -> answers.join().stream()).toList();
        }
    }

    private static List<NodeAgents.Power> ask(RicciClient agent, NodeAgents.FenceTest test, List<String> users) {
        try {
            return List.of(agent.send("POST", "fence-test", test, NodeAgents.Power[].class));
        } catch (IOException | ApiException failed) {
            LOG.warn("cannot query fence device {}: {}", test.device(), failed.getMessage());
            return users.stream().map(node -> new NodeAgents.Power(node, "unknown", "")).toList();
        }
    }
}
