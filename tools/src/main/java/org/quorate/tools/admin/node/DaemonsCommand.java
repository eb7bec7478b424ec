package org.quorate.tools.admin.node;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.quorate.config.ClusterConfig;
import org.quorate.health.ClusterStatus;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.admin.remote.NodeDaemons;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.whatif.PredictorProcess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate start} and {@code quorate stop}. */
public abstract sealed class DaemonsCommand implements Callable<Integer> {
    /** A service takes as long to stop as its agents like. */
    private static final Duration STOP_LIMIT = Duration.ofDays(1);
    private static final String RUNS = "runs";
    private static final String PROBE = "! cman_tool status >/dev/null 2>&1 || echo member\n"
            + "! [ -S /run/cluster/rgmanager.sock ] || echo " + RUNS;

    @Mixin
    private ChangeOptions options;

    @Parameters(paramLabel = "NODE", description = "By default this node.")
    private List<String> named = new ArrayList<>();

    @Option(names = "--all", description = "All nodes of cluster.conf.")
    private boolean all;

    /** {@code quorate start}. */
    @Command(name = "start", description = "Start the cluster software on this node, on others, or on all.")
    public static final class Start extends DaemonsCommand {
        /** For picocli. */
        public Start() {}

        @Override
        PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException {
            var idle = targets.reached().stream().filter(node -> !targets.managing().contains(node)).toList();
            if (idle.isEmpty() && targets.unreached().isEmpty()) {
                return PlannedChange.none("The cluster software runs on " + String.join(", ", targets.reached()) + ".");
            }
            var effect = Effect.NONE.noting("The cluster software starts on " + String.join(", ", idle) + ".");
            if (!targets.all() && !statusOf(paths).quorum().quorate()) {
                effect = effect.noting("Once the cluster has quorum, it may fence the nodes that are absent.");
            }
            for (String failure : targets.unreached().values()) {
                effect = effect.risking(failure + ". A majority that starts without it fences it");
            }
            var steps = options.steps();
            return new PlannedChange(effect, true, targets.reached().contains(targets.self()), _ -> {
                steps.beginChanging();
                new NodeDaemons(steps).start(idle, targets.reached(), false);
            });
        }
    }

    /** {@code quorate stop}. */
    @Command(name = "stop", description = "Stop the cluster software on this node, on others, or on all.")
    public static final class Stop extends DaemonsCommand {
        /** For picocli. */
        public Stop() {}

        @Override
        PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException {
            var status = statusOf(paths);
            for (var unreached : targets.unreached().entrySet()) {
                if (status.has(unreached.getKey()) || !status.member()) {
                    throw new IOException(unreached.getValue() + ", or name the other nodes");
                }
            }
            if (targets.reached().isEmpty()) {
                return PlannedChange.none("None of these nodes is a member.");
            }
            var leaving = targets.reached().stream().filter(status::has).toList();
            var effect = Effect.NONE.noting("The cluster software stops on " + String.join(", ", targets.reached())
                    + ", until 'quorate start' or the next boot.");
            if (status.quorum().quorate() && !leaving.isEmpty()) {
                var loss = ActiveConfig.read(paths).effectOfStop(leaving);
                effect = effect.and(targets.all() ? new Effect(List.of(), loss.services(), List.of())
                        .meaningToStop(_ -> true) : loss);
            } else if (!status.member() && !targets.all() && targets.members().stream().anyMatch(
                    targets.reached()::contains)) {
                effect = effect.and(Effect.unknown("this node is not a member"));
            }
            var steps = new NodeSteps(STOP_LIMIT, options.progress());
            return new PlannedChange(effect, !targets.members().isEmpty(),
                    status.servicesKnown() && !targets.reached().contains(targets.self()), _ -> {
                        steps.beginChanging();
                        new NodeDaemons(steps).stop(targets.reached());
                    });
        }
    }

    /**
     * The nodes that are meant.
     *
     * @param self      this node's name; empty if it is none of cluster.conf
     * @param members   those of the reached ones on which cmand runs
     * @param managing  those on which rgmanager runs
     * @param unreached the others, each with the reason
     */
    record Targets(boolean all, String self, List<String> reached, List<String> members, List<String> managing,
            SortedMap<String, String> unreached) {}

    private DaemonsCommand() {}

    abstract PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (all && !named.isEmpty()) {
            throw new WrongInput("give either --all or nodes");
        }
        return options.run(paths -> plan(paths, targets(paths), options));
    }

    private static ClusterStatus statusOf(Paths paths) {
        return HealthReport.ofPresent(paths, PredictorProcess.PATIENT, System.currentTimeMillis()).status();
    }

    private Targets targets(Paths paths) throws IOException {
        if (!Files.isReadable(paths.clusterConf())) {
            throw new IOException("cannot read " + paths.clusterConf() + "; run it as root on a node, or create a"
                    + " cluster with 'quorate setup'");
        }
        var config = ClusterConfig.read(paths.clusterConf()).toStart().orRefuse(paths.clusterConf().toString());
        var names = new Names(config.root());
        for (String node : named) {
            names.node(node);
        }
        var self = names.nodes().stream().filter(node -> new NodeShell(node).isThisMachine()).findFirst();
        var nodes = all ? names.nodes() : !named.isEmpty() ? named.stream().distinct().toList()
                : List.of(self.orElseThrow(() -> new WrongInput("this machine is no node; name one")));
        var results = options.steps().runOn(nodes, PROBE, "");
        var unreached = new TreeMap<String, String>();
        results.forEach(result -> NodeSteps.failures(List.of(result), NodeSteps::needsSsh)
                .forEach(failure -> unreached.put(result.getKey(), failure)));
        Function<String, List<String>> saying = word -> results.stream()
                .filter(result -> result.getValue().out().lines().anyMatch(word::equals))
                .map(Map.Entry::getKey).toList();
        return new Targets(all, self.orElse(""), nodes.stream().filter(node -> !unreached.containsKey(node)).toList(),
                saying.apply("member"), saying.apply(RUNS), unreached);
    }
}
