package org.quorate.tools.fence;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.StatusCheck.Answer;

/** Tries the fence devices of all nodes and says what came out, to a person and for a log file. */
public final class CheckReport {
    private static final int SOME_FAILED = 5;

    private final PrintStream out;
    private final boolean verbose;
    private final boolean detailed;
    private final List<String> lines = new ArrayList<>();
    /** Node and method of each that does not work. */
    private final List<String> failed = new ArrayList<>();

    /**
     * Says nothing yet.
     *
     * @param verbose  whether each question is told too
     * @param detailed whether what was asked is told with a failure
     */
    public CheckReport(PrintStream out, boolean verbose, boolean detailed) {
        this.out = out;
        this.verbose = verbose;
        this.detailed = detailed;
    }

    /** Adds a line. */
    public void say(String line) {
        out.println(line);
        lines.add(line);
    }

    /** What was said. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** The result in one line. */
    public String summary() {
        return failed.isEmpty() ? "all fence devices work" : "fencing would not work: " + String.join("; ", failed);
    }

    /** Tries all; the exit status of the command. */
    public int check(AgentCatalogue catalogue, ClusterConfig config) throws InterruptedException {
        for (var node : ReservationKey.complete(config)) {
            say("Testing " + node.name() + " fencing");
            if (node.methods().isEmpty()) {
                say("Testing " + node.name() + ": no method is configured, so it cannot be fenced");
                failed.add(node.name() + " has no method");
            }
            for (int method = 0; method < node.methods().size(); method++) {
                check(catalogue, node, method + 1, node.methods().get(method));
            }
        }
        say(summary());
        return failed.isEmpty() ? 0 : SOME_FAILED;
    }

    private void check(AgentCatalogue catalogue, NodeConfig node, int number, FenceMethod method)
            throws InterruptedException {
        var what = "Testing " + node.name() + " method " + number;
        if (verbose) {
            say(what + " status");
        }
        var answers = new StatusCheck(catalogue, node.name()).ask(method);
        var why = answers.stream().filter(answer -> !answer.isKnown()).map(Answer::why).toList();
        if (why.isEmpty() && !answers.isEmpty()) {
            say(what + ": success");
            return;
        }
        var reason = answers.isEmpty() ? "the method has no device" : String.join("; ", why);
        say(what + ": FAILED: " + reason);
        failed.add(node.name() + " method " + number + ": " + reason);
        if (detailed) {
            answers.stream().filter(answer -> !answer.isKnown()).forEach(answer -> say("  device "
                    + answer.device().name() + ": " + answer.device().own() + " " + answer.device().shared()));
        }
    }
}
