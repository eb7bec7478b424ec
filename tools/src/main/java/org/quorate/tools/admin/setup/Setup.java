package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.peer.ClusterKey;

/** The steps of {@code quorate setup}. All checks come first, and each change is printed before it is made. */
final class Setup {
    /** Lets a script that has reached its own time limit say why, before it is killed. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(10);

    /** A link, unlike a rename, never replaces a file that appeared in the meantime. */
    private static final String WRITE = """
            set -e
            mkdir -p /etc/cluster && cd /etc/cluster
            new=$(mktemp .setup.XXXXXX)
            trap 'rm -f $new' EXIT
            base64 -d > $new
            [ $(wc -c < $new) = %d ]
            chmod %s $new
            sync $new
            ln $new %s
            sync .
            """;

    /** Without fenced, which would fence a node that is slow to start or fails to. */
    private static final String JOIN = """
            if [ -d /run/systemd/system ]; then
                systemctl start ccsd && systemctl start --job-mode=ignore-dependencies cmand
            else
                /etc/init.d/ccsd start && { cman_tool status >/dev/null 2>&1 || cman_tool join; }
            fi
            """;

    private static final String START = """
            set -e
            if [ -d /run/systemd/system ]; then
                systemctl --quiet enable --now quorate.target
            else
                for script in cman rgmanager; do
                    /etc/init.d/$script start
                    if command -v chkconfig; then chkconfig $script on; else update-rc.d $script defaults; fi
                done
            fi
            """;

    private static final String AWAIT = """
            end=$(($(date +%%s) + %d))
            until seen=$(clustat -x | grep -c '<node .* %s="1".* qdisk="0"'); [ $seen = %d ]; do
                [ $(date +%%s) -lt $end ] ||
                    { echo "sees only $seen; see /var/log/cluster, or raise --timeout" >&2; exit 1; }
                sleep 0.5
            done
            """;

    /** Without systemd, the administrator starts it. */
    private static final String START_ARBITER =
            "[ ! -d /run/systemd/system ] || systemctl --quiet enable --now quorate-arbiter";

    /** The server needs a moment before it listens. */
    private static final String REACH_ARBITER = """
            end=$(($(date +%%s) + 10))
            until [ "$(echo %1$s | quorate probe-ports %2$d/tcp)" = %3$s ]; do
                [ $(date +%%s) -lt $end ] || { echo "cannot reach %1$s on TCP port %2$d" >&2; exit 1; }
                sleep 0.5
            done
            """;

    private static final String AWAIT_ARBITER = """
            end=$(($(date +%%s) + %d))
            until cman_tool status | grep -q '^Quorum device votes: [1-9]'; do
                [ $(date +%%s) -lt $end ] || { echo "has none; see /var/log/cluster/qdiskd.log" >&2; exit 1; }
                sleep 0.5
            done
            """;

    private final ClusterPlan plan;
    private final Duration stepLimit;
    private final PrintWriter out;
    private String step;
    private boolean changing;

    Setup(ClusterPlan plan, Duration stepLimit, PrintWriter out) {
        this.plan = plan;
        this.stepLimit = stepLimit;
        this.out = out;
    }

    void run(Optional<FencePlan> fencing, boolean dryRun) throws IOException, InterruptedException {
        var preflight = inspect();
        begin("Checking names");
        require(preflight.nameProblems());
        begin("Checking existing files");
        require(preflight.fileProblems(fencing));
        if (plan.arbiter().isPresent()) {
            checkArbiter(plan.arbiter().get().host(), preflight);
        }
        if (plan.watchdog()) {
            begin("Checking the watchdogs");
            preflight.watchdogWarnings().forEach(warning -> out.println("  Warning: " + warning));
        }

        var existing = preflight.existingFile(Preflight.CONFIGURATION);
        begin("Checking the firewall");
        require(FirewallCheck.problems(preflight.nodes(),
                parse(existing.orElseGet(() -> plan.configuration(FencePlan.NONE)))));
        byte[] configuration = existing.isPresent() ? existing.get()
                : newConfiguration(fencing.isPresent() ? fencing.get() : defaultFencing());

        changing = !dryRun;
        if (plan.arbiter().isPresent()) {
            setUpArbiter(plan.arbiter().get(), preflight);
        }
        var arbiterKey = preflight.existingFile(ArbiterKey.FILE);
        if (arbiterKey.isPresent()) {
            write(preflight, ArbiterKey.FILE, "400", arbiterKey.get());
        }
        write(preflight, Preflight.KEY, "400", preflight.existingFile(Preflight.KEY).orElseGet(ClusterKey::generate));
        write(preflight, Preflight.CONFIGURATION, "600", configuration);
        if (dryRun) {
            out.println("Would start the cluster on all nodes, and enable it at boot. Nothing was changed.");
            return;
        }
        change("Starting ccsd and cmand", plan.nodes(), JOIN, "");
        change("Waiting for all members", plan.nodes(), awaitAll("state"), "");
        change("Starting the other daemons and enabling the cluster at boot", plan.nodes(), START, "");
        change("Waiting for all rgmanagers", plan.nodes(), awaitAll("rgmanager"), "");
        if (plan.arbiter().isPresent()) {
            change("Waiting for the arbiter's vote", plan.nodes(),
                    AWAIT_ARBITER.formatted(stepLimit.minus(LAST_WORDS).toSeconds()), "");
        }
        summarize(parse(configuration));
    }

    private void checkArbiter(String host, Preflight preflight) throws IOException {
        begin("Checking the arbiter");
        var results = runOn(List.of(host), ArbiterFacts.script(plan.name()), "");
        require(failures(results, Setup::needsSsh));
        require(new ArbiterFacts(NodeFacts.parse(host, results.getFirst().getValue().out())).problems(preflight));
    }

    /** Enrols the cluster last, so that a closed firewall leaves no key behind that the nodes lack. */
    private void setUpArbiter(ArbiterAddress arbiter, Preflight preflight) throws IOException {
        var host = List.of(arbiter.host());
        boolean enrolled = preflight.existingFile(ArbiterKey.FILE).isPresent();
        if (!changing) {
            out.println("Would start the arbiter on " + arbiter.host()
                    + (enrolled ? "" : ", enrol the cluster, and write its key on the nodes"));
            return;
        }
        change("Starting the arbiter and enabling it at boot", host, START_ARBITER, "");
        begin("Checking the way to the arbiter");
        require(failures(runOn(plan.nodes(), REACH_ARBITER.formatted(arbiter.host(), arbiter.port(), PortProbe.READY),
                ""), _ -> "; open its firewall, and check that quorate-arbiter listens there"));
        if (!enrolled) {
            begin("Enrolling the cluster on " + arbiter.host());
            var added = runOn(host, "quorate-arbiter add -- " + NodeShell.quoted(plan.name()), "");
            require(failures(added, _ -> ""));
            // A login script may print lines of its own first.
            String key = added.getFirst().getValue().out().strip().replaceFirst("(?s).*\n", "");
            write(preflight, ArbiterKey.FILE, "400", (key + "\n").getBytes(UTF_8));
        }
    }

    private static String needsSsh(String host) {
        return "; 'ssh root@" + host + "' must work without a prompt (see ssh-copy-id)";
    }

    private String awaitAll(String attribute) {
        return AWAIT.formatted(stepLimit.minus(LAST_WORDS).toSeconds(), attribute, plan.nodes().size());
    }

    private Preflight inspect() throws IOException {
        begin("Checking access and installation");
        var results = runOn(plan.nodes(), NodeFacts.script(plan.hosts()), "");
        require(failures(results, Setup::needsSsh));
        var preflight = new Preflight(plan,
                results.stream().map(result -> NodeFacts.parse(result.getKey(), result.getValue().out())).toList());
        require(preflight.installationProblems());
        return preflight;
    }

    private FencePlan defaultFencing() throws IOException {
        return plan.watchdog() ? FencePlan.NONE : FenceDialog.ask(plan.nodes());
    }

    private byte[] newConfiguration(FencePlan fencing) throws IOException {
        byte[] configuration = plan.configuration(fencing);
        if (!fencing.equals(FencePlan.NONE)) {
            begin("Checking the fence device");
            var problems = new ArrayList<String>();
            // One after the other: many power switches allow only one login.
            for (int i = 0; i < plan.nodes().size(); i++) {
                String target = plan.nodes().get(i);
                String asker = plan.nodes().get((i + 1) % plan.nodes().size());
                var result = runOn(List.of(asker), "quorate probe-fence " + target, new String(configuration, UTF_8));
                problems.addAll(failures(result, _ -> "; check the agent and the fence options for " + target));
            }
            require(problems);
        }
        return configuration;
    }

    private void write(Preflight preflight, String file, String mode, byte[] bytes) throws IOException {
        var nodes = preflight.nodes().stream().filter(node -> node.file(file).isEmpty()).map(NodeFacts::node).toList();
        if (nodes.isEmpty()) {
            out.println("Keeping /etc/cluster/" + file);
        } else if (changing) {
            change("Writing /etc/cluster/" + file, nodes, WRITE.formatted(bytes.length, mode, file),
                    Base64.getEncoder().encodeToString(bytes));
        } else {
            out.println("Would write /etc/cluster/" + file + " on " + String.join(", ", nodes));
        }
    }

    private void summarize(ClusterConfig config) {
        out.println("\nCluster " + plan.name() + " is running on " + String.join(", ", plan.nodes()) + ".");
        out.println("Still to do:");
        var unfenced = config.nodes().stream().filter(node -> node.methods().isEmpty()).map(NodeConfig::name).toList();
        if (unfenced.isEmpty()) {
            out.println("  * Test fencing, which setup does not do: 'fence_node NODE' must power-cycle that very"
                    + " node.");
        } else if (WatchdogConfig.of(config).isPresent()) {
            out.println("  * Test the watchdog, which setup does not do: a node that runs a service must reset when its"
                    + " cmand is stopped with SIGSTOP.");
        } else {
            out.println("  * Add a fence device for " + String.join(", ", unfenced)
                    + ". Until then, a failed node's services wait for fence_ack_manual.");
        }
        out.println("  * Make sure that the firewall is still open after a reboot.");
        if (config.root().children("rm").allMatch(rm -> rm.child("service").or(() -> rm.child("vm")).isEmpty())) {
            out.println("  * Add a service: see /usr/share/doc/quorate/getting-started.md.");
        }
    }

    private void change(String title, List<String> nodes, String script, String input) throws IOException {
        begin(title + " on " + String.join(", ", nodes));
        require(failures(runOn(nodes, script, input), _ -> ""));
    }

    private void begin(String title) {
        step = title;
        out.println(title);
    }

    private void require(List<String> problems) throws IOException {
        if (!problems.isEmpty()) {
            problems.forEach(problem -> out.println("  " + problem));
            throw new IOException("failed at '" + step + "'. "
                    + (changing ? "The changes listed above remain" : "Nothing was changed")
                    + "; fix the cause and run the command again");
        }
    }

    private List<Map.Entry<String, NodeShell.Result>> runOn(List<String> nodes, String script, String input) {
        return NodeShell.inParallel(nodes, node -> Map.entry(node, new NodeShell(node).run(script, input, stepLimit)));
    }

    private static List<String> failures(List<Map.Entry<String, NodeShell.Result>> all, UnaryOperator<String> remedy) {
        return all.stream().filter(result -> !result.getValue().success())
                .map(result -> result.getKey() + ": " + result.getValue().reason() + remedy.apply(result.getKey()))
                .toList();
    }

    private static ClusterConfig parse(byte[] configuration) throws IOException {
        return ClusterConfig.read(configuration).orRefuse(Preflight.CONFIGURATION);
    }
}
