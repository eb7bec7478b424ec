package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.tools.admin.remote.NodeDaemons;
import org.quorate.tools.admin.remote.NodeSteps;

/** A machine that is to become a node of a running cluster. It gets the checks and steps of {@code quorate setup}. */
public record Newcomer(String node, List<String> members, byte[] configuration, NodeSteps steps) {
    /**
     * Checks the machine, its names, its ports, its way to the arbiter and its fence devices. Changes nothing.
     *
     * @param forced whether a fence device that fails is only a warning
     */
    public void check(boolean forced) throws IOException, InterruptedException {
        var config = config();
        var preflight = inspect();
        steps.begin("Checking existing files");
        steps.require(preflight.keyProblems());
        var facts = preflight.nodes().getLast();
        if (facts.file(Preflight.CONFIGURATION).isPresent() && facts.file(Preflight.KEY).isEmpty()) {
            steps.require(List.of(node + ": /etc/cluster/cluster.conf may be another cluster's; remove it"));
        }
        PlatformProbe.check(List.of(node), preflight.plan(), steps);
        steps.begin("Checking the firewall");
        steps.require(FirewallCheck.problems(preflight, config, steps));
        var arbiter = QuorumDiskConfig.of(config).flatMap(QuorumDiskConfig::arbiter);
        if (arbiter.isPresent()) {
            ArbiterFacts.requireWay(List.of(node), arbiter.get(), steps);
        }
        if (config.node(node).orElseThrow().methods().stream().anyMatch(FenceMethod::isAutomatic)) {
            steps.begin("Checking the fence device");
            var problems = FenceProbe.problems(steps, members.getFirst(), node, configuration);
            if (forced) {
                problems.forEach(problem -> steps.say("  Warning: " + problem));
            } else {
                steps.require(problems);
            }
        }
    }

    /** Checks that all members resolve the name, and to the machine that is now this node. */
    public void checkIsMachineOf(String former) throws IOException {
        var facts = inspect().nodes().getLast();
        var old = NodeFacts.parse(former, steps.runOn(List.of(former), NodeFacts.script(List.of(former)), "")
                .getFirst().getValue().out());
        if (!old.names().has(facts.names().addressOf(node))) {
            steps.require(List.of(node + " is not a name of " + former + "; correct /etc/hosts or DNS"));
        }
    }

    /** Gives it the files, and starts it now and at boot. The members must have the configuration already. */
    public void admit() throws IOException {
        new NodeFiles(steps, inspect()).writeAll(configuration);
        new KernelPortRules(config(), members, steps).admit(node);
        new NodeDaemons(steps).start(List.of(node), List.of(members.getFirst(), node), true);
    }

    private Preflight inspect() throws IOException {
        return Preflight.inspect(new ClusterPlan(config().name(), Stream.concat(members.stream(), Stream.of(node))
                .toList(), Optional.empty(), false, Optional.empty()), steps);
    }

    private ClusterConfig config() throws IOException {
        return ClusterConfig.read(configuration).orRefuse(Preflight.CONFIGURATION);
    }
}
