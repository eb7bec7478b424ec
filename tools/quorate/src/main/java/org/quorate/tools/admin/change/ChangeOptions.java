package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.quorate.health.ClusterStatus;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.tools.cli.Display;
import org.quorate.tools.cli.Table;
import org.quorate.tools.given.GivenCommands;
import org.quorate.tools.service.SettleWait;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that each changing command of {@code quorate} has. */
public final class ChangeOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = {"-n", "--dry-run"}, description = "Only print the predicted effect.")
    private boolean dryRun;

    @Option(names = {"-y", "--yes"}, description = "Confirm what only you can know. It overrides no objection.")
    private boolean yes;

    @Option(names = "--override", paramLabel = "KEY", split = ",", completionCandidates = Keys.class,
            description = "Go ahead despite the objections with this key, which a refusal names.")
    private List<String> overridden = new ArrayList<>();

    @Option(names = "--force", description = "Confirm, and override every objection, even an unexpected one.")
    private boolean force;

    @Option(names = "--json", description = "Print the effect and the outcome as JSON.")
    private boolean json;

    @Option(names = "--no-wait", description = "Do not wait until the services have passed a check.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "TIME", description = "The limit of that wait; 10m by default.")
    private Optional<String> timeout = Optional.empty();

    @Option(names = "--undo-on-failure", description = "Also take the change back at that limit, or with replicas.")
    private boolean undoes;

    @Option(names = "--no-undo", description = "Keep the change if a service fails; by default it is taken back.")
    private boolean noUndo;

    /** Makes the change, or says why it cannot. */
    @FunctionalInterface
    public interface Planner {
        /** Changes nothing yet. */
        PlannedChange plan(Paths paths) throws IOException, InterruptedException;
    }

    /** The completions of {@code --override}. */
    static final class Keys implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Consent.words().iterator();
        }
    }

    /** For picocli. */
    public ChangeOptions() {}

    /** Where the steps are told: standard output, unless that is for JSON. */
    public PrintWriter progress() {
        return json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }

    /** Whether the user has overridden the objections of this kind. */
    public boolean overrides(Key key) throws WrongInput {
        return consent().covers(key);
    }

    private Consent consent() throws WrongInput {
        var named = Consent.of(yes, overridden);
        return force ? Consent.ALL : named;
    }

    /** For the steps that run on other nodes. */
    public NodeSteps steps() throws WrongInput {
        var usual = Duration.ofSeconds(NodeSteps.USUAL_SECONDS);
        return NodeSteps.inCluster(Paths.ofSystem(),
                timeout.isEmpty() ? usual : Collections.max(List.of(usual, settleWait().limit())), progress());
    }

    /** Whether the user wants to wait for the services. */
    public boolean waits() {
        return !noWait;
    }

    /** The wait until the cluster has settled, with the user's limit. */
    public SettleWait settleWait() throws WrongInput {
        return settleWait(timeout);
    }

    /** The same for another command's {@code --timeout}. */
    public static SettleWait settleWait(Optional<String> timeout) throws WrongInput {
        try {
            return SettleWait.of(true, timeout).orElseThrow();
        } catch (IllegalArgumentException wrong) {
            throw new WrongInput(wrong.getMessage());
        }
    }

    /** Plans a change and takes it through its course. Returns the exit status. */
    public int run(Planner planner) throws IOException, InterruptedException {
        return runPart(paths -> new OpenWalk(paths).objectTo(planner.plan(paths), spec.qualifiedName()));
    }

    /** Runs one part of a change that has been accepted as a whole. Returns the exit status. */
    public int runPart(Planner planner) throws IOException, InterruptedException {
        var wait = settleWait();
        var consent = consent();
        var paths = Paths.ofSystem();
        if (undoes && noWait) {
            throw new WrongInput("'--undo-on-failure' has to wait for the result; leave out '--no-wait'");
        }
        if (undoes && noUndo) {
            throw new WrongInput("give either '--undo-on-failure' or '--no-undo'");
        }
        var planned = planner.plan(paths);
        var change = FrozenMounts.objectTo(SilentNodes.read(paths).objectTo(planned), paths);
        if (undoes && change.changes() && change.undo().isEmpty()) {
            progress().println("Note: this change cannot be undone by one command.");
        }
        var run = new ChangeRun(dryRun, consent, undoing(change, paths), paths, progress(),
                json || Display.alsoShowsErrors());
        var end = run.run(recorded(change, paths), noWait ? Optional.empty()
                : Optional.of(touched -> new ChangeWatch(paths, wait, touched, Clock.MONOTONIC.now())));
        if (end.result().exitStatus() == 0) {
            progress().println(end.message());
        } else {
            spec.commandLine().getErr().println(spec.qualifiedName() + ": " + Table.printable(end.message()));
        }
        if (json) {
            spec.commandLine().getOut().print(end.json(change));
            spec.commandLine().getOut().flush();
        }
        return end.result().exitStatus();
    }

    private Undoing undoing(PlannedChange change, Paths paths) {
        if (undoes) {
            return new Undoing.Always(status(paths));
        }
        return noUndo || noWait || dryRun || change.undo().isEmpty() ? Undoing.NEVER : status(paths)
                .<Undoing>map(before -> new Undoing.IfSafe(before, () -> status(paths))).orElse(Undoing.NEVER);
    }

    private static Optional<ClusterStatus> status(Paths paths) {
        try {
            return Optional.of(ActiveConfig.read(paths).status());
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /** Makes a change enter the record of events if the gate lets it act. */
    private PlannedChange recorded(PlannedChange change, Paths paths) {
        return !change.changes() ? change : new PlannedChange(change.effect(), true, change.settles(), out -> {
            new GivenCommands(paths).record(spec.qualifiedName());
            change.action().run(out);
        }, change.undo(), change.goal());
    }
}
