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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockSession;
import org.quorate.health.ClusterStatus;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.OpenWalk;
import org.quorate.tools.admin.change.Patience;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.report.Redaction;
import org.quorate.tools.admin.walk.Conclusion.Result;
import org.quorate.tools.ccs.Login;
import org.quorate.tools.cli.Table;
import org.quorate.tools.service.Seconds;
import org.quorate.walk.Journal;
import org.quorate.walk.PastWalks;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkReport;
import org.quorate.walk.WalkStore;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.WalkNote;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a walk, and its course from the plan to the report. */
public final class WalkOptions {
    /** A process that has just been killed takes a moment to lose its lock. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(3);
    /** For a node that is just joining, or a replica that is catching up. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(10);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;
    @Option(names = {"-n", "--dry-run"}, description = "Only print the plan.")
    private boolean dryRun;
    @Option(names = "--force", description = "Go ahead without a question. It overrides no warning.")
    private boolean force;
    @Option(names = "--node", paramLabel = "NODE", description = "Only this node; may be repeated.")
    private List<String> nodes = new ArrayList<>();
    @Option(names = "--abort", description = "End an unfinished drill or patch, and take back what it has changed.")
    private boolean abort;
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

    boolean aborts() {
        return abort;
    }

    private PrintWriter progress() {
        return json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }

    private void say(String line) {
        progress().println(Table.printable(line));
    }

    /** Returns the exit status. */
    int run(WalkMode mode, List<String> services, List<String> command) throws IOException,
            InterruptedException {
        var terms = terms();
        if (html.filter(file -> Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || !Files.isWritable(file.toAbsolutePath().getParent()))
                .isPresent()) {
            throw new WrongInput("cannot write " + html.get() + "; name a file in a folder that exists");
        }
        var active = ActiveConfig.read(Paths.ofSystem());
        for (String node : nodes) {
            active.node(node);
        }
        var status = active.quorateStatus();
        Ended ended;
        try (var session = LockSession.open(active.paths().socket("dlmd"), WalkNote.ATTRIBUTE, 0, _ -> { });
                var _ = session.tryAcquire("walk", LockMode.EX, LOCK_WAIT).orElseThrow(() ->
                        new IOException("a drill or patch is running, or waits for its confirmation;"
                                + " wait for it, or end it with Ctrl-C"))) {
            ended = walk(active, status, new WalkRequest(mode, services, nodes, command), terms);
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
        print(status.cluster(), ended);
        return ended.conclusion().result().exitStatus();
    }

    private Journal.Terms terms() throws WrongInput {
        try {
            return new Journal.Terms(ChangeOptions.settleWait(timeout).limit(), Seconds.parse("--hold", hold), false,
                    Login.ofCaller());
        } catch (IllegalArgumentException wrong) {
            throw new WrongInput(wrong.getMessage());
        }
    }

    private record Ended(Journal journal, Conclusion conclusion, List<String> notes) {}

    private Ended walk(ActiveConfig active, ClusterStatus status, WalkRequest request, Journal.Terms terms)
            throws IOException, InterruptedException {
        var store = new WalkStore(WalkStore.Values.of(active.paths()));
        var unfinished = store.read();
        if (!abort && unfinished.filter(old -> !old.digest().equals(request.digest())).isPresent()) {
            throw new IOException("'quorate " + unfinished.get().command() + "' has not finished; repeat exactly that"
                    + " command to continue it, or end it with 'quorate drill --abort'");
        }
        var planned = abort || unfinished.isPresent() ? new WalkPlanner.Planned(List.of(), List.of())
                : new WalkPlanner(active, status, request).plan();
        var journal = unfinished.orElseGet(() -> Journal.of(request.words(), request.digest(), planned.steps(),
                System.currentTimeMillis()));
        journal.agree(terms);
        var scrub = Redaction.of(active.paths(), active.draft().bytes());
        BiFunction<Result, String, Ended> ending = (result, message) ->
                new Ended(journal, new Conclusion(result, scrub.apply(message).strip()), planned.notes());
        if (!abort) {
            printPlan(journal, planned.notes());
            // With --force, the output may go to a log, and the command may hold a password.
            if (!force && !request.command().isEmpty()) {
                say("The command is: " + request.script());
            }
            requireShells(journal);
            var obstacle = unfinished.isPresent() ? Optional.<String>empty()
                    : new Patience(FIRST_WAIT).await(new Wellness(active.paths(), journal)::obstacle);
            if (obstacle.isPresent()) {
                return ending.apply(Result.FAILED, "nothing was changed, because " + obstacle.get()
                        + "; 'quorate check' says what to do");
            }
        }
        if (dryRun || journal.steps().isEmpty() && unfinished.isEmpty()) {
            return ending.apply(Result.PLANNED, dryRun ? "Nothing was changed." : "There is nothing to do.");
        } else if (!abort && !isConfirmed()) {
            return ending.apply(Result.REFUSED, "nothing was changed; confirm on a terminal, or add --force");
        }
        var ledger = new Ledger(journal, store, System::currentTimeMillis);
        var watch = new OutageWatch(journal);
        try (var _ = ServiceFeed.start(active, journal, watch)) {
            return finish(new Walk(ledger, new StepActions(active.paths(), request.script(), ledger, watch, scrub,
                    progress()), status.node(), this::say), ending);
        }
    }

    private Ended finish(Walk walk, BiFunction<Result, String, Ended> ending) throws InterruptedException {
        var journal = walk.ledger().journal();
        String again = "quorate " + journal.command();
        var hint = new Thread(() -> System.err.println("quorate: interrupted; repeat the command on any member to"
                + " continue, or clean up with 'quorate drill --abort'"));
        Runtime.getRuntime().addShutdownHook(hint);
        try {
            if (abort) {
                journal.abort();
                walk.ledger().save("it was aborted, and has yet to clean up");
            }
            walk.run();
            new PastWalks(Paths.ofSystem()).keep(journal);
            WalkStore.Values.of(Paths.ofSystem()).write("", OpenWalk.ADOPTED, "");
            walk.ledger().store().delete();
        } catch (Walk.Elsewhere own) {
            return ending.apply(Result.UNFINISHED, own.getMessage() + "; to continue, run on another member: " + again);
        } catch (IOException unstored) {
            return ending.apply(Result.FAILED, Stream.concat(journal.failures().stream(),
                    Stream.of(unstored.getMessage()))
                    .collect(Collectors.joining("; ")) + "; to continue, run on any member: " + again);
        } finally {
            withdraw(hint);
        }
        var conclusion = Conclusion.of(journal);
        return ending.apply(conclusion.result(), conclusion.message());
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
                    + journal.ending(index)
                    .map(end -> end.outcome() == Journal.Outcome.FAILED ? " (failed)" : " (done)").orElse(""));
        }
        notes.forEach(this::say);
    }

    /** A node whose step has begun may be rebooting. */
    private static void requireShells(Journal journal) throws IOException {
        var reached = new HashSet<String>();
        for (int index = 0; index < journal.steps().size() && journal.failures().isEmpty(); index++) {
            var step = journal.steps().get(index);
            boolean needed = step.subject().isEmpty() && (step.fences() || step.patches());
            if (needed && journal.ending(index).isEmpty() && reached.add(step.node())
                    && journal.beginning(index).isEmpty()) {
                new NodeScripts(step.node()).requireReachable();
            }
        }
    }

    private boolean isConfirmed() {
        return force || Optional.ofNullable(System.console()).filter(Console::isTerminal)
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
                && end.result() != Result.REFUSED) {
            out.println(new ReportText(report).text());
        }
        out.flush();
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
