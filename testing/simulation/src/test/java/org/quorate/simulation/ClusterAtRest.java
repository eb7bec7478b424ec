package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.quorate.cman.core.decision.SupposedClusters;
import org.quorate.config.ClusterConfig;
import org.quorate.health.DaemonAnswers;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.Severity;
import org.quorate.health.Survey;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Risks;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.prediction.program.Observation;
import org.quorate.prediction.program.Readiness;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.prediction.ChangePreview;
import org.quorate.rgmanager.prediction.ServicePrediction;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.draft.RandomConfiguration;
import org.quorate.simulation.fault.Administrator;
import org.quorate.simulation.fault.FaultContext;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;
import org.quorate.wire.Cbor;

/** A random cluster that has a past of orders, checks and updates, and that is predicted as the commands do it. */
final class ClusterAtRest {
    private static final List<Plan.Action> ORDERS = List.of(Plan.Action.DISABLE, Plan.Action.STOP, Plan.Action.ENABLE,
            Plan.Action.RESTART, Plan.Action.RELOCATE, Plan.Action.RELOCATE, Plan.Action.MIGRATE);
    /** Longer than any pause of rgmanager before a start that succeeds. */
    private static final int QUIET_SECONDS = 20;

    final Script script;
    final Chance chance;
    private final Site site;
    private final Supplier<ClusterConfig> edits;
    /** What each member's probe has found. */
    private final List<MemberProbes> probes = new ArrayList<>();
    /** The number of resources that have started or stopped. */
    private int changes;

    private ClusterAtRest(Script script, Chance chance, Supplier<ClusterConfig> edits) {
        this.script = script;
        this.chance = chance;
        this.edits = edits;
        site = script.site();
        site.world().watch(event -> changes += event instanceof WorldEvent.ResourceStarted
                || event instanceof WorldEvent.ResourceStopped ? 1 : 0);
    }

    /** Every fifth seed has a replicated database; the others have random services with all rules. */
    static void play(long seed, Consumer<ClusterAtRest> steps) {
        var drawn = RandomConfiguration.withRules(Chance.of(~seed));
        boolean replicated = seed % 5 == 4;
        String conf = replicated ? database(seed, 1) : new String(drawn.document(), UTF_8);
        Script.play(Scenario.checked(seed, "", conf), script -> {
            var cluster = new ClusterAtRest(script, Chance.of(-seed), () -> {
                drawn.edit();
                return script.nextVersion(replicated ? database(seed, script.site().present().version() + 1)
                        : new String(drawn.document(), UTF_8));
            });
            cluster.begin();
            steps.accept(cluster);
        });
    }

    /** A rolling restart waits for every check of an instance, and that of a service is hourly by default. */
    private static String database(long seed, int version) {
        return ReplicatedScenario.conf(seed, version).replace("<db ", "<action name='status' interval='4'/><db ");
    }

    private void begin() {
        script.withoutLockUsers();
        // A node that boots late is fenced, and may stay off.
        var administrator = new Administrator(new FaultContext(site, chance.branch(), Moment.START), false);
        administrator.tidyUp();
        administrator.begin();
        script.start(IntStream.rangeClosed(1, site.nodes().size()).toArray());
        administrator.goHome();
        site.nodes().forEach(node ->
                node.rgmanager().orElseThrow().checked(RandomConfiguration.CHECK, chance.permille(800)));
        rest();
        for (int left = chance.between(0, 3); left > 0; left--) {
            if (chance.permille(500)) {
                give(randomOrder());
            } else {
                site.update(nextVersion());
            }
            rest();
        }
    }

    void rest() {
        for (int before = -1; before != changes; script.runFor(QUIET_SECONDS)) {
            before = changes;
        }
    }

    ClusterConfig nextVersion() {
        return edits.get();
    }

    Plan.Step randomOrder() {
        var action = chance.oneOf(ORDERS);
        var services = configuration().declared();
        return new Plan.Step(action, services.isEmpty() ? "service:none" : chance.oneOf(services).text(),
                action == Plan.Action.MIGRATE || action == Plan.Action.ENABLE
                        || action == Plan.Action.RELOCATE && chance.permille(500)
                        ? chance.oneOf(site.present().nodes()).name() : "");
    }

    void give(Plan.Step order) {
        var request = order.action() == Plan.Action.STOP ? ServiceRequest.STOP_USER
                : ServiceRequest.valueOf(order.action().name());
        script.command(1, request, order.service(), site.present().node(order.node()).map(one -> one.id()).orElse(0));
    }

    /** Lets a service fail to start on a node, and the node's probe say so. */
    void lack(ServiceName service, SimulatedNode node) {
        site.agents().breakStart(node.machine().id(), service.text());
        probes.add(MemberProbes.only(new NodeReadiness(node.machine().name().name(), "", "", "",
                List.of(new NodeReadiness.Finding(service.text(), "script")), null, null, null, null)));
    }

    ServiceConfiguration configuration() {
        return site.servicesOf(site.present());
    }

    /** The services, as a living node shows them. */
    List<ServiceRecord> records() {
        return ask(new RgRequest.ServicesQuery(), RgReply.Services.class).services();
    }

    private <T extends RgReply> T ask(RgRequest query, Class<T> type) {
        var reply = new AtomicReference<RgReply>();
        site.nodes().stream().flatMap(node -> node.rgmanager().stream()).findFirst().orElseThrow()
                .ask(query, reply::set);
        script.await(query + " is answered", () -> reply.get() != null);
        return type.cast(reply.get());
    }

    private ManagerSnapshot snapshot() {
        try {
            return Cbor.read(ask(new RgRequest.SnapshotQuery(), RgReply.Snapshot.class).state(), ManagerSnapshot.class);
        } catch (IOException garbled) {
            throw new UncheckedIOException(garbled);
        }
    }

    List<ServiceChange> preview(Optional<ClusterConfig> draft, List<Plan.Step> orders) {
        var preview = ChangePreview.of(configuration(), snapshot(), draft.map(site::servicesOf), orders, Map.of());
        assertThat(preview.unknown()).as("why the preview of a cluster at rest is unknown").isEmpty();
        return preview.services();
    }

    /** The problems of {@code quorate check} on the first node, without those of ccsd, which is not simulated here. */
    List<HealthProblem> problems() {
        var answers = new AtomicReference<Map.Entry<CmanReply.Status, CmanReply.Nodes>>();
        CmanTool.describe(script.node(1), (status, nodes) -> answers.set(Map.entry(status, nodes)));
        script.await("cmand answers", () -> answers.get() != null);
        var cman = answers.get().getKey();
        var nodes = answers.get().getValue();
        var resources = new DaemonAnswers.Resources(ask(new RgRequest.ServicesQuery(), RgReply.Services.class),
                ask(new RgRequest.ManagersQuery(), RgReply.Managers.class),
                ask(new RgRequest.LockQuery(), RgReply.Locked.class).locked(),
                ask(new RgRequest.InstancesQuery(), RgReply.Instances.class));
        var status = new DaemonAnswers(cman, nodes.nodes(), CmanReply.Exclusions.NONE, resources, List.of(),
                FenceReply.Failures.NONE, List.of(), List.of(), Optional.of(site.present()), probes, List.of(),
                ServiceFacts.NONE, Optional.empty()).status(0, text -> text);
        var findings = status.evidence().findings();
        var lacking = Observation.lacking(findings);
        var seen = new Observation(new ServiceModel.Origin(site.present(), Optional.empty(), Optional.empty(), lacking),
                Optional.of(cman), nodes.records(), findings);
        var forecast = new ServicePrediction(configuration(), snapshot(), Optional.empty(), lacking);
        var risks = new Risks(Readiness.of(seen, new SupposedClusters(), Optional.of(forecast::after)));
        return Health.of(Survey.local(risks.addedTo(status))).problems().stream()
                .filter(one -> one.weight() != Severity.NOTICE && !one.names().contains("ccsd")).toList();
    }
}
