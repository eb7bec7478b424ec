package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.prediction.ColdStartPreview;
import org.quorate.rgmanager.prediction.NodePreview;
import org.quorate.rgmanager.prediction.OldDefinitions;
import org.quorate.votes.PredictionVotes;

/** Previews of starting and stopping nodes, beside what then happens. web and db run on n1, and shop on n2. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class NodePreviewTest extends OrderCases {
    private static final String SHOP = """
            <service name="shop" depend="service:web" apart="web" domain="first"><script name="shop"/></service>""";
    private static final PredictionVotes QUORATE = new PredictionVotes(true, 2, 2);
    private static final PredictionVotes INQUORATE = new PredictionVotes(false, 1, 2);

    NodePreviewTest(boolean central) {
        super(central);
        start(PLAIN + SHOP + REPLICATED);
    }

    private Preview preview(NodePlan plan, Optional<ServiceConfiguration> draft) {
        return new NodePreview(world.configuration(),
                ServiceWorld.snapshotIn(cluster.ask(new RgRequest.SnapshotQuery())), OldDefinitions.NONE, Map.of())
                .of(plan, draft, plan.stopping().size() < 2 ? QUORATE : INQUORATE);
    }

    private Preview ofStop(String nodes) {
        return preview(NodePlan.stop(List.of(nodes.split(" "))), Optional.empty());
    }

    private void stop(String nodes) {
        var ids = Stream.of(nodes.split(" ")).map(name -> Integer.valueOf(name.substring(1))).toList();
        give(new ServiceOrder.ShutDown(ids));
        cluster.pass(8);
        assertThat(ids).as(cluster::story).allMatch(id -> world.node(id).joining == 0);
        ids.forEach(id -> world.node(id).stopDaemons());
        cluster.pass(30);
    }

    private List<String> running() {
        return world.nodes().stream().flatMap(node -> node.running.keySet().stream())
                .map(ServiceName::name).toList();
    }

    @ParameterizedTest(name = "{1} with hands off {0}")
    @CsvSource(delimiter = '|', textBlock = """
        # hands off | nodes    | web, shop and db
                    | n1       | RESTARTED RESTARTED RESTARTED
                    | n3       | UNTOUCHED UNTOUCHED CHANGED
                    | n1 n2    | STOPPED STOPPED STOPPED
                    | n1 n2 n3 | STOPPED STOPPED STOPPED
        0           | n1 n2 n3 | UNTOUCHED UNTOUCHED UNTOUCHED
        1           | n1 n2 n3 | UNTOUCHED STOPPED CHANGED
        1           | n1       | UNTOUCHED UNTOUCHED UNTOUCHED
        1           | n2       | UNTOUCHED RESTARTED CHANGED
        """)
    void aStopDoesWhatItsPreviewSays(Integer paused, String nodes, String kinds) {
        Optional.ofNullable(paused).map(ServiceOrder.HandsOff::new).ifPresent(this::give);
        assertSettles();

        var changes = ofStop(nodes).services();
        stop(nodes);

        assertThat(changes).map(change -> change.kind().name()).containsExactly(kinds.split(" "));
        assertThat(changes).allSatisfy(change -> {
            assertThat(running().contains(change.service().name())).isNotEqualTo(Preview.strands(change));
            assertThat(changes().contains(Map.of("web", "stop app", "shop", "stop shop").getOrDefault(
                    change.service().name(), "stop 10.0.0.1")))
                    .isEqualTo(change.interrupts() && change.kind() != ServiceChange.Kind.CHANGED);
        });
    }

    @Test
    void nothingStartsWhileAllNodesStop() {
        world.heldUntil.put(2, world.now().plus(Duration.ofSeconds(1)));

        stop("n1 n2 n3");

        assertThat(changes()).noneMatch(call -> call.startsWith("start")).containsSubsequence("stop shop", "stop app");
        assertThat(running()).doesNotContain("web", "shop", "db");
        assertThat(world.databases.running()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"FREEZE, web", "FREEZE, db", "DISABLE, web"})
    void aStopIsKnownToFailIfALockWouldStay(ServiceRequest request, String service) {
        if (request == ServiceRequest.DISABLE) {
            world.exitCodes.put("stop script:app", 1);
        }
        cluster.act(request, service, 0);

        var preview = ofStop("n1 n2 n3");
        stop("n1 n2 n3");

        assertThat(world.node(1).up).as("its daemons refuse to stop").isTrue();
        assertThat(preview.fails()).isTrue();
        assertThat(preview.remarks()).anyMatch(line -> line.contains("n1 would not stop, because service:" + service));
    }

    @Test
    void aStartNamesTheFailback() {
        cluster.act(ServiceRequest.DISABLE, "shop", 0);
        stop("n1");

        var web = preview(NodePlan.start(List.of("n1"), false), Optional.empty()).services().getFirst();
        world.node(1).startDaemons();
        cluster.pass(30);

        assertThat(web.interrupts()).isTrue();
        assertThat(web.why()).endsWith("it moves to n" + cluster.nodeOf("web"));
    }

    @Test
    void theStartOfAPausedNodeTouchesNothing() {
        give(new ServiceOrder.HandsOff(1));
        assertSettles();
        stop("n1");

        assertThat(preview(NodePlan.start(List.of("n1"), false), Optional.empty()).services())
                .map(ServiceChange::kind).containsOnly(ServiceChange.Kind.UNTOUCHED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewNodeGetsAServiceUnlessItInheritsItsBan(boolean inherits) {
        give(new ServiceOrder.Ban(WEB, 1, 0));
        assertSettles();
        var copy = Stream.of(new Plan.Step(Plan.Action.COPY_BANS, "", "n1", "4")).filter(_ -> inherits).toList();

        var changes = preview(new NodePlan(List.of("n1"), new Plan(new byte[0], copy), List.of("n4"), false),
                Optional.of(Fixture.configuration(2, 4, services.replace("\"n1\"", "'n4'")))).services();

        assertThat(changes.getFirst().why().contains("n4")).as(changes::toString).isEqualTo(!inherits);
        assertThat(changes.getLast().resources()).anyMatch(one -> one.resource().endsWith("the instance on n4"));
    }

    @Test
    void aColdStartHeedsTheStoredOrders() {
        cluster.act(ServiceRequest.DISABLE, "web", 0);
        stop("n1 n2 n3");

        var preview = new ColdStartPreview(world.configuration(), world.node(1).attributes)
                .of(List.of("n1", "n2", "n3"), QUORATE);

        assertThat(preview.services()).map(ServiceChange::service).containsExactly(DB);
        assertThat(preview.remarks()).contains("service:web stays stopped.").hasSize(2);
    }

    @Test
    void aColdStartInAPauseStartsNothing() {
        give(new ServiceOrder.HandsOff(0));
        assertSettles();
        stop("n1 n2 n3");

        assertThat(new ColdStartPreview(world.configuration(), world.node(1).attributes)
                .of(List.of("n1", "n2", "n3"), QUORATE).remarks()).hasSize(3)
                .allMatch(line -> line.endsWith("stays paused."));
    }

    @Test
    void aDrainDuringAFencingShowsTheMovesThatFollowIt() {
        world.fencingFails = true;
        world.crash(world.node(3));
        cluster.pass(30);

        var preview = cluster.preview(Optional.of(cluster.draining(services, 1)), List.of(), Map.of());

        assertThat(preview.notes()).contains("no service moves before the fencing of n3");
        assertThat(preview.services()).filteredOn(change -> change.service().equals(WEB)).singleElement()
                .matches(ServiceChange::interrupts);
    }
}
