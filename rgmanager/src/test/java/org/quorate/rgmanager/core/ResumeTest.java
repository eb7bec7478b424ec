package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Plan.Action;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.OrderFacts;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.order.SwitchedOffNodes;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.replication.AttributeWrites;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/** What a pause leaves undone is known on every node, and its end does what the preview says. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ResumeTest {
    private static final ServiceName A = ServiceName.parse("a");
    private static final String DB = """
            <service name="a" instances="all"><db name="pg"/>%s<primary><ip address="%s"/></primary></service>""";

    private final boolean central;
    private ServiceWorld cluster;

    ResumeTest(boolean central) {
        this.central = central;
    }

    /** Services from words such as {@code a=1,2 b=3}: each has a script, and addresses with these last numbers. */
    private static String services(String words) {
        return Stream.of(words.split(" ")).map(word -> word.split("[=,]")).map(parts ->
                "<service name='%1$s'><script name='%1$s'/>".formatted(parts[0]) + Stream.of(parts).skip(1)
                        .map(last -> "<ip address='10.0.0." + last + "'/>").collect(Collectors.joining())
                        + "</service>").collect(Collectors.joining());
    }

    private void start(String services) {
        cluster = new ServiceWorld(central, services);
        cluster.world.databases.scores.putAll(Map.of(1, "30", 2, "20"));
        cluster.pass(40);
        cluster.world.calls.clear();
    }

    private void update(String services) {
        cluster.update(services);
        cluster.pass(20);
    }

    /** Gives orders for a service, or for all nodes, and returns their preview. */
    private Preview give(String service, Action... actions) {
        var steps = Stream.of(actions).map(action -> new Plan.Step(action, service, "")).toList();
        var preview = cluster.preview(Optional.empty(), steps, Map.of());
        for (var step : steps) {
            var ended = switch (step.message(0)) {
                case Plan.Message.Request(var act) -> (RgReply.Ended) cluster.ask(act);
                case Plan.Message.Order(var order) -> cluster.order(order);
            };
            assertThat(ended.result()).as(ended.why()).isEqualTo(ServiceResult.SUCCESS);
        }
        cluster.pass(120);
        return preview;
    }

    private OrderFacts facts() {
        var all = cluster.world.nodes().stream().filter(node -> node.up)
                .map(node -> cluster.world.facts(node).orders()).distinct().toList();
        assertThat(all).as("the facts of all nodes").hasSize(1);
        return all.getFirst();
    }

    private List<String> operations() {
        return cluster.world.calls.stream().filter(call -> call.agent().operation().matches("start|stop"))
                .map(call -> call.agent().operation() + " " + call.agent().node()).toList();
    }

    private List<String> addresses(String service) {
        return cluster.world.node(cluster.nodeOf(service)).running.get(ServiceName.parse(service)).stream()
                .filter(path -> path.contains("/ip:")).map(path -> path.replaceFirst(".*\\.", "")).toList();
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"a=3 b=2", "a b=1,2", "a=2 b=1", "a=1,3 b=2", "a=3 b=4;a=2 b=3"})
    void resumeChangesOnlyWhatThePreviewNames(String updates) {
        start(services("a=1 b=2"));
        give("", Action.HANDS_OFF);
        var versions = List.of(updates.split(";"));
        versions.forEach(words -> update(services(words)));
        assertThat(operations()).isEmpty();
        assertThat(facts().pendingUpdates()).contains(new OrderFacts.PendingUpdate(A, cluster.nodeOf("a"), 1));

        var preview = give("", Action.APPLY_UPDATE, Action.HANDS_ON);

        assertThat(operations()).as(cluster::story).allMatch(line -> line.contains("/ip:"))
                .containsExactlyInAnyOrderElementsOf(preview.services().stream()
                        .flatMap(one -> one.resources().stream())
                        .map(one -> one.deed().name().toLowerCase(Locale.ROOT) + " " + one.resource()).toList());
        for (String service : versions.getLast().split(" ")) {
            var parts = List.of(service.split("[=,]"));
            assertThat(addresses(parts.getFirst())).isEqualTo(parts.subList(1, parts.size()));
        }
        assertThat(facts()).isEqualTo(OrderFacts.NONE);
    }

    @Test
    void updateStaysPendingOverAnUnfreezeAndARestartOfTheManager() {
        start(services("a=1 b=2"));
        give("a", Action.FREEZE);
        update(services("a b=1,2"));
        give("", Action.APPLY_UPDATE);
        give("a", Action.UNFREEZE);
        var owner = cluster.world.node(cluster.nodeOf("a"));
        owner.crashManager();
        owner.startManager();
        cluster.pass(20);
        assertThat(facts().pendingUpdates()).hasSize(1);
        give("a", Action.APPLY_UPDATE);
        assertThat(addresses("b")).as(cluster::story).containsExactly("1", "2");
    }

    @Test
    void undoneUpdateDoesNotHoldUpTheNext() {
        start(services("a=1"));
        give("a", Action.FREEZE);
        update(services("a=2"));
        update(services("a=1"));
        assertThat(facts()).isEqualTo(OrderFacts.NONE);
        give("a", Action.UNFREEZE);
        assertThat(operations()).isEmpty();
        update(services("a=3"));
        assertThat(addresses("a")).containsExactly("3");
    }

    @Test
    void changeOfTheServiceItselfRestartsIt() {
        start(services("a=1"));
        give("a", Action.FREEZE);
        update(services("a=2").replace("<service ", "<service nfslock='1' "));
        assertThat(give("a", Action.APPLY_UPDATE, Action.UNFREEZE).services()).map(ServiceChange::kind)
                .containsExactly(ServiceChange.Kind.RESTARTED);
        assertThat(addresses("a")).containsExactly("2");
    }

    @Test
    void addressThatCannotBeStoppedIsNotGivenAway() {
        start(services("a=1 b=2"));
        give("a", Action.FREEZE);
        update(services("a b=1,2"));
        cluster.world.exitCodes.put("stop ip:10.0.0.1", 1);
        give("a", Action.APPLY_UPDATE, Action.UNFREEZE);
        assertThat(cluster.why("a").record().state()).isEqualTo(ServiceState.FAILED);
        assertThat(addresses("b")).containsExactly("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<script name='more'/>"})
    void primaryAndInstancesGetTheirUpdate(String added) {
        start(DB.formatted("", "10.0.0.1"));
        give("a", Action.FREEZE);
        update(DB.formatted(added, "10.0.0.2"));
        assertThat(facts().pendingUpdates()).hasSize(added.isEmpty() ? 1 : 3);
        assertThat(give("a", Action.APPLY_UPDATE, Action.UNFREEZE).services()).map(ServiceChange::kind)
                .containsExactly(added.isEmpty() ? ServiceChange.Kind.CHANGED : ServiceChange.Kind.RESTARTED);
        assertThat(addresses("a")).as(cluster::story).containsExactly("2");
        assertThat(facts()).isEqualTo(OrderFacts.NONE);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', value = {"a=3 b=2 | 0", "a b=1,2 | 0", "a b=2 | 1"})
    void previewSaysWhatWaitsAndWhatIsAbandoned(String draft, int abandoned) {
        start(services("a=1 b=2"));
        give("a", Action.FREEZE);
        assertThat(cluster.preview(Optional.of(Fixture.configuration(2, 3, services(draft))), List.of(), Map.of())
                .postponed()).containsExactly(new Preview.Postponed(A, "",
                        Collections.nCopies(abandoned, "ip:10.0.0.1")));
    }

    @ParameterizedTest(name = "replicated {0}")
    @ValueSource(booleans = {false, true})
    void removedServiceIsReportedUntilItStops(boolean replicated) {
        start(replicated ? DB.formatted("", "10.0.0.1") : services("a=1"));
        give("a", Action.FREEZE);
        update("");
        assertThat(facts().abandonedUnits(A)).isNotEmpty();
        assertThat(give("a", Action.UNFREEZE).services()).anyMatch(ServiceChange::interrupts);
        assertThat(cluster.world.nodes()).as(cluster::story)
                .allMatch(node -> node.running.values().stream().allMatch(Set::isEmpty));
        assertThat(facts()).isEqualTo(OrderFacts.NONE);
    }

    @Test
    void pausedResourcesAndBansAreFacts() {
        start(services("a=1"));
        cluster.order(new ServiceOrder.SetManaged(A, "script:a", false));
        cluster.order(new ServiceOrder.Ban(A, 2, 0));
        assertThat(facts().pausedResources()).containsExactly(new OrderFacts.PausedResource(A, "script:a"));
        assertThat(facts().bans()).containsExactly(new OrderFacts.Ban(A, 2, 0));
    }

    @Test
    void resumeReleasesTheServicesOfAFencedNode() {
        start(services("a=1"));
        var owner = cluster.world.node(cluster.nodeOf("a"));
        give("", Action.HANDS_OFF);
        owner.staysOff = true;
        owner.crash();
        cluster.pass(60);
        assertThat(cluster.nodeOf("a")).isZero();
        assertThat(facts().reserved()).containsExactly(new OrderFacts.Reserved(A, owner.id, true));
        assertThat(give("", Action.HANDS_ON).services().getFirst().why()).startsWith("it starts on");
        assertThat(cluster.nodeOf("a")).as(cluster::story).isNotIn(0, owner.id);
    }

    @Test
    void neitherAnEarlierFencingNorAnExpiredLeaseIsProof() {
        start(services("a=1"));
        cluster.world.node(3).crash();
        cluster.pass(60);
        cluster.act(ServiceRequest.RELOCATE, "a", 3);
        give("", Action.HANDS_OFF);
        cluster.world.node(3).stopDaemons();
        cluster.pass(10);
        cluster.world.nodes().forEach(node -> node.tell(new ServicesEvent.NodeFenced(3, Long.MAX_VALUE, false)));
        give("", Action.HANDS_ON);
        assertThat(facts().reserved()).containsExactly(new OrderFacts.Reserved(A, 3, false));
        assertThat(cluster.preview(Optional.empty(), List.of(new Plan.Step(Action.RELEASE, "", "n3")), Map.of())
                .services().getFirst().why()).startsWith("it starts on");
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({"fence_apc, '', true", "/usr/sbin/fence_scsi, '', false",
        "fence_own, <unfence><device name='d'/></unfence>, false"})
    void fencingThatLeavesTheNodeRunningIsNoProof(String agent, String unfence, boolean proof) {
        var file = ClusterFile.parse("""
                <cluster name="c" config_version="1"><clusternodes><clusternode name="n1" nodeid="1">
                  <fence><method name="1"><device name="d"/></method></fence>%s</clusternode></clusternodes>
                  <fencedevices><fencedevice name="d" agent="%s"/></fencedevices></cluster>"""
                .formatted(unfence, agent).getBytes(StandardCharsets.UTF_8));
        var context = new CoreContext(2, ServiceConfiguration.read(
                ClusterConfig.despiteErrors(file.root().orElseThrow()), new ResourceRules.Reader().rules()),
                Moment.START, 1);
        var off = new SwitchedOffNodes(context, new AttributeWrites(context));
        off.fenced(new ServicesEvent.NodeFenced(1, 1, true));
        assertThat(off.contains(1)).isEqualTo(proof);
    }
}
