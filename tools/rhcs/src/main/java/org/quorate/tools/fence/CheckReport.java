package org.quorate.tools.fence;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.FenceFindings;
import org.quorate.fencing.OffVerdict;
import org.quorate.fencing.OffVerdict.Presence;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.fencing.TestReport;
import org.quorate.protocol.cman.Epoch;

/** Tries the fence devices of all nodes and says what came out, to a person and for a log file. */
public final class CheckReport {
    private static final int SOME_FAILED = 5;

    private final PrintStream out;
    private final boolean verbose;
    private final boolean detailed;
    private final TestReport tested = new TestReport();
    private final List<String> lines = new ArrayList<>();
    /** Node and method of each that does not work. */
    private final List<String> failed = new ArrayList<>();
    /** How many of those have no other fault than an agent that cannot be asked. */
    private int untestable;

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

    /** The devices' answers, for fenced. */
    public TestReport tested() {
        return tested;
    }

    /** The result in one line. */
    public String summary() {
        return failed.isEmpty() ? "all fence devices work"
                : (untestable == failed.size() ? "fencing cannot be tested: " : "fencing would not work: ")
                        + String.join("; ", failed);
    }

    /**
     * Tries all devices, and returns the exit status of the command.
     *
     * @param epoch says which nodes are known to run
     */
    public int check(AgentCatalogue catalogue, ClusterConfig config, Epoch epoch) throws InterruptedException {
        for (var node : ReservationKey.complete(config)) {
            if (node.methods().isEmpty() && WatchdogConfig.of(config).isPresent()) {
                say("Testing " + node.name() + ": no method is configured; it fences itself by its watchdog");
            } else {
                check(catalogue, node, Presence.of(epoch, node.name()));
            }
        }
        for (var fault : FenceFindings.faults(config, catalogue::metadataIfInstalled)) {
            say("Testing cluster.conf: FAILED: " + fault);
            failed.add(fault.what());
        }
        say(summary());
        return failed.isEmpty() ? 0 : SOME_FAILED;
    }

    private void check(AgentCatalogue catalogue, NodeConfig node, Presence presence) throws InterruptedException {
        say("Testing " + node.name() + " fencing");
        if (node.methods().isEmpty()) {
            say("Testing " + node.name() + ": no method is configured, so it cannot be fenced");
            failed.add(node.name() + " has no method");
        }
        var byMethod = new ArrayList<List<Answer>>();
        for (var method : node.methods()) {
            if (verbose) {
                say("Testing " + node.name() + " method " + (byMethod.size() + 1) + " status");
            }
            byMethod.add(new StatusCheck(catalogue, node.name()).ask(method));
        }
        var all = byMethod.stream().flatMap(List::stream).toList();
        Function<Answer, OffVerdict> verdict = answer -> OffVerdict.of(answer, all, node, presence);
        all.forEach(answer -> tested.add(node.name(), answer, verdict.apply(answer)));
        for (int index = 0; index < byMethod.size(); index++) {
            if (node.methods().get(index).onlyListens() && node.methods().stream().anyMatch(FenceMethod::isAutomatic)
                    && byMethod.get(index).stream().allMatch(answer -> answer.state() == State.UNASKED)) {
                say("Testing " + node.name() + " method " + (index + 1)
                        + ": skipped, because it only waits for a message from a crashed kernel");
                continue;
            }
            judge(node.name(), index + 1, byMethod.get(index), byMethod.get(index).stream().map(verdict).toList());
            byMethod.get(index).forEach(answer -> sayState(answer, verdict.apply(answer)));
        }
    }

    private void judge(String node, int level, List<Answer> answers, List<OffVerdict> verdicts) {
        String method = node + " method " + level;
        var why = new ArrayList<String>();
        if (answers.isEmpty()) {
            why.add("the method has no device");
        }
        answers.stream().filter(answer -> !answer.isKnown()).map(Answer::why).forEach(why::add);
        if (verdicts.contains(OffVerdict.NOT_UNFENCED)) {
            why.add(OffVerdict.notUnfenced(node));
        }
        if (verdicts.contains(OffVerdict.WRONG_PLUG)) {
            why.add("it says that a running member is off, and no method says that it is on");
        }
        if (why.isEmpty()) {
            say("Testing " + method + ": success");
            return;
        }
        say("Testing " + method + ": FAILED: " + String.join("; ", why));
        failed.add(method + ": " + String.join("; ", why));
        if (answers.stream().filter(answer -> answer.state() == State.UNASKED).count() == why.size()) {
            untestable++;
        }
        if (detailed) {
            answers.stream().filter(answer -> answer.state() != State.ON).forEach(answer -> say("  device "
                    + answer.device().name() + ": " + answer.device().own() + " " + answer.device().shared()));
        }
    }

    private void sayState(Answer answer, OffVerdict verdict) {
        say("  status from device " + answer.device().name() + ": " + switch (answer.state()) {
            case ON -> "on";
            case OFF -> switch (verdict) {
                case NONE -> "off";
                case UNFENCING_DUE -> "off, until the node has unfenced itself";
                case NOT_UNFENCED, OUTVOTED, WRONG_PLUG -> "off, although the node is a running member";
            };
            case UNKNOWN, UNASKED -> "unknown";
        });
    }
}
