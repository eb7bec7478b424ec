package org.quorate.conga.luci;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.http.HttpStatus;
import org.quorate.config.edit.ClusterDefaults;
import org.quorate.config.edit.NewElement;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Finding;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.Inventory;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.NameQuery;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Operation;
import org.quorate.conga.security.Identity;
import org.quorate.conga.security.Permission;
import org.quorate.setup.NameView;

/** The routes that enrol agents, create and import clusters, and add or replace their machines. */
final class MembershipApi {
    private final Clusters clusters;
    private final Identity identity;
    /** A node trusts the whole console. Each user must still show its code, or one could take over another's node. */
    private final Set<Proof> proofs = ConcurrentHashMap.newKeySet();

    private record Proof(String user, RicciClient.Address agent) {}

    private record Enrolment(String host, int port, String fingerprint, String secret) {}

    /** The agents are by node name, in the order of their node ids. */
    record NewCluster(String name, String transport, boolean atBoot, boolean startLater, boolean fenceAgents,
            Map<String, RicciClient.Address> agents) {}

    private record Import(Map<String, RicciClient.Address> agents) {}

    MembershipApi(Router<Permission> router, Clusters clusters, Identity identity) {
        this.clusters = clusters;
        this.identity = identity;
        Map.of("/api/v1", Permission.CREATE, DraftApi.CLUSTER, Permission.MEMBERSHIP).forEach((base, permission) -> {
            router.add("POST", base + "/agents/probe", permission,
                    call -> RicciClient.probe(identity, call.body(RicciClient.Address.class)))
                    .summary("Get the fingerprint of a ricci").takes(RicciClient.Address.class)
                    .returns(RicciClient.Address.class);
            router.add("POST", base + "/agents/enrol", permission, this::enrol)
                    .summary("Make a ricci trust this console").takes(Enrolment.class)
                    .returns(ManagedNode.Greeting.class);
        });
        router.add("POST", "/api/v1/clusters", Permission.CREATE, this::create)
                .summary("Create and start a cluster").takes(NewCluster.class).returns(ClusterState.class);
        router.add("POST", "/api/v1/import", Permission.CREATE, this::importCluster)
                .summary("Manage an existing cluster").takes(Import.class).returns(ClusterState.class);
        router.action("DELETE", DraftApi.CLUSTER, Permission.FORGET, call -> clusters.forget(clusters.of(call)))
                .summary("Forget a cluster; it keeps running");
        router.action("PUT", DraftApi.CLUSTER + "/nodes/{node}/agent", Permission.MEMBERSHIP, this::connect)
                .summary("Connect a node; a bare machine also joins").takes(RicciClient.Address.class).query("atBoot");
        router.action("DELETE", DraftApi.CLUSTER + "/nodes/{node}/agent", Permission.MEMBERSHIP,
                call -> clusters.connect(clusters.of(call), call.parameter("node"), Optional.empty()))
                .summary("Disconnect a node from the console");
    }

    private Object enrol(Exchange call) throws IOException {
        var request = call.body(Enrolment.class);
        var address = new RicciClient.Address(request.host(), request.port(), request.fingerprint());
        call.describe(address.host() + " " + address.fingerprint());
        try (var agent = new RicciClient(identity, address)) {
            agent.enrol("luci", request.secret());
            proofs.add(new Proof(call.user(), address));
            return agent.hello();
        }
    }

    private RicciClient proven(Exchange call, RicciClient.Address address) {
        if (!proofs.contains(new Proof(call.user(), address))) {
            throw ApiException.conflict("enrol " + address.host() + " with its code first");
        }
        return new RicciClient(identity, address);
    }

    private Object create(Exchange call) throws IOException {
        var wanted = call.body(NewCluster.class);
        call.describe(wanted.name() + " " + wanted.agents().keySet());
        var config = initial(wanted);
        requireDistinct(wanted.agents());
        for (var address : wanted.agents().values()) {
            try (var agent = proven(call, address)) {
                if (!isBare(agent)) {
                    throw ApiException.conflict(address.host() + " has a cluster.conf; import it, or remove the file");
                }
                if (wanted.fenceAgents() && agent.get("inventory", Inventory.class).packageSets().isEmpty()) {
                    throw ApiException.conflict(address.host() + " installs no packages; start its ricci with -I");
                }
            }
        }
        if (!wanted.startLater()) {
            requireNames(call, wanted.agents());
        }
        var cluster = clusters.add(new Registration(wanted.name(), wanted.agents()));
        var key = NodeConfiguration.newKey();
        for (String node : wanted.agents().keySet()) {
            cluster.on(node).install(key, config);
        }
        for (String node : wanted.agents().keySet()) {
            if (wanted.fenceAgents()) {
                cluster.on(node).start(new Operation("install", "fence-agents", ""), call.user());
            }
            if (wanted.atBoot()) {
                cluster.on(node).start(new Operation("boot-on", node, ""), call.user());
            }
        }
        if (!wanted.startLater()) {
            new JointCommand(cluster, "start", List.copyOf(wanted.agents().keySet()), call.user()).run();
        }
        return cluster.state();
    }

    /** The test of {@code quorate setup}. A ricci of release 0.6.0 does not take part in it. */
    private void requireNames(Exchange call, Map<String, RicciClient.Address> agents) throws IOException {
        var query = new NameQuery(List.copyOf(agents.keySet()));
        var views = new LinkedHashMap<String, NameView>();
        for (var node : agents.entrySet()) {
            try (var agent = proven(call, node.getValue())) {
                views.put(node.getKey(), agent.send("POST", "names", query, NameView.class));
            } catch (ApiException refused) {
                if (refused.status() != HttpStatus.NOT_FOUND_404) {
                    throw refused;
                }
            }
        }
        NameView.problems(views, List::of).stream().findFirst().ifPresent(problem -> {
            throw ApiException.conflict(problem);
        });
    }

    static ConfigText initial(NewCluster wanted) {
        ApiException.require(wanted.name(), "[\\w.-]{1,15}", "a cluster name has 1 to 15 letters, digits, or . _ -");
        var config = ConfigText.empty(wanted.name()).edit(edit -> {
            int id = 0;
            for (String node : wanted.agents().keySet()) {
                edit.append(edit.root().child("clusternodes").orElseThrow(),
                        NewElement.of("clusternode").with("name", node).with("nodeid", String.valueOf(++id)));
            }
            String transport = wanted.transport().isEmpty() ? ClusterDefaults.TRANSPORT : wanted.transport();
            for (var section : List.of(ClusterDefaults.cman(transport, id, false), ClusterDefaults.rm())) {
                var present = edit.root().child(section.name()).orElseThrow();
                section.attributes().forEach(one -> edit.set(present, one.name(), one.value()));
            }
        });
        Finding.requireNoError(Finding.of(ClusterValidation.of(config.parse())));
        return config;
    }

    private Object importCluster(Exchange call) throws IOException {
        var agents = call.body(Import.class).agents();
        requireDistinct(agents);
        String name = "";
        for (var one : agents.entrySet()) {
            try (var agent = proven(call, one.getValue())) {
                name = name.isEmpty() ? agent.hello().cluster() : name;
                requireNodeOf(name, one.getKey(), agent);
            }
        }
        call.describe(name);
        return clusters.add(new Registration(name, agents)).state();
    }

    /** Connects a configured node. A bare machine also gets the key and cluster.conf, and joins in its place. */
    private void connect(Exchange call) throws IOException {
        var cluster = clusters.of(call);
        String node = call.parameter("node");
        var address = call.body(RicciClient.Address.class);
        call.describe(address.host());
        try (var agent = proven(call, address)) {
            if (isBare(agent)) {
                var source = cluster.otherThan(node);
                requireVacant(source.status(), node);
                agent.install(source.key(), source.config("active"));
                agent.start(new Operation("join", node, ""), call.user());
                if (call.parameter("atBoot").equals("true")) {
                    agent.start(new Operation("boot-on", node, ""), call.user());
                }
            } else {
                requireNodeOf(cluster.name(), node, agent);
            }
        }
        clusters.connect(cluster, node, Optional.of(address));
    }

    /** A fresh machine that joins under a victim's name would release the services that the old one may still run. */
    static void requireVacant(NodeStatus status, String node) {
        if (!status.quorum().quorate()
                || status.nodes().stream().noneMatch(one -> one.name().equals(node) && one.offline())) {
            throw ApiException.conflict("a new machine can become " + node + " only in a quorate cluster that has this"
                    + " node, and after any old machine has left or was fenced");
        }
    }

    private static boolean isBare(RicciClient agent) throws IOException {
        return agent.hello().cluster().isEmpty() && !agent.status().member();
    }

    private static void requireDistinct(Map<String, RicciClient.Address> agents) {
        if (agents.isEmpty()
                || agents.values().stream().map(RicciClient.Address::fingerprint).distinct().count() < agents.size()) {
            throw ApiException.invalid("name at least one node, and each machine once");
        }
    }

    private static void requireNodeOf(String cluster, String node, RicciClient agent) throws IOException {
        var names = agent.config("active").nodeNames();
        if (!agent.hello().cluster().equals(cluster) || !names.contains(node)
                || !List.of("", node).contains(agent.status().node())) {
            throw ApiException.conflict("this machine is not node " + node + " of " + cluster
                    + "; its cluster.conf has the nodes " + String.join(", ", names));
        }
    }
}
