package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.tools.core.ResetRules;
import org.quorate.walk.Journal.Outcome;

/** The steps in which a node runs one of the lines that the administrator has left there. */
record NodeCommands(StepContext context) {
    static final String LOG = "/var/log/cluster/patch.log";

    /** A line gets ten seconds to end. */
    private static final Duration END_LIMIT = Duration.ofSeconds(30);

    private String node() {
        return context.step().node();
    }

    private NodeTurns turns() {
        return new NodeTurns(context);
    }

    Walk.Taken askForWork() throws IOException, InterruptedException {
        context.begin();
        return holds("only-if") ? Walk.Taken.PASSED : Walk.Taken.skipped(node() + " has nothing to do");
    }

    /** Any status but 0 and 1 is an error, such as a misspelt program, and must not pass for a no. */
    boolean holds(String option) throws IOException, InterruptedException {
        var answer = turns().take(option);
        if (!answer.is("0") && !answer.is("1")) {
            throw new IOException("the line of --" + option + " has " + ending(answer) + ", and only 0 means yes and 1"
                    + " no; see " + LOG + " on " + node());
        }
        return answer.is("0");
    }

    Walk.Taken run() throws IOException, InterruptedException {
        var readings = new NodeReadings(context);
        if (!context.hasBegun()) {
            begin(readings);
        }
        var answer = turns().take("run");
        if (answer.is("lost")) {
            throw new IOException(node() + " went down, or the command was killed, so its result is unknown; it is not"
                    + " run again. See " + LOG + " on " + node() + endCopies());
        } else if (!answer.is("0")) {
            throw new IOException("the command has " + ending(answer) + "; see " + LOG + " on " + node()
                    + endCopies());
        } else if (answer.text().equals("reboots")) {
            context.patience().require(readings::whyNotBack);
            context.note(node() + " has rejoined");
        }
        context.patience().require(() -> takesPart() ? Optional.empty()
                : Optional.of(node() + " has taken no part in the cluster since the command"));
        new StrayCopies(context).requireNone();
        return Walk.Taken.passed(readings.whyNotBack().isEmpty() ? NodeResets.BY_COMMAND : "");
    }

    /** A command that has not succeeded may have started a service too. Returns the end of a sentence. */
    private String endCopies() throws IOException {
        return takesPart() ? new StrayCopies(context).end().map(words -> "; " + words).orElse("") : "";
    }

    /** The command may reboot the node, so it begins only if a reboot would. */
    private void begin(NodeReadings readings) throws IOException, InterruptedException {
        var rules = new ResetRules(context.step());
        context.patience().require(readings::obstacle);
        failIf(rules.objection(readings.loss(context.active().predictFailure(node()))));
        var boots = readings.boots();
        failIf(rules.unknownBoot(boots));
        context.ledger().begin(context.index(), boots.mark());
    }

    private static void failIf(Optional<String> reason) throws IOException {
        if (reason.isPresent()) {
            throw new IOException(reason.get());
        }
    }

    private boolean takesPart() throws IOException {
        return context.status().nodes().stream().anyMatch(one -> one.name().equals(node()) && one.rgmanager());
    }

    private static String ending(NodeTurns.Answer answer) {
        return answer.is("lost") ? "been killed" : ("exited with " + answer.status() + " " + answer.text()).strip();
    }

    /** Ends the line that runs. The step passes if its command had succeeded already, and the node stays up. */
    Walk.Taken end() throws InterruptedException {
        try {
            var answer = context.status().has(node()) ? turns().take("end", END_LIMIT)
                    : new NodeTurns.Answer("lost", "");
            if (answer.is("unbegun")) {
                return Walk.Taken.skipped("");
            }
            String copies = endCopies();
            return answer.is("0") && answer.text().isEmpty() && copies.isEmpty() ? Walk.Taken.PASSED
                    : new Walk.Taken(Outcome.STOPPED, (answer.is("lost") ? "the result of the command is unknown"
                            : "the command has " + ending(answer)) + copies);
        } catch (IOException silent) {
            return new Walk.Taken(Outcome.STOPPED, "the command may still run, because " + silent.getMessage());
        }
    }
}
