package org.quorate.tools.admin.node;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.NodeConfig.Drain;
import org.quorate.config.xml.Problem;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.health.ClusterStatus;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.tools.FenceNode;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.FrozenMounts;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.OpenWalk;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.remote.NodeDaemons;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.tools.admin.setup.KernelPortRules;
import org.quorate.tools.admin.setup.Newcomer;
import org.quorate.tools.fence.LocalAgents;

/** The changes of one node of a quorate cluster, each with its prediction. */
public final class NodeChanges {
    private static final Duration IDENTITY_WAIT = Duration.ofSeconds(3);

    private final ActiveConfig active;
    private final NodeDrafts drafts;
    private final ClusterStatus status;
    private final NodeSteps steps;
    private final NodeEffects effects;

    /** Reads the state of the cluster. */
    public NodeChanges(Paths paths, NodeSteps steps) throws IOException {
        this(ActiveConfig.read(paths), steps);
    }

    /** The same for a cluster.conf that has just been read. */
    public NodeChanges(ActiveConfig active, NodeSteps steps) throws IOException {
        var paths = active.paths();
        this.active = active;
        drafts = new NodeDrafts(active.draft(), AgentCatalogue.of(paths)::metadataIfInstalled);
        status = active.quorateStatus();
        this.steps = steps;
        effects = new NodeEffects(paths, active.config(), steps);
    }

    /** Drains a node, or resumes it. */
    public PlannedChange drain(String node, boolean drained) throws IOException {
        var change = update(node, drained ? Drain.HARD : Drain.NONE).plan();
        return change.with(change.effect().touching(Touched.ofNodes(List.of(active.node(node).id()))));
    }

    /** Drains a node in some way. The effect is that of a hard drain, so it objects if a service could not leave. */
    public PlannedChange drainAs(String node, Drain kind) throws IOException {
        var hard = drain(node, true);
        return new PlannedChange(hard.effect(), hard.changes(), hard.settles(),
                progress -> update(node, kind).apply(false, progress));
    }

    private ConfigChange update(String node, Drain drain) throws WrongInput {
        return new ConfigChange(active, drafts.drained(node, drain),
                "quorate node " + (drain == Drain.NONE ? "resume" : "drain"));
    }

    /** Drains or resumes a node for an administrator, whose drain no open walk lifts. */
    PlannedChange drainByHand(String node, boolean drained) throws IOException {
        var change = drain(node, drained);
        // The end of one instance interrupts no service, but waits for frozen files all the same.
        var frozen = drained && change.changes() ? FrozenMounts.read(active.paths()).effect() : Effect.NONE;
        return new PlannedChange(change.effect().and(frozen), change.changes(), change.settles(), progress -> {
            change.action().run(progress);
            new OpenWalk(active.paths()).adopt(node, drained);
        }).undoneBy(paths -> new NodeChanges(paths, steps).drainByHand(node, !drained),
                "node", drained ? "resume" : "drain", node);
    }

    /** Changes a node's drain without a prediction or a wait. */
    public void drainAtOnce(String node, Drain drain) throws IOException {
        var change = update(node, drain);
        if (!change.isActive()) {
            change.apply(false, new PrintWriter(Writer.nullWriter()));
        }
    }

    /** A node that cluster.conf has already gets the remaining steps. */
    PlannedChange add(String node, Optional<String> altname, Map<String, String> fenceValues, boolean forced)
            throws IOException, InterruptedException {
        requireHostName(node);
        if (status.nodes().stream().anyMatch(one -> one.name().equals(node) && one.rgmanager())) {
            return PlannedChange.none(node + " is a member already.");
        }
        requireSettled(node);
        var change = new ConfigChange(active, active.config().node(node).isPresent() ? active.draft()
                : drafts.add(node, altname, fenceValues), "quorate node add");
        var update = change.plan();
        var newcomer = newcomer(node, change, node);
        newcomer.check(forced);
        var joining = effects.ofJoin(node, Plan.update(change.isActive() ? new byte[0] : change.next()));
        return update.then(PlannedChange.of(joining.noting(node + " gets the key, and starts now and at boot."), _ -> {
            steps.beginChanging();
            newcomer.admit();
        }));
    }

    PlannedChange remove(String node) throws IOException {
        requireOther(node);
        var change = new ConfigChange(active, drafts.remove(node), "quorate node remove");
        var retirement = retire(node, change, List.of(), List.of());
        return PlannedChange.of(retirement.effect(), progress -> {
            retirement.action().run(progress);
            new KernelPortRules(active.config(), membersWithout(node), steps).dismiss(node);
        });
    }

    PlannedChange rename(String node, String name) throws IOException {
        requireOther(node);
        requireHostName(name);
        var change = new ConfigChange(active, drafts.rename(node, name), "quorate node rename");
        var newcomer = newcomer(name, change, node);
        int id = active.node(node).id();
        var banned = active.orders().standing().bans().stream().filter(ban -> ban.node() == id).toList();
        var copy = new Plan.Step(Plan.Action.COPY_BANS, "", node,
                change.draft().names().node(name).attribute("nodeid").orElseThrow());
        var retirement = retire(node, change, banned.isEmpty() ? List.of() : List.of(copy), List.of(name));
        var effect = Effect.NONE.noting("The machine then joins as " + name + ".");
        for (var ban : banned) {
            effect = effect.noting(ban.service() + " stays banned from it.");
        }
        newcomer.checkIsMachineOf(node);
        return retirement.then(PlannedChange.of(effect, _ -> newcomer.admit()));
    }

    /** The node loses its files before the update, so that it cannot start by the votes of the old one. */
    private PlannedChange retire(String node, ConfigChange change, List<Plan.Step> orders, List<String> joining)
            throws IOException {
        requireSettled(node);
        var reached = steps.runOn(List.of(node), "true", "");
        var unreached = NodeSteps.failures(reached, NodeSteps::needsSsh);
        if (!unreached.isEmpty() && status.has(node)) {
            throw new IOException(unreached.getFirst());
        }
        var effect = change.ofFile().and(effects.here(new NodePlan(status.has(node) ? List.of(node) : List.of(),
                new Plan(change.next(), orders), joining, false)));
        effect = unreached.isEmpty() ? effect.noting(node + " stops, and loses the key and the cluster's records.")
                : effect.risking(Key.UNREACHED, reached.getFirst().getValue().isForeign()
                        ? unreached.getFirst() + ". That machine would be left as it is"
                        : node + " cannot be reached, and must never boot with its old files");
        return PlannedChange.of(effect, progress -> {
            steps.beginChanging();
            if (unreached.isEmpty()) {
                new NodeDaemons(steps).stop(List.of(node));
                new NodeDaemons(steps).forget(node);
            }
            for (var order : orders) {
                active.orders().take(order, progress);
            }
            // Of two nodes, ccsd fears only that the absent one starts by its old file.
            change.apply(active.config().cman().twoNode(), progress);
        });
    }

    PlannedChange fence(String node) throws IOException {
        requireOther(node);
        if (!status.has(node)) {
            requireNotForeign(node);
        }
        var effect = Effect.NONE.noting(node + " is fenced without a shutdown.");
        return PlannedChange.of(effect.and(status.has(node) ? active.effectOfFailure(node)
                : LostNode.effectOfFencing(status, node, active.config().cman().twoNode())), _ -> {
                    if (new FenceNode(LocalAgents.begin(ActiveConfig.PROGRAM), System.err, System.err)
                            .run(List.of(node)) != 0) {
                        throw new IOException(node + " was not fenced; 'quorate fence test' tests its devices");
                    }
                });
    }

    /** Only an answer counts: a node that needs fencing is mostly silent. */
    private void requireNotForeign(String node) throws IOException {
        var answers = NodeSteps.inCluster(active.paths(), IDENTITY_WAIT).runOn(List.of(node), "true", "");
        if (answers.getFirst().getValue().isForeign()) {
            throw new IOException("nothing was changed. " + NodeSteps.failures(answers, _ -> "").getFirst());
        }
    }

    private Newcomer newcomer(String node, ConfigChange change, String without) throws IOException {
        return new Newcomer(node, membersWithout(without), change.isActive() ? active.draft().bytes() : change.next(),
                steps);
    }

    /** This node comes first. */
    private List<String> membersWithout(String node) {
        return status.nodes().stream().map(ClusterStatus.Node::name)
                .filter(name -> status.has(name) && !name.equals(node))
                .sorted(Comparator.comparing(name -> !name.equals(status.node()))).toList();
    }

    /** A node that may still run services must neither leave cluster.conf nor join without its records. */
    private void requireSettled(String node) throws IOException {
        if (!status.servicesKnown()) {
            throw new IOException("rgmanager does not answer on this node; use another member");
        }
        if (status.isHandsOff(node)) {
            throw new IOException(node + " is paused, so its services run without its daemons; first run"
                    + " 'quorate resume " + node + "'");
        }
        if (status.nodes().stream().anyMatch(one -> one.name().equals(node) && one.lost())) {
            throw new IOException(node + " has failed and is not fenced yet; 'quorate status' says what to do");
        }
    }

    private void requireOther(String node) throws WrongInput {
        active.node(node);
        if (node.equals(status.node())) {
            throw new WrongInput("this is " + node + "; run the command on another member");
        }
    }

    private static void requireHostName(String name) throws WrongInput {
        if (!NodeShell.isHostName(name)) {
            throw new WrongInput(Problem.quoted(name) + " is not a host name");
        }
    }
}
