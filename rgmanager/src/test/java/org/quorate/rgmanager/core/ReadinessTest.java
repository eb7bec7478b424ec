package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_USER;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceResult;

/** No move that can be avoided goes to a node that lacks something. All services prefer n1, then n2. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ReadinessTest {
    private static final String DOMAIN = """
            <failoverdomains><failoverdomain name='all' ordered='1'><failoverdomainnode name='n1' priority='1'/>
              <failoverdomainnode name='n2' priority='2'/><failoverdomainnode name='n3' priority='3'/></failoverdomain>
            </failoverdomains>""";
    private static final String A = DOMAIN + service("a", "");

    @Parameter
    private boolean central;
    private ServiceWorld cluster;
    private World world;

    private static String service(String name, String more) {
        return "<service name='" + name + "' domain='all' " + more + "><script name='" + name + "'/></service>";
    }

    private void boot(String services) {
        cluster = new ServiceWorld(central, services);
        world = cluster.world;
        world.identities.put("probe fs:disk", "uuid=shared");
        cluster.pass(30);
        world.calls.clear();
    }

    private void lack(String service, int... nodes) {
        for (int node : nodes) {
            world.node(node).lacks.put(ServiceName.parse(service), "it has no /etc/init.d/" + service);
        }
    }

    private void loseFirstNode() {
        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(30);
        world.calls.clear();
    }

    private void assertOn(String service, int node) {
        assertThat(cluster.nodeOf(service)).as(cluster::story).isEqualTo(node);
    }

    private List<String> startsAndStops() {
        return world.calls.stream().map(call -> call.agent().operation() + " " + call.agent().name())
                .filter(line -> !line.startsWith("status")).toList();
    }

    @AfterEach
    void noMemberWaitsForATest() {
        cluster.pass(15);
        world.nodes().forEach(node -> node.manager.ifPresent(core -> assertThat(core.unsettled()).isEmpty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "follower"})
    void failbackWaitsForTheRepairOfANodeThatHasJustJoined(String needy) {
        boot(A + service("follower", "with='a'"));
        loseFirstNode();
        lack(needy, 1);
        world.node(1).testTime = Duration.ofSeconds(2);

        world.node(1).boot();
        cluster.pass(60);

        assertThat(startsAndStops()).as(cluster::story).noneMatch(call -> call.startsWith("start"));
        assertThat(cluster.why("a").waitsFor()).contains("the repair of n1", "it has no /etc/init.d/" + needy);
        world.crashManager(world.node(2));
        world.startManager(world.node(2));
        cluster.pass(20);
        assertOn("a", 2);
        world.node(1).lacks.clear();
        cluster.pass(60);
        assertOn("a", 1);
        assertOn("follower", 1);
    }

    @Test
    void hangingTestDelaysAFailbackByItsLimit() {
        boot(A);
        loseFirstNode();
        world.node(1).testTime = Duration.ofHours(1);

        world.node(1).boot();
        cluster.pass(20);

        assertOn("a", 1);
    }

    @Test
    void drainPassesOverANodeWhoseLackIsNew() {
        boot(A);
        lack("a", 2);
        world.node(2).testTime = Duration.ofSeconds(2);

        cluster.update(A, 1);
        cluster.pass(20);

        assertOn("a", 3);
    }

    @Test
    void moveWithoutATargetPassesOverItToo() {
        boot(A);
        lack("a", 2);

        assertThat(cluster.act(RELOCATE, "a", 0).result()).isEqualTo(ServiceResult.SUCCESS);

        assertOn("a", 3);
    }

    @ParameterizedTest
    @CsvSource({"0, a", "2, a", "2, follower"})
    void moveStopsNothingIfNoNodeIsReady(int target, String needy) {
        boot(A + service("follower", "with='a'"));
        lack(needy, 2, 3);

        var ended = cluster.act(RELOCATE, "a", target);

        assertThat(ended.result()).isEqualTo(ServiceResult.ORIGINAL_OWNER);
        assertThat(ended.why()).contains("n2", "it has no /etc/init.d/" + needy);
        assertThat(startsAndStops()).isEmpty();
    }

    @Test
    void movePassesOverANamedNodeThatIsNotReadyAndSaysWhy() {
        boot(A);
        lack("a", 2);
        world.node(2).testTime = Duration.ofSeconds(2);

        assertThat(cluster.act(RELOCATE, "a", 2)).isEqualTo(
                new RgReply.Ended(ServiceResult.SUCCESS, 3, "n2: not ready, since it has no /etc/init.d/a"));
        assertThat(cluster.starts()).containsExactly("script:a");
    }

    @Test
    void startOnANamedNodeOverrulesAWrongTest() {
        boot(A);
        lack("a", 2, 3);
        assertThat(cluster.act(RELOCATE, "a", 2).why()).contains("if that test is wrong, run ");

        cluster.act(DISABLE, "a", 0);
        cluster.act(ENABLE, "a", 2);

        assertOn("a", 2);
    }

    @Test
    void drainTriesANodeThatIsNotReadyIfThereIsNoOther() {
        boot(A);
        lack("a", 2, 3);

        cluster.update(A, 1);
        cluster.pass(5);

        assertOn("a", 2);
    }

    @Test
    void hangingTestDelaysAMoveByItsLimitWhileTheServiceRuns() {
        boot(A);
        world.node(2).testTime = Duration.ofHours(1);

        world.ask(world.node(3), new RgRequest.Act(RELOCATE, ServiceName.parse("a"), 2, false));
        cluster.pass(9);
        assertThat(startsAndStops()).isEmpty();

        cluster.pass(2);
        assertOn("a", 2);
    }

    @Test
    void noProbeIsRepeatedInTheOutageAfterASlowTest() {
        boot(DOMAIN + "<service name='a' domain='all'><fs name='disk' device='/dev/sdb'/></service>");
        world.node(2).testTime = Duration.ofHours(1);
        world.ask(world.node(3), new RgRequest.Act(RELOCATE, ServiceName.parse("a"), 2, false));

        runUntilCall("stop disk");
        assertThat(world.probes).isNotEmpty();
        world.durations.put("probe fs:disk", Duration.ofSeconds(1));
        var stopped = world.now();
        runUntilCall("start disk");

        assertThat(stopped.until(world.now())).as(cluster::story).isLessThan(Duration.ofMillis(500));
    }

    private void runUntilCall(String call) {
        for (int millis = 0; millis < 20_000 && !startsAndStops().contains(call); millis++) {
            world.runUntil(world.now().plus(Duration.ofMillis(1)));
        }
        assertThat(startsAndStops()).contains(call);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitNamesTheNodeWhoseTestHangs(boolean drains) {
        boot(A);
        world.node(2).testTime = Duration.ofHours(1);

        if (drains) {
            cluster.update(A, 1);
        } else {
            world.ask(world.node(3), new RgRequest.Act(RELOCATE, ServiceName.parse("a"), 2, false));
        }
        cluster.pass(3);

        assertThat(drains ? cluster.settle(1).why() : cluster.why("a").waitsFor())
                .endsWith("the test of whether n2 is ready for it; a test that hangs counts as passed after 10 s");
    }

    @Test
    void moveToAReadyNodeDoesNotWaitForTheTestsOfOthers() {
        boot(A);
        world.node(1).testTime = Duration.ofHours(1);

        world.ask(world.node(3), new RgRequest.Act(RELOCATE, ServiceName.parse("a"), 2, false));
        cluster.pass(1);

        assertOn("a", 2);
    }

    @Test
    void moveThatWaitsForATestDoesNotUndoALaterStop() {
        boot(A);
        world.node(2).testTime = Duration.ofSeconds(3);
        long move = world.ask(world.node(3), new RgRequest.Act(RELOCATE, ServiceName.parse("a"), 2, false));
        cluster.pass(1);

        cluster.act(STOP_USER, "a", 0);

        assertThat(cluster.answerTo(move)).isEqualTo(
                new RgReply.Ended(ServiceResult.INVALID, 0, "service:a was stopped meanwhile"));
        assertOn("a", 0);
    }

    @ParameterizedTest
    @CsvSource({"'', n2, true", "n2, n3, true", "n2 n3, n1, false"})
    void previewOfAMoveToANamedNodeAgreesWithTheMove(String unready, String owner, boolean interrupts) {
        boot(A);
        // The members know of a lack that was repaired a moment ago, and of no new one.
        lack("a", 2);
        cluster.update(A);
        cluster.pass(1);
        world.node(2).lacks.clear();
        var nodes = Stream.of(unready.split(" ")).filter(name -> !name.isEmpty()).toList();
        nodes.forEach(name -> lack("a", name.charAt(1) - '0'));
        world.nodes().forEach(node -> node.testTime = Duration.ofMillis(1500));

        testForPreview();
        var preview = cluster.preview(Optional.empty(), List.of(new Plan.Step(Plan.Action.RELOCATE, "service:a", "n2")),
                Map.of());
        var ended = cluster.act(RELOCATE, "a", 2);

        assertThat("n" + ended.owner()).isEqualTo(owner);
        assertThat(preview.fails()).isEqualTo(!owner.equals("n2"));
        assertThat(preview.services().getFirst().interrupts()).isEqualTo(!startsAndStops().isEmpty())
                .isEqualTo(interrupts);
        assertThat(String.join("", preview.remarks())).contains(ended.why());
    }

    /** Gives the order that precedes the previews of {@code quorate}. */
    private void testForPreview() {
        assertThat(cluster.order(new ServiceOrder.Probe(List.of(ServiceName.parse("a")), false)).result())
                .isEqualTo(ServiceResult.SUCCESS);
    }

    @Test
    void previewOfADrainKnowsThatNoNodeIsReady() {
        boot(A);
        lack("a", 2, 3);
        world.nodes().forEach(node -> node.testTime = Duration.ofMillis(1500));
        var before = world.facts(world.node(1)).lacks();

        testForPreview();
        var change = cluster.preview(Fixture.maintained(2, 3, central ? "central_processing='1'" : "", A, 1))
                .getFirst();

        assertThat(world.facts(world.node(1)).lacks()).hasSize(2).isNotEqualTo(before);
        assertThat(change.why()).contains("it stays down",
                "n2, n3: it has no /etc/init.d/a; a start is tried, in case that test is wrong");
    }

    @Test
    void hangingTestDelaysAPreviewOnlyBriefly() {
        boot(A);
        world.node(1).testTime = Duration.ofHours(1);
        var began = world.now();

        testForPreview();

        assertThat(began.until(world.now())).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void previewQuotesNoArgumentOfAScript() {
        boot(A);
        lack("a", 2);
        world.node(2).lacks.replaceAll((_, why) -> why + " --password secret");

        testForPreview();
        var preview = cluster.preview(Optional.empty(), List.of(new Plan.Step(Plan.Action.RELOCATE, "service:a", "n2")),
                Map.of());

        assertThat(preview.toString()).contains("it has no /etc/init.d/a").doesNotContain("secret");
    }

    @Test
    void repairDoesNotUndoAnAdministratorsMove() {
        boot(A);
        cluster.act(RELOCATE, "a", 2);
        lack("a", 1);
        cluster.update(A);
        cluster.pass(20);

        world.node(1).lacks.clear();
        cluster.pass(30);

        assertOn("a", 2);
    }

    @Test
    void separationWaitsForAReadyNode() {
        boot(A + service("b", ""));
        lack("a", 2, 3);
        lack("b", 2, 3);

        cluster.update(A + service("b", "apart='a'"));
        cluster.pass(30);
        assertThat(List.of(cluster.nodeOf("a"), cluster.nodeOf("b"))).as(cluster::story).containsOnly(1);

        world.node(3).lacks.clear();
        cluster.pass(30);
        assertThat(List.of(cluster.nodeOf("a"), cluster.nodeOf("b"))).containsExactlyInAnyOrder(1, 3);
    }

    @Test
    void roomIsMadeOnlyOnAReadyNode() {
        boot(DOMAIN + service("x", "exclusive='1'") + service("y", "exclusive='1'") + service("z", "exclusive='1'")
                + service("a", "importance='9' autostart='0'"));
        lack("a", 1, 3);

        cluster.act(ENABLE, "a", 0);
        cluster.pass(20);

        assertOn("a", 2);
        assertThat(startsAndStops()).containsOnly("stop y", "start a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failoverPrefersAReadyNodeWaitsForNoTestAndTakesAnyAsTheLastResort(boolean noneIsReady) {
        boot(A);
        lack("a", 2, noneIsReady ? 3 : 2);
        cluster.update(A);
        cluster.pass(5);
        world.nodes().forEach(node -> node.testTime = Duration.ofHours(1));

        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(8);

        assertOn("a", noneIsReady ? 2 : 3);
    }

    @Test
    void readyNodeIsNotTestedWhileNothingHappens() {
        boot(A);
        int before = world.node(2).tests;

        cluster.pass(600);

        assertThat(world.node(2).tests).isEqualTo(before);
    }

    @Test
    void previewOfTheEndOfADrainSaysWhyTheServiceStays() {
        boot(A);
        cluster.update(A, 1);
        cluster.pass(20);

        var preview = cluster.preview(Optional.of(Fixture.maintained(3, 3,
                central ? "central_processing='1'" : "", A)), List.of(), Map.of("service:a", List.of("n1")));

        assertThat(preview.toString()).contains("service:a stays on n2, and waits for the repair of n1");
    }
}
