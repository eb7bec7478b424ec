package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.Schema;
import org.quorate.setup.NameView;
import org.quorate.system.Version;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.wire.arbiter.ArbiterKey;

/** The rules for whether nodes can become the planned cluster. Each problem is one line that ends with a remedy. */
record Preflight(ClusterPlan plan, List<NodeFacts> nodes) {
    static final String KEY = "authkey";
    static final String CONFIGURATION = "cluster.conf";

    /** Reads the nodes' state, and checks their installation and their names. */
    static Preflight inspect(ClusterPlan plan, NodeSteps steps) throws IOException {
        steps.begin("Checking access and installation");
        var results = steps.runOn(plan.nodes(), NodeFacts.script(plan.hosts()), "");
        steps.require(NodeSteps.failures(results, NodeSteps::needsSsh));
        var preflight = new Preflight(plan,
                results.stream().map(result -> NodeFacts.parse(result.getKey(), result.getValue().out())).toList());
        steps.require(preflight.installationProblems());
        steps.begin("Checking names");
        steps.require(preflight.nameProblems());
        return preflight;
    }

    List<String> installationProblems() {
        var problems = new ArrayList<String>();
        for (var node : nodes) {
            if (!node.value("user").equals("0")) {
                problems.add(node + ": not logged in as root; run the setup as root or with sudo");
            } else if (!List.of(node.value("version").split(" ")).contains(Version.NUMBER)) {
                problems.add(node + ": Quorate " + Version.NUMBER + " is not installed; install its packages");
            }
        }
        return problems;
    }

    List<String> nameProblems() {
        var views = new LinkedHashMap<String, NameView>();
        nodes.forEach(node -> views.put(node.node(), node.names()));
        return NameView.problems(views, plan::namesOf);
    }

    /** All nodes that have a key must have the same. */
    List<String> keyProblems() {
        var problems = new ArrayList<String>();
        for (String key : List.of(KEY, ArbiterKey.FILE)) {
            var holders = nodes.stream().filter(node -> node.file(key).isPresent()).toList();
            for (var node : holders) {
                if (!node.value(key).equals(holders.getFirst().value(key))) {
                    problems.add(node + ": /etc/cluster/" + key + " differs from that of " + holders.getFirst()
                            + "; remove the wrong one");
                }
            }
        }
        return problems;
    }

    /** Files from an earlier run are fine. Files of another cluster are not. */
    List<String> fileProblems(Optional<FencePlan> fencing) {
        var problems = new ArrayList<>(keyProblems());
        var holders = new LinkedHashMap<String, StringJoiner>();
        for (var node : nodes) {
            node.file(CONFIGURATION).flatMap(bytes -> configurationProblem(bytes, fencing)).ifPresent(problem ->
                    holders.computeIfAbsent(problem, _ -> new StringJoiner(", ")).add(node.toString()));
            if (node.isRunning() && (node.file(KEY).isEmpty() || node.file(CONFIGURATION).isEmpty())) {
                problems.add(node + ": daemons run, but the key or cluster.conf is missing; stop them");
            }
        }
        holders.forEach((problem, names) -> problems.add(names + ": /etc/cluster/cluster.conf " + problem));
        return problems;
    }

    private Optional<String> configurationProblem(byte[] bytes, Optional<FencePlan> fencing) {
        var reading = ClusterConfig.read(bytes);
        if (!reading.accepted()) {
            return Optional.of("is not valid; check it with ccs_config_validate, or remove it");
        }
        var existing = reading.config().orElseThrow();
        String otherwise = ", use 'quorate config edit', or start again after 'quorate destroy " + existing.name()
                + "'";
        if (!plan.matches(existing)) {
            return Optional.of("describes cluster " + existing.name() + " of " + String.join(" ", existing.nodeNames())
                    + "; give those names" + otherwise);
        } else if (fencing.isPresent() && !plan.fencesAlike(existing, fencing.get())) {
            return Optional.of("has other fence settings; leave out the fence options" + otherwise);
        } else if (plan.arbiter().isPresent()
                && !plan.arbiter().equals(QuorumDiskConfig.of(existing).flatMap(QuorumDiskConfig::arbiter))) {
            return Optional.of("does not name this arbiter; leave out --arbiter" + otherwise);
        } else if (!plan.namesAlike(existing)) {
            return Optional.of("has other altnames or ids; leave out those options" + otherwise);
        } else if (plan.watchdog() && WatchdogConfig.of(existing).isEmpty()) {
            return Optional.of("has no watchdog; leave out --watchdog" + otherwise);
        } else if (plan.token().filter(token -> !token.equals(existing.totem().token())).isPresent()) {
            return Optional.of("has another token timeout; leave out --token" + otherwise);
        } else if (!Arrays.equals(bytes, existingFile(CONFIGURATION).orElseThrow())) {
            return Optional.of("differs from that of another node; copy the right one to both");
        }
        return Optional.empty();
    }

    /** The limits of the nodes' watchdogs. They do not stop the setup. */
    List<String> watchdogWarnings() {
        var warnings = new ArrayList<String>();
        for (var node : nodes) {
            if (node.value("watchdog").isEmpty()) {
                warnings.add(node + ": " + ClusterPlan.WATCHDOG + " does not exist, so cmand will load softdog, which"
                        + " cannot reset a kernel whose CPUs are all stuck; load the driver of a hardware watchdog");
            }
            if (node.isVirtual()) {
                warnings.add(node + " is a virtual machine (" + node.value("hypervisor") + "). A paused VM pauses its"
                        + " watchdog: after it resumes, its services run beside the new ones until the watchdog fires"
                        + " (up to watchdog_timeout" + defaultTimeout() + "). To prevent that, fence it with the"
                        + " hypervisor's fence agent");
            }
        }
        return warnings;
    }

    private static String defaultTimeout() {
        return Schema.cluster().child("fence_daemon").flatMap(daemon -> daemon.attribute("watchdog_timeout"))
                .flatMap(AttributeRule::preset).map(seconds -> ", " + seconds + " s by default").orElse("");
    }

    /** Whether an earlier setup has passed its checks. A cluster.conf alone may have been written for this one. */
    boolean isSetUp() {
        return existingFile(KEY).isPresent() && existingFile(CONFIGURATION).isPresent();
    }

    Optional<byte[]> existingFile(String name) {
        return nodes.stream().flatMap(node -> node.file(name).stream()).findFirst();
    }
}
