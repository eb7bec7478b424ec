package org.quorate.tools.admin.node;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.quorate.api.rgmanager.OrderClient;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.config.ClusterConfig;
import org.quorate.health.ClusterStatus;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.admin.remote.NodeDaemons;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeStates;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.whatif.PredictorProcess;
import org.quorate.wire.RefusedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate start} and {@code quorate stop}. */
public abstract sealed class DaemonsCommand implements Callable<Integer> {
    /** A service takes as long to stop as its agents like. */
    private static final Duration STOP_LIMIT = Duration.ofDays(1);

    @Mixin
    private ChangeOptions options;

    @Parameters(paramLabel = "NODE", description = "By default this node.")
    private List<String> named = new ArrayList<>();

    @Option(names = "--all", description = "All nodes of cluster.conf.")
    private boolean all;

    /** For the console, which reaches the nodes through ricci. */
    @Option(names = "--suppose-reached", hidden = true)
    private boolean supposeReached;

    /** {@code quorate start}. */
    @Command(name = "start", description = "Start the cluster software on this node, on others, or on all.")
    public static final class Start extends DaemonsCommand {
        /** For picocli. */
        public Start() {}

        @Override
        PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException {
            var nodes = targets.nodes();
            var status = statusOf(paths);
            var idle = nodes.reached().stream().filter(node -> !nodes.managing().contains(node)).toList();
            var missed = new TreeMap<>(nodes.unreached());
            status.nodes().stream().filter(ClusterStatus.Node::rgmanager).forEach(node -> missed.remove(node.name()));
            if (idle.isEmpty() && !missed.isEmpty()) {
                throw new IOException("nothing was started. " + missed.firstEntry().getValue()
                        + ", or run 'quorate start' on " + String.join(", ", missed.keySet()));
            } else if (idle.isEmpty()) {
                return PlannedChange.none("The cluster software runs on " + String.join(", ", targets.names()) + ".");
            }
            var effect = Effect.NONE.noting("The cluster software starts on " + String.join(", ", idle) + ".");
            if (!targets.all() && !status.quorum().quorate()) {
                effect = effect.noting("Once the cluster has quorum, it may fence the nodes that are absent.");
            }
            for (String failure : missed.values()) {
                effect = effect.risking(failure + ". A majority that starts without it fences it");
            }
            var steps = options.steps();
            effect = effect.and(new NodeEffects(paths, targets.config(), steps).ofStart(idle, status));
            return new PlannedChange(effect, true, status.servicesKnown() || targets.includeSelf(), progress -> {
                steps.beginChanging();
                new NodeDaemons(steps).start(idle, nodes.reached(), false);
                requireAllReached(missed, "started on", idle);
            });
        }
    }

    /** {@code quorate stop}. */
    @Command(name = "stop", description = "Stop the cluster software on this node, on others, or on all.")
    public static final class Stop extends DaemonsCommand {
        private static final String IN_TURN = "Warning: a service may first move to a node that stops too, because ";

        /** For picocli. */
        public Stop() {}

        @Override
        PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException {
            var status = statusOf(paths);
            var nodes = targets.nodes();
            for (var unreached : nodes.unreached().entrySet()) {
                if (status.has(unreached.getKey()) || !status.member()) {
                    throw new IOException(unreached.getValue() + ", or name the other nodes");
                }
            }
            if (nodes.reached().isEmpty()) {
                throw new IOException("nothing was stopped. " + String.join(". ", nodes.unreached().values()));
            }
            var effect = Effect.NONE.noting("The cluster software stops on " + String.join(", ", nodes.reached())
                    + ", until 'quorate start' or the next boot.");
            // The members of a partition without quorum attend to no service.
            if (!nodes.members().isEmpty() && (status.quorum().quorate() || !status.member())) {
                effect = effect.and(new NodeEffects(paths, targets.config(), options.steps())
                        .ofStop(nodes, targets.all(), status));
            }
            boolean several = nodes.managing().size() > 1;
            if (several && !status.servicesKnown() && (status.quorum().quorate() || !status.member())) {
                effect = effect.noting(IN_TURN + "rgmanager does not run on this node; use another member");
            }
            var staying = status.nodes().stream().filter(ClusterStatus.Node::rgmanager).map(ClusterStatus.Node::name)
                    .filter(node -> !targets.names().contains(node)).findFirst();
            var handover = targets.includeSelf() && options.waits() && staying.isPresent()
                    ? Handover.of(paths, staying.get(), effect, options.settleWait()) : Optional.<Handover>empty();
            var steps = new NodeSteps(STOP_LIMIT, options.progress());
            return new PlannedChange(effect, !nodes.members().isEmpty(),
                    status.servicesKnown() && !targets.includeSelf(), progress -> {
                        steps.beginChanging();
                        var began = Clock.MONOTONIC.now();
                        if (several && status.servicesKnown()) {
                            endTogether(paths, targets, status).ifPresent(why -> progress.println(IN_TURN + why));
                        }
                        new NodeDaemons(steps).stopManagers(nodes.reached());
                        var trouble = handover.flatMap(one -> one.await(began, progress));
                        new NodeDaemons(steps).stopOthers(nodes.reached());
                        if (trouble.isPresent()) {
                            throw new IOException("the cluster software has stopped, but " + trouble.get()
                                    + "; to undo the change, run: quorate start " + String.join(" ", nodes.reached()));
                        }
                        requireAllReached(nodes.unreached(), "stopped on", nodes.reached());
                    });
        }

        /** Returns why the rgmanagers could not be told to end at one moment, if so. */
        private static Optional<String> endTogether(Paths paths, Targets targets, ClusterStatus status) {
            // The file on the disk may have an edit that was never applied, so the ids come from the cluster.
            var ids = status.nodes().stream().filter(node -> targets.nodes().managing().contains(node.name()))
                    .map(ClusterStatus.Node::id).toList();
            try {
                return Optional.of(new OrderClient(paths, ActiveConfig.PROGRAM).give(new ServiceOrder.ShutDown(ids)))
                        .filter(ended -> ended.result() != ServiceResult.SUCCESS).map(RgReply.Ended::why);
            } catch (RefusedException tooOld) {
                return Optional.of("rgmanager on this node is of an older release");
            } catch (IOException gone) {
                // One without services may exit before its answer has left.
                return Optional.of("rgmanager does not answer on this node").filter(_ -> !targets.includeSelf());
            }
        }
    }

    /** The nodes that are meant. */
    record Targets(ClusterConfig config, boolean all, boolean includeSelf, List<String> names, NodeStates nodes) {}

    private DaemonsCommand() {}

    abstract PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (all && !named.isEmpty()) {
            throw new WrongInput("give either --all or nodes");
        }
        return options.run(paths -> plan(paths, targets(paths), options));
    }

    private static void requireAllReached(Map<String, String> unreached, String done, List<String> reached)
            throws IOException {
        if (!unreached.isEmpty()) {
            throw new IOException("the cluster software has " + done + " " + String.join(", ", reached) + " only. "
                    + String.join(". ", unreached.values()));
        }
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
        return new Targets(config, all, self.filter(nodes::contains).isPresent(), nodes,
                supposeReached ? NodeStates.of(nodes, statusOf(paths)) : NodeStates.of(nodes, options.steps()));
    }
}
