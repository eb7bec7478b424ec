package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeDaemons;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.wire.arbiter.ArbiterKey;

/** The steps of {@code quorate setup}. All checks come first, and each change is printed before it is made. */
final class Setup {
    /** Without systemd, the administrator starts it. */
    private static final String START_ARBITER =
            "[ ! -d /run/systemd/system ] || systemctl --quiet enable --now quorate-arbiter";

    private static final String AWAIT_ARBITER = """
            end=$(($(date +%%s) + %d))
            until cman_tool status | grep -q '^Quorum device votes: [1-9]'; do
                [ $(date +%%s) -lt $end ] || { echo "has none; see /var/log/cluster/qdiskd.log" >&2; exit 1; }
                sleep 0.5
            done
            """;

    private final ClusterPlan plan;
    private final NodeSteps steps;
    private final PrintWriter out;

    Setup(ClusterPlan plan, Duration stepLimit, PrintWriter out) {
        this.plan = plan;
        steps = NodeSteps.onAnyMachine(stepLimit, out);
        this.out = out;
    }

    /** Returns the exit status, which is that of the drill if one has followed. */
    int run(Optional<FencePlan> fencing, boolean neverPaused, boolean dryRun) throws IOException, InterruptedException {
        var preflight = Preflight.inspect(plan, steps);
        steps.begin("Checking existing files");
        steps.require(preflight.fileProblems(fencing));
        if (plan.arbiter().isPresent()) {
            checkArbiter(plan.arbiter().get().host(), preflight);
        }
        var existing = preflight.existingFile(Preflight.CONFIGURATION);
        var planned = parse(existing.orElseGet(() -> plan.configuration(fencing.orElse(FencePlan.NONE))));
        if (WatchdogConfig.of(planned).isPresent()) {
            steps.begin("Checking the watchdogs");
            if (!neverPaused) {
                steps.require(PauseRisk.of(preflight, planned).problems(Terminal.ofProcess()));
            }
            preflight.watchdogWarnings().forEach(warning -> out.println("  Warning: " + warning));
        }

        PlatformProbe.check(plan.nodes(), plan, steps);
        steps.begin("Checking the firewall");
        steps.require(FirewallCheck.problems(preflight,
                parse(existing.orElseGet(() -> plan.configuration(FencePlan.NONE))), steps));
        byte[] configuration = existing.isPresent() ? existing.get() : plan.configuration(checked(fencing));

        if (!dryRun) {
            steps.beginChanging();
        }
        if (plan.arbiter().isPresent()) {
            setUpArbiter(plan.arbiter().get(), preflight);
        }
        new NodeFiles(steps, preflight).writeAll(configuration);
        if (dryRun) {
            out.println("Would start the cluster on all nodes, and enable it at boot. Nothing was changed.");
            return 0;
        }
        new NodeDaemons(steps).start(plan.nodes(), plan.nodes(), true);
        if (plan.arbiter().isPresent()) {
            steps.change("Waiting for the arbiter's vote", plan.nodes(),
                    AWAIT_ARBITER.formatted(steps.waitSeconds()), "");
        }
        var config = parse(configuration);
        summarize(config);
        var drill = new FirstDrill(config);
        // Daemons that ran before may have services in use.
        var terminal = Terminal.ofProcess()
                .filter(_ -> drill.isPossible() && preflight.nodes().stream().noneMatch(NodeFacts::isRunning));
        return terminal.isPresent() ? drill.offer(terminal.get(), steps) : 0;
    }

    private void checkArbiter(String host, Preflight preflight) throws IOException {
        steps.begin("Checking the arbiter");
        var results = steps.runOn(List.of(host), ArbiterFacts.script(plan.name()), "");
        steps.require(NodeSteps.failures(results, NodeSteps::needsSsh));
        var facts = new ArbiterFacts(NodeFacts.parse(host, results.getFirst().getValue().out()));
        steps.require(facts.problems(preflight));
    }

    /** Enrols the cluster last, so that a closed firewall leaves no key behind that the nodes lack. */
    private void setUpArbiter(ArbiterAddress arbiter, Preflight preflight) throws IOException {
        var host = List.of(arbiter.host());
        boolean enrolled = preflight.existingFile(ArbiterKey.FILE).isPresent();
        if (!steps.isChanging()) {
            out.println("Would start the arbiter on " + arbiter.host()
                    + (enrolled ? "" : ", enrol the cluster, and write its key on the nodes"));
            return;
        }
        steps.change("Starting the arbiter and enabling it at boot", host, START_ARBITER, "");
        ArbiterFacts.requireWay(plan.nodes(), arbiter, steps);
        if (!enrolled) {
            steps.begin("Enrolling the cluster on " + arbiter.host());
            var added = steps.runOn(host, "quorate-arbiter add -- " + NodeShell.quoted(plan.name()), "");
            steps.require(NodeSteps.failures(added, _ -> ""));
            // A login script may print lines of its own first.
            String key = added.getFirst().getValue().out().strip().replaceFirst("(?s).*\n", "");
            new NodeFiles(steps, preflight).write(ArbiterKey.FILE, "400", (key + "\n").getBytes(UTF_8));
        }
    }

    private FencePlan checked(Optional<FencePlan> given) throws IOException {
        if (given.isEmpty() && !plan.watchdog()) {
            var terminal = Terminal.ofProcess().orElseThrow(() -> new IOException("no terminal to ask for the fence"
                    + " device; give --fence-agent. Nothing was changed"));
            return new FenceDialog(terminal, AgentCatalogue.of(Paths.ofSystem()), plan).ask(this::fenceProblems);
        }
        var fencing = given.orElse(FencePlan.NONE);
        if (!fencing.equals(FencePlan.NONE)) {
            steps.require(fenceProblems(fencing));
        }
        return fencing;
    }

    private List<String> fenceProblems(FencePlan fencing) {
        steps.begin("Checking the fence device");
        byte[] configuration = plan.configuration(fencing);
        var problems = new ArrayList<String>();
        // One after the other: many power switches allow only one login.
        for (int i = 0; i < plan.nodes().size(); i++) {
            String target = plan.nodes().get(i);
            String asker = plan.nodes().get((i + 1) % plan.nodes().size());
            problems.addAll(FenceProbe.problems(steps, asker, target, configuration));
        }
        return problems;
    }

    private void summarize(ClusterConfig config) {
        out.println("\nCluster " + plan.name() + " is running on " + String.join(", ", plan.nodes()) + ".");
        out.println("Still to do:");
        var unfenced = config.nodes().stream()
                .filter(node -> node.methods().stream().noneMatch(FenceMethod::isAutomatic))
                .map(NodeConfig::name).toList();
        var drill = new FirstDrill(config);
        if (drill.isPossible()) {
            drill.advice().forEach(out::println);
        } else if (unfenced.isEmpty() && config.nodes().size() > 1) {
            out.println("  * Test fencing: run 'fence_node NODE' for each node, and reboot that node afterwards.");
        }
        if (!unfenced.isEmpty() && WatchdogConfig.of(config).isEmpty()) {
            out.println("  * Add a fence device for " + String.join(", ", unfenced)
                    + ". Until then, a failed node's services wait until you run 'quorate fence confirm NODE --yes'.");
        }
        if (config.nodes().stream().flatMap(node -> node.methods().stream()).anyMatch(FenceMethod::onlyListens)) {
            out.println("  * Have kdump on each node run fence_kdump_send(8) for the others, and open its port,"
                    + " usually UDP 7410.");
        }
        out.println("  * Make sure that the firewall is still open after a reboot.");
        if (config.root().children("rm").allMatch(rm -> rm.child("service").or(() -> rm.child("vm")).isEmpty())) {
            out.println("  * Add a service: see 'quorate service add --help'.");
        }
    }

    private static ClusterConfig parse(byte[] configuration) throws IOException {
        return ClusterConfig.read(configuration).orRefuse(Preflight.CONFIGURATION);
    }
}
