package org.quorate.tools.admin.remote;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.quorate.tools.cli.WaitReporter;

/** The steps of a task on several nodes. Each is printed before it runs, and the first that fails ends the task. */
public final class NodeSteps {
    /** The time limit of a step unless the user gives another. */
    public static final int USUAL_SECONDS = 180;
    /** Lets a script that has reached its own time limit say why, before it is killed. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(10);

    private final Duration limit;
    private final PrintWriter out;
    private String step = "";
    private boolean changing;

    /** Each step may take {@code limit}. */
    public NodeSteps(Duration limit, PrintWriter out) {
        this.limit = limit;
        this.out = out;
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
        var results = Relay.ofEnvironment().filter(_ -> !nodes.isEmpty())
                .map(relay -> relay.run(nodes, scripts, input, limit)).orElseGet(() -> byShell(nodes, scripts, input));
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
        return new NodeSteps(limit.plus(more), out);
    }

    /** A line for each node on which a script has failed. */
    public static List<String> failures(List<Map.Entry<String, NodeShell.Result>> all, UnaryOperator<String> remedy) {
        return all.stream().filter(result -> !result.getValue().success())
                .map(result -> result.getKey() + ": " + result.getValue().reason()
                        + (result.getValue().reason().contains("ssh: Could not resolve hostname")
                                ? "; add the name to /etc/hosts on every node" : remedy.apply(result.getKey())))
                .toList();
    }

    /** The remedy for a machine that cannot be reached. */
    public static String needsSsh(String host) {
        return Relay.ofEnvironment().isPresent() ? "; Ansible must reach " + host
                : "; 'ssh " + host + "' must work without a prompt, for root or for a user with sudo";
    }
}
