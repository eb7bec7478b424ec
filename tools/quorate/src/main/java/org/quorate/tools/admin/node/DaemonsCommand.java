package org.quorate.tools.admin.node;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.quorate.config.ClusterConfig;
import org.quorate.health.ClusterStatus;
import org.quorate.prediction.PredictorProcess;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.ChangeWatch;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.admin.remote.NodeDaemons;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeStates;
import org.quorate.tools.admin.remote.NodeSteps;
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

    /**
     * For the console, which has the whole change predicted on one node, and then runs each phase on all nodes. The
     * first of the named nodes is this one.
     */
    @Option(names = "--own-part", hidden = true)
    private Optional<Integer> ownPhase = Optional.empty();

    /** {@code quorate start}. */
    @Command(name = "start", description = "Start the cluster software on this node, on others, or on all.")
    public static final class Start extends DaemonsCommand {
        /** For picocli. */
        public Start() {}

        @Override
        PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException {
            var nodes = targets.nodes();
            nodes.requireNoForeign("A cluster that starts without it may fence it");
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
                effect = effect.risking(Key.UNREACHED, failure + ". A majority that starts without it fences it");
            }
            var steps = options.steps();
            effect = effect.and(new NodeEffects(paths, targets.config(), steps).ofStart(idle, nodes.files(), status));
            return new PlannedChange(effect, true, status.servicesKnown() || targets.includeSelf(), progress -> {
                steps.beginChanging();
                new NodeDaemons(steps).start(idle, nodes.reached(), false);
                requireAllReached(missed, "started on", idle);
            });
        }

        /**
         * The first phase makes this node a member, and the second starts the other daemons. It does not wait for the
         * other nodes' rgmanagers: each node reports its own, and one that fails must not keep the others busy.
         */
        @Override
        void takeOwnPart(Paths paths, int phase, List<String> here, List<String> nodes, PrintWriter progress)
                throws IOException {
            var steps = NodeSteps.inCluster(paths, Duration.ofSeconds(NodeSteps.USUAL_SECONDS), progress);
            if (!NodeStates.of(here, steps).managing().isEmpty()) {
                return;
            }
            steps.beginChanging();
            if (phase == 1) {
                new NodeDaemons(steps).join(here);
            } else {
                new NodeDaemons(steps).startOthers(here, nodes, nodes.subList(0, 1), false);
            }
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
            nodes.requireNoForeign("To stop the other nodes, name them");
            for (var unreached : nodes.unreached().entrySet()) {
                if (status.has(unreached.getKey()) || !status.member()) {
                    throw new IOException(unreached.getValue() + ", or name the other nodes");
                }
            }
            if (nodes.reached().isEmpty()) {
                throw new IOException("nothing was stopped. " + String.join(". ", nodes.unreached().values()));
            }
            var effect = Effect.NONE.noting("The cluster software stops on " + String.join(", ", nodes.reached())
                    + ", until 'quorate start' or the next boot.").and(KernelStop.of(nodes, status::isHandsOff));
            // The members of a partition without quorum attend to no service.
            if (!nodes.members().isEmpty() && (status.quorum().quorate() || !status.member())) {
                effect = effect.and(new NodeEffects(paths, targets.config(), options.steps())
                        .ofStop(nodes, targets.all(), status));
            }
            if (nodes.managing().size() > 1 && !status.servicesKnown()
                    && (status.quorum().quorate() || !status.member())) {
                effect = effect.noting(IN_TURN + "rgmanager does not run on this node; use another member");
            }
            var staying = status.nodes().stream().filter(ClusterStatus.Node::rgmanager).map(ClusterStatus.Node::name)
                    .filter(node -> !targets.names().contains(node)).findFirst();
            var moving = effect.services().stream().filter(one -> one.interrupted() && !one.stranded())
                    .map(one -> ServiceName.parse(one.name())).toList();
            var reporter = staying.filter(_ -> targets.includeSelf() && options.waits() && !moving.isEmpty());
            var settle = options.settleWait();
            var steps = NodeSteps.inCluster(paths, STOP_LIMIT, options.progress());
            return new PlannedChange(effect, !nodes.members().isEmpty(),
                    status.servicesKnown() && !targets.includeSelf(), progress -> {
                        steps.beginChanging();
                        var watch = new ChangeWatch(paths, settle, Touched.ofServices(moving), Clock.MONOTONIC.now());
                        endTogether(paths, nodes, targets.includeSelf(), status)
                                .ifPresent(why -> progress.println(IN_TURN + why));
                        new NodeDaemons(steps).stopManagers(nodes.reached());
                        var trouble = reporter.isEmpty() ? Optional.<String>empty()
                                : watch.awaitThrough(reporter.get(), progress);
                        new NodeDaemons(steps).stopOthers(nodes.reached());
                        if (trouble.isPresent()) {
                            throw new IOException("the cluster software has stopped, but " + trouble.get()
                                    + "; to undo the change, run: quorate start " + String.join(" ", nodes.reached()));
                        }
                        requireAllReached(nodes.unreached(), "stopped on", nodes.reached());
                    });
        }

        /** The first phase stops the services, and the second the other daemons. */
        @Override
        void takeOwnPart(Paths paths, int phase, List<String> here, List<String> nodes, PrintWriter progress)
                throws IOException {
            var steps = NodeSteps.inCluster(paths, STOP_LIMIT, progress);
            steps.beginChanging();
            if (phase == 1) {
                // The order fails if that of another node came first, which does no harm.
                var status = statusOf(paths);
                endTogether(paths, NodeStates.of(nodes, status), true, status);
                new NodeDaemons(steps).stopManagers(here);
            } else {
                new NodeDaemons(steps).stopOthers(here);
            }
        }

        /** Tells several rgmanagers to end at one moment, if this node's can pass that on. Returns why it failed. */
        private static Optional<String> endTogether(Paths paths, NodeStates nodes, boolean includeSelf,
                ClusterStatus status) {
            if (nodes.managing().size() < 2 || !status.servicesKnown()) {
                return Optional.empty();
            }
            // The file on the disk may have an edit that was never applied, so the ids come from the cluster.
            var ids = status.nodes().stream().filter(node -> nodes.managing().contains(node.name()))
                    .map(ClusterStatus.Node::id).toList();
            try {
                return Optional.of(new OrderClient(paths, ActiveConfig.PROGRAM).give(new ServiceOrder.ShutDown(ids)))
                        .filter(ended -> ended.result() != ServiceResult.SUCCESS).map(RgReply.Ended::why);
            } catch (IOException gone) {
                // An rgmanager without services may exit before its answer has left.
                return Optional.of("rgmanager does not answer on this node").filter(_ -> !includeSelf);
            }
        }
    }

    /** The nodes that are meant. */
    record Targets(ClusterConfig config, boolean all, boolean includeSelf, List<String> names, NodeStates nodes) {
        Targets withoutForeign() {
            return new Targets(config, all, includeSelf,
                    names.stream().filter(node -> !nodes.foreign().contains(node)).toList(), nodes.withoutForeign());
        }
    }

    private DaemonsCommand() {}

    abstract PlannedChange plan(Paths paths, Targets targets, ChangeOptions options) throws IOException;

    /** Takes the steps of one phase {@code here}, while the other {@code nodes} take theirs. */
    abstract void takeOwnPart(Paths paths, int phase, List<String> here, List<String> nodes, PrintWriter progress)
            throws IOException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (all && !named.isEmpty()) {
            throw new WrongInput("give either --all or nodes");
        }
        return ownPhase.isPresent() ? options.runPart(paths -> ownPart(paths, ownPhase.get()))
                : options.run(paths -> plan(paths, targets(paths, all, named, supposeReached, options), options));
    }

    /** The console shows only the message of a failure, so the message includes what the steps have printed. */
    private PlannedChange ownPart(Paths paths, int phase) throws IOException {
        if (named.isEmpty()) {
            throw new WrongInput("'--own-part' needs the nodes, beginning with this one");
        }
        if (!Files.isWritable(paths.clusterConf().getParent())) {
            throw new IOException("nothing was changed; run it as root");
        }
        var here = List.of(new NodeShell(named.getFirst()).isThisMachine() ? named.getFirst() : "localhost");
        return new PlannedChange(Effect.NONE, true, false, _ -> {
            var printed = new StringWriter();
            try {
                takeOwnPart(paths, phase, here, named, new PrintWriter(printed));
            } catch (IOException failed) {
                throw new IOException(printed.toString().lines().reduce("", (_, last) -> last.strip() + "; ")
                        + failed.getMessage(), failed);
            }
        });
    }

    private static void requireAllReached(Map<String, String> unreached, String done, List<String> reached)
            throws IOException {
        if (!unreached.isEmpty()) {
            throw new IOException("the cluster software has " + done + " " + String.join(", ", reached) + " only. "
                    + String.join(". ", unreached.values()));
        }
    }

    static ClusterStatus statusOf(Paths paths) {
        return HealthReport.ofPresent(paths, PredictorProcess.PATIENT, System.currentTimeMillis()).status();
    }

    static Targets targets(Paths paths, boolean all, List<String> named, boolean supposeReached, ChangeOptions options)
            throws IOException {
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
