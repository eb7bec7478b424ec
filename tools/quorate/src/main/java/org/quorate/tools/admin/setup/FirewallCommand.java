package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.config.ClusterConfig;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeSteps;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate open-firewall}. */
@Command(name = "open-firewall", description = "Open the cluster's ports in firewalld, ufw or nftables, for good.")
public final class FirewallCommand implements Callable<Integer> {
    /** A kernel reports a dead cmand by ICMP, and multicast needs IGMP. */
    private static final String PROTOCOLS = " icmp ipv6-icmp igmp";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NODE", description = "By default this machine.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--arbiter", paramLabel = "HOST[:PORT]", description = "Open the arbiter's port there.")
    private Optional<String> arbiter = Optional.empty();

    /** For picocli. */
    public FirewallCommand() {}

    @Override
    public Integer call() throws IOException {
        var ports = new LinkedHashMap<String, String>();
        try {
            for (String node : nodes.isEmpty() && arbiter.isEmpty() ? List.of("localhost") : nodes) {
                ClusterPlan.requireHostName(node);
                ports.put(node, clusterPorts() + PROTOCOLS);
            }
            arbiter.map(SetupCommand::address).ifPresent(one -> ports.putIfAbsent(one.host(), one.port() + "/tcp"));
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
        String script = script();
        var limit = Duration.ofSeconds(NodeSteps.USUAL_SECONDS);
        var steps = NodeSteps.onAnyMachine(limit, spec.commandLine().getOut());
        steps.begin("Opening the firewall");
        // The arbiter may well be a node of another cluster.
        steps.require(NodeSteps.failures(NodeSteps.inCluster(Paths.ofSystem(), limit).runOn(nodes, "true", "").stream()
                .filter(result -> result.getValue().isForeign()).toList(), _ -> ""));
        var results = steps.runOn(List.copyOf(ports.keySet()), host -> "set -- " + ports.get(host) + "\n" + script, "");
        results.stream().filter(result -> result.getValue().success())
                .forEach(result -> steps.say("  " + result.getKey() + ": " + result.getValue().out().strip()));
        if (results.stream().anyMatch(result -> result.getValue().success())) {
            steps.beginChanging();
        }
        steps.require(NodeSteps.failures(results, _ -> ""));
        return 0;
    }

    /** This machine's cluster.conf may change the ports. Without one, they are those of any new cluster. */
    private static String clusterPorts() throws IOException {
        var file = Paths.ofSystem().clusterConf();
        boolean exists = Files.isReadable(file);
        var config = (exists ? ClusterConfig.read(file).toStart() : ClusterConfig.read(
                new ClusterPlan("new", List.of("node"), Optional.empty(), false, Optional.empty())
                        .configuration(FencePlan.NONE))).orRefuse(file.toString());
        // Also without GFS2: the change that adds it would fail at a closed port.
        return String.join(" ", ClusterPorts.toOpen(config)) + " "
                + ClusterPorts.ofKernel(exists ? config.nodeNames() : List.of());
    }

    static String script() throws IOException {
        try (var resource = FirewallCommand.class.getResourceAsStream("open-firewall.sh")) {
            return new String(resource.readAllBytes(), UTF_8);
        }
    }
}
