package org.quorate.tools.admin.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Remedy;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.report.Redaction;
import org.quorate.tools.admin.walk.Conclusion.Result;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Table;
import org.quorate.tools.given.GivenCommands;
import org.quorate.tools.service.Seconds;
import org.quorate.walk.Journal;
import org.quorate.walk.WalkProcesses;
import org.quorate.walk.WalkReport;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStore;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a walk, and the command's course from the plan to the report. */
public final class WalkOptions {
    /** For a node that is just joining, or a replica that is catching up. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(10);
    private static final String UNCONFIRMED = "nothing was changed; confirm on a terminal, or add --yes";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;
    @Option(names = {"-n", "--dry-run"}, description = "Only print the plan.")
    private boolean dryRun;
    @Option(names = {"-y", "--yes", "--force"}, description = "Go ahead without a question. It overrides no warning.")
    private boolean yes;
    @Option(names = "--node", paramLabel = "NODE", description = "Only this node; may be repeated.")
    private List<String> nodes = new ArrayList<>();
    @Option(names = "--abort", description = "End an unfinished drill or patch, and take back what it has changed.")
    private boolean abort;
    @Option(names = "--continue", description = "Follow the open drill or patch, or show the report of the last.")
    private boolean continues;
    @Option(names = "--no-wait", description = "Only start or abort it, and do not follow it.")
    private boolean noWait;
    @Option(names = "--quiet", description = "Do not show the output of a patch's command.")
    private boolean quiet;
    @Option(names = "--timeout", paramLabel = "TIME", description = "The limit of each wait; 10m by default.")
    private Optional<String> timeout = Optional.empty();
    @Option(names = "--hold", paramLabel = "TIME",
            description = "How long a service must keep running after a move; 15s by default.")
    private String hold = "15s";
    @Option(names = "--json", description = "Print the report as JSON.")
    private boolean json;
    @Option(names = "--html", paramLabel = "FILE", description = "Also write the report as one HTML file.")
    private Optional<Path> html = Optional.empty();

    /** For picocli. */
    public WalkOptions() {}

    boolean meansOpenWalk() {
        return abort || continues;
    }

    private PrintWriter progress() {
        return json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }

    private void say(String line) {
        progress().println(Table.printable(line));
    }

    /** Returns the exit status. */
    int run(WalkRequest asked) throws IOException, InterruptedException {
        var terms = terms(asked);
        if (html.filter(file -> Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || !Files.isWritable(file.toAbsolutePath().getParent()))
                .isPresent()) {
            throw new WrongInput("cannot write " + html.get() + "; name a file in a folder that exists");
        } else if (abort && continues) {
            throw new WrongInput("give either '--abort' or '--continue'");
        }
        var active = ActiveConfig.read(Paths.ofSystem());
        for (String node : nodes) {
            active.node(node);
        }
        var call = new Call(active, active.quorateStatus(), asked.on(nodes), terms);
        var ended = call.run();
        var scrub = Redaction.of(active.paths(), active.draft().bytes());
        print(call.status.cluster(), new Ended(ended.journal(), new Conclusion(ended.conclusion().result(),
                scrub.apply(ended.conclusion().message()).strip()), ended.notes()));
        return ended.conclusion().result().exitStatus();
    }

    private Journal.Terms terms(WalkRequest request) throws WrongInput {
        try {
            return new Journal.Terms(ChangeOptions.settleWait(timeout).limit(), Seconds.parse("--hold", hold),
                    request.rebootIf().isPresent(), GivenCommands.caller());
        } catch (IllegalArgumentException wrong) {
            throw new WrongInput(wrong.getMessage());
        }
    }

    private record Ended(Journal journal, Conclusion conclusion, List<String> notes) {}

    /** One call of the command. */
    private final class Call {
        private final ActiveConfig active;
        private final ClusterStatus status;
        private final WalkRequest request;
        private final Journal.Terms terms;
        private final WalkStart start;
        private List<String> notes = List.of();

        Call(ActiveConfig active, ClusterStatus status, WalkRequest request, Journal.Terms terms) {
            this.active = active;
            this.status = status;
            this.request = request;
            this.terms = terms;
            start = new WalkStart(active.paths());
        }

        private Ended end(Journal journal, Result result, String message) {
            return new Ended(journal, new Conclusion(result, message), notes);
        }

        private Journal journalOf(List<WalkStep> steps) {
            var journal = Journal.of(request.words(), request.digest(), steps, System.currentTimeMillis());
            journal.agree(terms);
            return journal;
        }

        Ended run() throws IOException, InterruptedException {
            Optional<Journal> open;
            try {
                open = new WalkStore(WalkStore.Values.of(active.paths())).read();
            } catch (WalkStore.Unreadable damaged) {
                if (!abort || dryRun) {
                    throw damaged;
                }
                start.discard();
                return end(journalOf(List.of()), Result.ABORTED, "It could not be read, and was removed. Nothing was"
                        + " taken back; see 'quorate status'.");
            }
            if (open.isPresent()) {
                return join(open.get());
            }
            var last = continues ? start.lastOfCluster() : start.last().filter(one -> !abort && !noWait && !dryRun
                    && WalkStart.isRepeatedBy(one, request, System.currentTimeMillis()));
            if (last.isPresent()) {
                say("'quorate " + last.get().command() + "' has ended at "
                        + ClockText.local().numeric(last.get().overMs() / 1000)
                        + (continues ? "." : ", while nobody watched. To run it once more, repeat the command."));
                printPlan(last.get(), notes);
                start.see(last.get());
                return new Ended(last.get(), Conclusion.of(last.get()), notes);
            }
            return meansOpenWalk() ? end(journalOf(List.of()), Result.PLANNED, "There is nothing to do.") : begin();
        }

        private Ended begin() throws IOException, InterruptedException {
            var planned = new WalkPlanner(active, status, request).plan();
            notes = planned.notes();
            var journal = journalOf(planned.steps());
            printPlan(journal, notes);
            // With --yes, the output may go to a log, and the command may hold a password.
            if (!yes && !request.command().isEmpty()) {
                say("The command is: " + request.script());
            }
            if (dryRun || !yes) {
                new NodeOrders(active.paths(), journal).requireReachable();
            }
            var obstacle = new Patience(FIRST_WAIT).await(new Wellness(active.paths(), journal)::obstacle);
            if (obstacle.isPresent()) {
                return end(journal, Result.FAILED, "nothing was changed, because " + obstacle.get()
                        + "; 'quorate check' says what to do");
            } else if (dryRun || journal.steps().isEmpty()) {
                return end(journal, Result.PLANNED, dryRun ? "Nothing was changed." : "There is nothing to do.");
            } else if (!isConfirmed()) {
                return end(journal, Result.REFUSED, UNCONFIRMED);
            }
            journal = journalOf(planned.steps());
            if (noWait) {
                journal.see();
            }
            start.order(journal, request);
            return follow(journal);
        }

        /** The same request, {@code --continue} and {@code --abort} all mean the open walk. */
        private Ended join(Journal open) throws IOException, InterruptedException {
            boolean same = open.digest().equals(request.digest());
            if (!same && !meansOpenWalk()) {
                throw WalkStart.occupiedBy(open);
            } else if (!abort) {
                printPlan(open, notes);
            }
            if (dryRun) {
                return end(open, Result.PLANNED, "Nothing was changed.");
            } else if (open.terms().isEmpty() && !meansOpenWalk() && !isConfirmed()) {
                return end(open, Result.REFUSED, UNCONFIRMED);
            }
            var journal = open.terms().isPresent() ? open : start.adopt(open, same ? Optional.of(request)
                    : Optional.empty(), terms, abort);
            if (abort) {
                start.abort(journal, status);
            }
            if (status.evidence().findings().stream().noneMatch(one -> one.isAdvised(Remedy.WATCH_WALK))) {
                new WalkProcesses(active.paths()).startDriver();
            }
            return follow(journal);
        }

        private Ended follow(Journal journal) throws InterruptedException {
            if (noWait) {
                return end(journal, Result.STARTED, "It " + (abort ? "cleans up" : "goes on") + " by itself; follow it"
                        + " with " + Watcher.HOW_TO_FOLLOW + ".");
            }
            var watcher = new Watcher(active, status.node(), journal, !quiet, WalkOptions.this::say);
            var hint = new Thread(() -> System.err.println("quorate: interrupted, but it goes on; follow it with "
                    + Watcher.HOW_TO_FOLLOW + ", or end it with 'quorate drill --abort'"));
            Runtime.getRuntime().addShutdownHook(hint);
            try {
                var conclusion = watcher.follow();
                if (watcher.journal().overMs() > 0) {
                    start.see(watcher.journal());
                }
                return new Ended(watcher.journal(), conclusion, notes);
            } finally {
                withdraw(hint);
            }
        }
    }

    private static void withdraw(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The signal has ended the step too, and the hook runs already.
        }
    }

    private void printPlan(Journal journal, List<String> notes) {
        for (int index = 0; index < journal.steps().size(); index++) {
            say(index + 1 + ". " + journal.steps().get(index).words()
                    + journal.ending(index).map(WalkOptions::inBrackets).orElse(""));
        }
        notes.forEach(this::say);
    }

    /** The verdict tells why a step has failed. */
    private static String inBrackets(Journal.Ending end) {
        String detail = end.detail().isEmpty() ? "" : ": " + end.detail();
        return switch (end.outcome()) {
            case PASSED -> " (done" + detail + ")";
            case SKIPPED -> " (skipped" + detail + ")";
            case FAILED -> " (failed)";
            case STOPPED -> " (aborted" + detail + ")";
        };
    }

    private boolean isConfirmed() {
        return yes || Optional.ofNullable(System.console()).filter(Console::isTerminal)
                .map(terminal -> terminal.readLine("Go ahead? [y/N] "))
                .filter(answer -> answer.strip().matches("(?i)y|yes")).isPresent();
    }

    private void print(String cluster, Ended ended) throws IOException {
        var out = spec.commandLine().getOut();
        var report = WalkReport.of(ended.journal(), System.currentTimeMillis());
        var end = ended.conclusion();
        if (json) {
            out.print(new ReportText(report).json(cluster, end, ended.notes()));
        } else if (report.steps().stream().anyMatch(step -> step.endedMs() > 0) && end.result() != Result.PLANNED
                && end.result() != Result.REFUSED && end.result() != Result.STARTED) {
            out.println(new ReportText(report).text());
        }
        out.flush();
        if (end.result() == Result.PASSED) {
            Conclusion.untried(ended.journal()).ifPresent(this::say);
        }
        if (end.result().exitStatus() == 0) {
            say(end.message());
        } else {
            spec.commandLine().getErr().println(spec.qualifiedName() + ": " + Table.printable(end.message()));
        }
        if (html.isPresent()) {
            AtomicFile.write(html.get().toAbsolutePath(), new ReportPage(report).html(cluster, end).getBytes(UTF_8),
                    0644);
        }
    }
}
