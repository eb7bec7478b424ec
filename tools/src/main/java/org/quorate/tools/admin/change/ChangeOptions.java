package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeSteps;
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

    @Option(names = "--force", description = "Go ahead although a service would stay down, or despite a warning.")
    private boolean force;

    @Option(names = "--json", description = "Print the effect and the outcome as JSON.")
    private boolean json;

    @Option(names = "--no-wait", description = "Do not wait until the cluster has settled.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "TIME", description = "The limit of that wait; 10m by default.")
    private Optional<String> timeout = Optional.empty();

    /** Makes the change, or says why it cannot. */
    @FunctionalInterface
    public interface Planner {
        /** Changes nothing yet. */
        PlannedChange plan(Paths paths) throws IOException, InterruptedException;
    }

    /** For picocli. */
    public ChangeOptions() {}

    /** Where the steps are told: standard output, unless that is for JSON. */
    public PrintWriter progress() {
        return json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }

    /** For the steps that run on other nodes. */
    public NodeSteps steps() throws WrongInput {
        var usual = Duration.ofSeconds(NodeSteps.USUAL_SECONDS);
        return new NodeSteps(timeout.isEmpty() ? usual : Collections.max(List.of(usual, settleWait().limit())),
                progress());
    }

    /** The wait until the cluster has settled, with the user's limit. */
    public SettleWait settleWait() throws WrongInput {
        try {
            return SettleWait.of(true, timeout).orElseThrow();
        } catch (IllegalArgumentException wrong) {
            throw new WrongInput(wrong.getMessage());
        }
    }

    /** Plans a change and takes it through its course. Returns the exit status. */
    public int run(Planner planner) throws IOException, InterruptedException {
        var wait = settleWait();
        var paths = Paths.ofSystem();
        var change = planner.plan(paths);
        var end = new ChangeRun(dryRun, force, progress()).run(change, noWait ? Optional.empty() : Optional.of(() -> {
            var ended = wait.await(paths, ActiveConfig.PROGRAM, System.err);
            return new ChangeRun.End(ended.result() == ServiceResult.SUCCESS ? ChangeRun.Result.DONE
                    : ChangeRun.Result.UNSETTLED,
                    wait.inWords(ended.result()) + (ended.why().isEmpty() ? "." : ": " + ended.why()));
        }));
        if (end.result().exitStatus() == 0) {
            progress().println(end.message());
        } else {
            spec.commandLine().getErr().println(spec.qualifiedName() + ": " + end.message());
        }
        if (json) {
            spec.commandLine().getOut().print(end.json(change));
            spec.commandLine().getOut().flush();
        }
        return end.result().exitStatus();
    }
}
