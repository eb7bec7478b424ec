package org.quorate.tools.admin.remote;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.quorate.system.Paths;
import org.quorate.tools.cli.WaitReporter;

/** The steps of a task on several nodes. Each is printed before it runs, and the first that fails ends the task. */
public final class NodeSteps {
    /** The time limit of a step unless the user gives another. */
    public static final int USUAL_SECONDS = 180;
    /** Lets a script that has reached its own time limit say why, before it is killed. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(10);

    private final Duration limit;
    private final PrintWriter out;
    /** Empty if the machines need not be nodes yet. */
    private final Optional<ClusterIdentity> cluster;
    /** The machines that have passed the test for that cluster. */
    private final Set<String> checked = ConcurrentHashMap.newKeySet();
    private String step = "";
    private boolean changing;

    private NodeSteps(Duration limit, PrintWriter out, Optional<ClusterIdentity> cluster) {
        this.limit = limit;
        this.out = out;
        this.cluster = cluster;
    }

    /** Steps for the cluster of this machine, which fail on a machine of another. Each may take {@code limit}. */
    public static NodeSteps inCluster(Paths paths, Duration limit, PrintWriter out) {
        return new NodeSteps(limit, out, ClusterIdentity.of(paths));
    }

    /** The same for a caller that prints no steps. */
    public static NodeSteps inCluster(Paths paths, Duration limit) {
        return inCluster(paths, limit, new PrintWriter(Writer.nullWriter()));
    }

    /** Steps for machines that need not be nodes. The caller looks at their files before it changes any. */
    public static NodeSteps onAnyMachine(Duration limit, PrintWriter out) {
        return new NodeSteps(limit, out, Optional.empty());
    }

    /** The checks are over. */
    public void beginChanging() {
        changing = true;
    }

    /** Whether {@link #beginChanging} was called. */
    public boolean isChanging() {
        return changing;
    }

    /** How long a script may wait for something. */
    public long waitSeconds() {
        return limit.minus(LAST_WORDS).toSeconds();
    }

    /** Prints a line that is no step. */
    public void say(String line) {
        out.println(line);
    }

    /** Prints the title of the next step. */
    public void begin(String title) {
        step = title;
        out.println(title);
    }

    /** A step whose script must succeed on all of these nodes. */
    public void change(String title, List<String> nodes, String script, String input) throws IOException {
        begin(title + " on " + String.join(", ", nodes));
        require(failures(runOn(nodes, script, input), _ -> ""));
    }

    /** Fails the current step if there are problems. */
    public void require(List<String> problems) throws IOException {
        if (!problems.isEmpty()) {
            problems.forEach(problem -> out.println("  " + problem));
            throw new IOException("failed at '" + step + "'. "
                    + (changing ? "The changes listed above remain" : "Nothing was changed")
                    + "; fix the cause and run the command again");
        }
    }

    /** Runs a script on all of these nodes at the same time. */
    public List<Map.Entry<String, NodeShell.Result>> runOn(List<String> nodes, String script, String input) {
        return runOn(nodes, _ -> script, input);
    }

    /** The same with each node's own script. */
    public List<Map.Entry<String, NodeShell.Result>> runOn(List<String> nodes, UnaryOperator<String> scripts,
            String input) {
        var results = refusals(nodes);
        reach(nodes.stream().filter(node -> !results.containsKey(node)).toList(), scripts, input)
                .forEach(result -> results.put(result.getKey(), result.getValue()));
        return nodes.stream().map(node -> Map.entry(node, results.get(node))).toList();
    }

    /** The results for those machines that belong to another cluster, or cannot say. */
    private Map<String, NodeShell.Result> refusals(List<String> nodes) {
        var refusals = new HashMap<String, NodeShell.Result>();
        var unchecked = nodes.stream()
                .filter(node -> cluster.isPresent() && !checked.contains(node) && !new NodeShell(node).isThisMachine())
                .toList();
        for (var probed : reach(unchecked, _ -> ClusterIdentity.PROBE, "")) {
            var result = probed.getValue();
            (result.success() ? cluster.orElseThrow().mismatch(result.out()).map(NodeShell.Result::foreign)
                    : Optional.of(result)).ifPresentOrElse(refusal -> refusals.put(probed.getKey(), refusal),
                            () -> checked.add(probed.getKey()));
        }
        return refusals;
    }

    private List<Map.Entry<String, NodeShell.Result>> reach(List<String> nodes, UnaryOperator<String> scripts,
            String input) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        var results = Relay.ofEnvironment().map(relay -> relay.run(nodes, scripts, input, limit))
                .orElseGet(() -> byShell(nodes, scripts, input));
        return IntStream.range(0, nodes.size()).mapToObj(at -> Map.entry(nodes.get(at), results.get(at))).toList();
    }

    private List<NodeShell.Result> byShell(List<String> nodes, UnaryOperator<String> scripts, String input) {
        var busy = new CopyOnWriteArrayList<>(nodes);
        try (var _ = WaitReporter.atTerminal(() -> busy.isEmpty() ? "" : "no result yet from "
                + String.join(", ", busy))) {
            return NodeShell.inParallel(nodes, node -> {
                var result = new NodeShell(node).run(scripts.apply(node), input, limit);
                busy.remove(node);
                return result;
            });
        }
    }

    /** The same steps with more time, for scripts whose parts have time limits of their own. */
    public NodeSteps longerBy(Duration more) {
        return new NodeSteps(limit.plus(more), out, cluster);
    }

    /** A line for each node on which a script has failed. */
    public static List<String> failures(List<Map.Entry<String, NodeShell.Result>> all, UnaryOperator<String> remedy) {
        return all.stream().filter(result -> !result.getValue().success())
                .map(result -> result.getKey() + ": " + result.getValue().reason()
                        + (result.getValue().isForeign() ? ""
                                : result.getValue().reason().contains("ssh: Could not resolve hostname")
                                ? "; add the name to /etc/hosts on every node" : remedy.apply(result.getKey())))
                .toList();
    }

    /** The remedy for a machine that cannot be reached. */
    public static String needsSsh(String host) {
        return Relay.ofEnvironment().isPresent() ? "; Ansible must reach " + host
                : "; 'ssh " + host + "' must work without a prompt, for root or for a user with sudo";
    }
}
