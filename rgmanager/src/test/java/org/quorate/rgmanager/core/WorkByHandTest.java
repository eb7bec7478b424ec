package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.FREEZE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.UNFREEZE;
import static org.quorate.protocol.rgmanager.ServiceResult.FAILURE;
import static org.quorate.protocol.rgmanager.ServiceResult.SUCCESS;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.rgmanager.core.rule.AgentExit;

/** Resources that somebody has started by hand. The world itself fails a start beside a copy on another node. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class WorkByHandTest {
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name='all' ordered='1'><failoverdomainnode name='n1' priority='1'/>
              <failoverdomainnode name='n2' priority='2'/><failoverdomainnode name='n3' priority='3'/></failoverdomain>
              <failoverdomain name='pair' restricted='1' ordered='1'><failoverdomainnode name='n1' priority='1'/>
              <failoverdomainnode name='n2' priority='2'/></failoverdomain></failoverdomains>""";
    private static final String DISK = "<fs name='disk' device='/dev/a'/>";
    private static final String APP = "<script name='app'/>";
    private static final ServiceName A = ServiceName.parse("a");

    @Parameter
    private boolean central;
    private ServiceWorld cluster;
    private World world;

    private static String service(String content) {
        return DOMAINS + "<service name='a' domain='all' recovery='disable'>" + content + "</service>";
    }

    private void boot(String services) {
        cluster = new ServiceWorld(central, services);
        world = cluster.world;
        cluster.pass(30);
        world.calls.clear();
    }

    private List<String> calls() {
        return world.calls.stream().map(call -> call.agent().line()).toList();
    }

    private int owner() {
        return cluster.why("a").record().owner();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # on n2            | on n3      | named | owner | because
        fs:disk            |            | 0     | 0     | a part runs
        fs:disk            |            | 1     | 0     | a part runs on another node than the named one
        fs:disk            |            | 2     | 2     | a start on the node with the part adds no owner
        fs:disk script:app |            | 0     | 2     | the whole service is adopted
        fs:disk script:app |            | 1     | 0     | the whole service runs on another node than the named one
        fs:disk script:app | script:app | 2     | 0     | two nodes have something
        """)
    void enableLooksFirst(String second, String third, int named, int owner, String because) {
        boot(service(DISK + APP));
        cluster.act(DISABLE, "a", 0);
        cluster.startByHand(2, "a", second.split(" "));
        Optional.ofNullable(third).ifPresent(resource -> cluster.startByHand(3, "a", resource));
        world.calls.clear();

        var ended = cluster.act(ENABLE, "a", named);
        cluster.pass(60);

        assertThat(owner()).as(because).isEqualTo(owner);
        assertThat(ended.result()).isEqualTo(owner == 0 ? FAILURE : SUCCESS);
        assertThat(ended.why()).matches(owner == 0 ? ".* on n[23].* by hand.*" : "");
        assertThat(calls()).noneMatch(call -> call.startsWith("[stop]"))
                .doesNotContainAnyElementsOf(Stream.of(second.split(" ")).map(one -> "[start] " + one).toList());
    }

    @ParameterizedTest(name = "left on n{0}")
    @ValueSource(ints = {1, 2})
    void leaderStaysUntilItsMovedFollowerIsResumed(int node) {
        boot(service(DISK) + "<service name='b' with='a'>" + APP + "</service>");
        cluster.act(FREEZE, "b", 0);
        cluster.stopByHand(1, "b");
        cluster.startByHand(2, "b", "script:app");

        // The preview of a resume probes like this.
        cluster.order(new ServiceOrder.Probe(List.of(), true));
        cluster.pass(30);
        assertThat(owner()).as(cluster::story).isEqualTo(1);
        assertThat(cluster.why("a").waitsFor()).contains("service:b");
        var resume = new Plan.Step(Plan.Action.UNFREEZE, "service:b", "");
        assertThat(cluster.preview(Optional.empty(), List.of(resume), Map.of()).services())
                .anyMatch(change -> change.service().equals(A) && change.interrupts());

        cluster.stopByHand(2, "b");
        cluster.startByHand(node, "b", "script:app");
        assertThat(cluster.act(UNFREEZE, "b", 0).result()).isEqualTo(SUCCESS);
        cluster.pass(60);
        assertThat(List.of(owner(), cluster.why("b").record().owner())).as(cluster::story).containsOnly(node);
        assertThat(calls().contains("[stop] fs:disk")).as("the leader was interrupted").isEqualTo(node == 2);
    }

    @Test
    void startsNowhereBesideADiskOnAnotherMountPoint() {
        boot(service(DISK));
        cluster.act(DISABLE, "a", 0);
        world.exitCodes.put("probe fs:disk on 2", AgentExit.MISPLACED);
        assertThat(cluster.act(ENABLE, "a", 2).why()).contains("fs:disk is in use on n2");

        world.exitCodes.clear();
        assertThat(cluster.act(ENABLE, "a", 1).result()).isEqualTo(SUCCESS);
        assertThat(cluster.sightings()).isEmpty();
    }

    @Test
    void aDiskThatItsOwnerHasMountedElsewhereDuringAPauseHoldsUpTheRecovery() {
        boot(service(DISK).replace("disable", "relocate"));
        pause(false, true);
        cluster.stopByHand(1, "a");
        world.exitCodes.put("probe fs:disk on 1", AgentExit.MISPLACED);
        pause(false, false);
        cluster.pass(90);
        assertThat(calls()).contains("[stop] fs:disk").doesNotContain("[start] fs:disk");

        world.exitCodes.clear();
        cluster.pass(60);
        assertThat(calls()).containsOnlyOnce("[start] fs:disk");
    }

    @Test
    void adoptsNothingOutsideARestrictedDomain() {
        boot(service("<ip address='10.0.0.1'/>").replace("domain='all'", "domain='pair'"));
        cluster.act(DISABLE, "a", 0);
        cluster.startByHand(3, "a", "ip:10.0.0.1");

        assertThat(cluster.act(ENABLE, "a", 0).why()).contains("runs on n3");
    }

    @Test
    void enableAlsoProbesTheDependents() {
        boot(service(APP) + "<service name='b' domain='all' depend='service:a'><script name='b'/></service>");
        cluster.act(DISABLE, "a", 0);
        cluster.pass(5);
        cluster.startByHand(3, "b", "script:b");
        cluster.act(ENABLE, "a", 0);
        cluster.pass(10);
        assertThat(cluster.why("b").record().owner()).isEqualTo(3);
    }

    private void pause(boolean wholeCluster, boolean on) {
        var ended = !wholeCluster ? cluster.act(on ? FREEZE : UNFREEZE, "a", 0)
                : cluster.order(on ? new ServiceOrder.HandsOff(0) : new ServiceOrder.HandsOn(0, false));
        assertThat(ended.result()).isEqualTo(SUCCESS);
        cluster.pass(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resumeAdoptsAServiceThatWasMoved(boolean wholeCluster) {
        boot(service(DISK + APP));
        pause(wholeCluster, true);
        cluster.stopByHand(1, "a");
        cluster.startByHand(3, "a", "fs:disk", "script:app");
        pause(wholeCluster, false);

        assertThat(owner()).as(cluster.story()).isEqualTo(3);
        assertThat(calls()).doesNotContain("[start] script:app", "[start] fs:disk");
        assertThat(cluster.sightings()).isEmpty();
        assertThat(world.facts(world.node(1)).failures()).isEmpty();
    }

    @Test
    void aRepairThatWaitedForAStrayCopyIsMadeWhenThatHasGone() {
        boot(service(DISK + "<ip address='10.0.0.1' __independent_subtree='1'/>"));
        pause(false, true);
        world.node(1).running.get(A).removeIf(path -> path.endsWith("ip:10.0.0.1"));
        cluster.startByHand(3, "a", "ip:10.0.0.1");
        pause(false, false);
        cluster.pass(60);
        assertThat(calls()).contains("[stop] ip:10.0.0.1").doesNotContain("[start] ip:10.0.0.1");

        cluster.stopByHand(3, "a");
        cluster.pass(15);

        assertThat(calls()).contains("[start] ip:10.0.0.1").doesNotContain("[stop] fs:disk");
        assertThat(owner()).isEqualTo(1);
    }

    @Test
    void aFailedProgramThatSeemsToRunElsewhereDrawsItsServiceThere() {
        boot(service(DISK + "<script name='app' __independent_subtree='1'/>"));
        cluster.startByHand(3, "a", "script:app");
        cluster.probe();

        world.node(1).running.get(A).removeIf(path -> path.endsWith("script:app"));
        cluster.pass(60);

        assertThat(owner()).as(cluster::story).isEqualTo(3);
        assertThat(cluster.starts()).containsExactly("fs:disk");
    }

    @ParameterizedTest(name = "the fencing takes {0} s")
    @CsvSource({"30, 3, fs:disk", "90, 1, script:app"})
    void suchAProgramWaitsAMinuteForAFencingThatHoldsTheMoveUp(int seconds, int owner, String started) {
        boot(service(DISK + "<script name='app' __independent_subtree='1'/>"));
        world.exitCodes.put("status script:app on 3", 0);
        cluster.probe();
        world.fencingFails = true;
        world.node(2).staysOff = true;
        world.crash(world.node(2));

        world.node(1).running.get(A).removeIf(path -> path.endsWith("script:app"));
        cluster.pass(seconds);
        world.fencingFails = false;
        cluster.pass(60);

        assertThat(owner()).as(cluster::story).isEqualTo(owner);
        assertThat(cluster.starts()).startsWith(started);
    }

    @ParameterizedTest
    @CsvSource({"false, 5, true, 3", "true, 5, true, 3", "true, -1, true, 1", "false, 5, false, 1"})
    void resumeAdoptsARoleIfItsAgentAllows(boolean wholeCluster, String score, boolean demoted, int primary) {
        boot(DOMAINS + "<service name='a' domain='all' instances='all'><db name='pg'/>"
                + "<primary><ip address='10.0.0.1'/></primary></service>");
        cluster.act(RELOCATE, "a", 1);
        assertThat(world.databases.promoted()).containsExactly(1);
        pause(wholeCluster, true);
        world.databases.state(world.node(1)).removeIf(fact -> demoted && fact.equals("promoted"));
        world.databases.state(world.node(3)).add("promoted");
        world.databases.scores.put(3, score);
        world.databases.calls.clear();
        pause(wholeCluster, false);
        cluster.pass(30);

        assertThat(world.databases.promoted()).as(cluster.story()).containsExactly(primary);
        assertThat(owner()).isEqualTo(primary);
        assertThat(world.databases.calls.stream().anyMatch(call -> call.matches("n. stop"))).isEqualTo(primary != 3);
        assertThat(cluster.sightings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewServiceIsAdoptedWhereItRuns(boolean paused) {
        boot(DOMAINS);
        pause(true, paused);
        cluster.startByHand(3, "a", "script:app");
        cluster.update(service(APP));
        cluster.pass(10);
        pause(true, false);

        assertThat(owner()).as(cluster.story()).isEqualTo(3);
        assertThat(calls()).doesNotContain("[start] script:app", "[stop] script:app");
    }

    @Test
    void thePreviewOfAResumeNamesTheAdoption() {
        boot(service(APP) + "<service name='db' instances='all'><db name='pg'/><primary/></service>");
        pause(true, true);
        cluster.stopByHand(1, "a");
        cluster.startByHand(3, "a", "script:app");
        cluster.order(new ServiceOrder.Probe(List.of(), true));

        var change = cluster.preview(Optional.empty(), List.of(new Plan.Step(Plan.Action.HANDS_ON, "", "")), Map.of())
                .services().getFirst();

        assertThat(change.why()).isEqualTo("it is adopted on n3, where it runs already");
        assertThat(change.interrupts()).isFalse();
    }

    @Test
    void aNewProgramThatRunsEverywhereEndsOnOneNode() {
        boot(DOMAINS);
        world.exitCodes.put("status script:app", 0);
        cluster.update(service(APP));
        cluster.pass(10);
        assertThat(calls()).filteredOn("[stop] script:app"::equals).hasSize(3);
        assertThat(calls()).containsOnlyOnce("[start] script:app");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAddedDiskWaitsUntilItIsUnmountedElsewhere(boolean serviceRuns) {
        boot(serviceRuns ? service(APP) : DOMAINS);
        cluster.startByHand(3, "a", "fs:disk");
        cluster.update(service(DISK + APP));
        assertThat(cluster.settle(30).why()).contains("fs:disk is active on n3");
        cluster.pass(60);
        assertThat(calls()).noneMatch(call -> call.startsWith("[start]") || call.startsWith("[stop]"));

        cluster.stopByHand(3, "a");
        cluster.pass(10);
        assertThat(world.node(1).running.get(A)).contains("service:a/fs:disk", "service:a/script:app");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aManagerThatStartsDuringAPauseStopsNothing(boolean wholeCluster) {
        boot(service(APP));
        pause(wholeCluster, true);
        cluster.startByHand(3, "a", "script:app");
        world.crashManager(world.node(3));
        world.startManager(world.node(3));
        cluster.pass(30);
        assertThat(calls()).doesNotContain("[stop] script:app");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aManagerThatHasMissedTheResumeStopsLeftoversOnlyAfterABoot(boolean firstOfBoot) {
        boot(service(APP));
        pause(false, true);
        world.crashManager(world.node(3));
        cluster.pass(5);
        pause(false, false);
        cluster.startByHand(3, "a", "script:app");
        world.node(3).cleaned = !firstOfBoot;
        world.startManager(world.node(3));
        cluster.pass(30);
        assertThat(world.node(3).running.isEmpty()).isEqualTo(firstOfBoot);
    }

    @Test
    void aStrayDiskIsFoundUnaskedAndHoldsEveryLaterStart() {
        boot(service(DISK + APP));
        cluster.startByHand(3, "a", "fs:disk");
        cluster.pass(130);
        assertThat(cluster.sightings()).containsExactly("DUPLICATE on 3");
        assertThat(Stream.of(cluster.act(RELOCATE, "a", 2), cluster.act(RELOCATE, "a", 3),
                cluster.act(RESTART, "a", 0), cluster.order(new ServiceOrder.RestartResource(A, "disk"))))
                .allMatch(ended -> ended.result() == FAILURE && ended.why().contains("on n3"));
        assertThat(calls()).doesNotContain("[stop] script:app");

        world.crash(world.node(1));
        cluster.pass(120);
        assertThat(cluster.why("a").waitsFor()).contains("fs:disk is active on n3");
        cluster.stopByHand(3, "a");
        cluster.pass(10);
        assertThat(cluster.why("a").record().is(STARTED)).isTrue();
    }

    @Test
    void aFailoverJoinsAStrayProgram() {
        boot(service(APP).replace("name='all'", "name='all' nofailback='1'"));
        cluster.startByHand(3, "a", "script:app");
        cluster.probe();
        world.crash(world.node(1));
        cluster.pass(60);
        assertThat(owner()).isEqualTo(3);
        assertThat(calls()).doesNotContain("[start] script:app");
    }

    @Test
    void aStrayCopyEndsWhenItsNodeIsFenced() {
        boot(service(DISK));
        cluster.startByHand(3, "a", "fs:disk");
        cluster.probe();
        world.fencingFails = true;
        world.cutOff(world.node(3));
        cluster.pass(20);
        assertThat(cluster.sightings()).containsExactly("DUPLICATE on 3");
        world.fencingFails = false;
        cluster.pass(60);
        assertThat(cluster.sightings()).isEmpty();
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        status script:app      | 0 | it always succeeds
        status script:app on 1 | 0 | it succeeds wherever it has run once
        status script:app on 3 | 5 | it is not installed
        status script:app on 3 | 1 | it has no code for "not running"
        """)
    void aCarelessScriptIsNoStrayCopy(String call, int code, String because) {
        cluster = new ServiceWorld(central, service(APP));
        world = cluster.world;
        world.exitCodes.put(call, code);
        cluster.pass(30);
        pause(false, true);
        pause(false, false);
        cluster.act(DISABLE, "a", 0);
        cluster.probe();
        assertThat(cluster.sightings()).as(because).isEmpty();

        assertThat(cluster.act(ENABLE, "a", 2).result()).isEqualTo(SUCCESS);
        assertThat(world.node(2).running.get(A)).contains("service:a/script:app");
    }

    @Test
    void aScriptThatExitsEarlyOnOneNodeIsNotAdoptedThere() {
        cluster = new ServiceWorld(central, service(APP).replace("recovery=", "autostart='0' recovery="));
        cluster.world.exitCodes.put("status script:app on 3", 0);
        cluster.pass(30);
        assertThat(cluster.act(ENABLE, "a", 1).owner()).isEqualTo(1);
    }

    @Test
    void aScriptOfSeveralServicesIsNotProbed() {
        boot("<resources>" + APP + "</resources><service name='a'><script ref='app'/></service>"
                + "<service name='b' autostart='0'><script ref='app'/></service>");
        cluster.probe();
        assertThat(world.probes).isEmpty();
    }

    @Test
    void aScriptWhoseProbeHangsStartsWithAWarning() {
        boot(service(APP));
        cluster.act(DISABLE, "a", 0);
        world.durations.put("status script:app on 3", Duration.ofHours(1));
        var ended = cluster.act(ENABLE, "a", 1);
        assertThat(ended.result()).isEqualTo(SUCCESS);
        assertThat(ended.why()).isEqualTo("the probe of script:app has given no answer on n3");
    }

    @Test
    void aDiskWhoseProbeHangsNeedsAnAdministratorsWord() {
        boot(service(DISK));
        cluster.act(DISABLE, "a", 0);
        world.durations.put("probe fs:disk on 3", Duration.ofHours(1));
        assertThat(cluster.act(ENABLE, "a", 1).why()).contains("timed out or failed on n3", "service overrule");
        assertThat(owner()).isZero();

        cluster.order(new ServiceOrder.ResetFailures(A));
        assertThat(cluster.act(ENABLE, "a", 1).result()).isEqualTo(SUCCESS);
    }

    @Test
    void aFailoverWaitsForNoProbe() {
        boot(service(DISK + APP));
        world.probes.clear();
        world.crash(world.node(1));
        for (int step = 0; step < 6000 && !calls().contains("[start] script:app"); step++) {
            world.runUntil(world.now().plus(Duration.ofMillis(10)));
        }
        assertThat(calls()).contains("[start] script:app");
        assertThat(world.probes).isEmpty();
    }

    @Test
    void aColdStartLooksForDisks() {
        cluster = new ServiceWorld(central, service(DISK));
        cluster.world.exitCodes.put("probe fs:disk on 3", AgentExit.MISPLACED);
        cluster.pass(60);
        assertThat(owner()).isZero();
        assertThat(cluster.why("a").waitsFor()).contains("in use on n3");
    }

    @Test
    void statusChildMaxLimitsTheProbesAtOnce() {
        cluster = new ServiceWorld(4, 3, "status_child_max='1'",
                service(APP) + "<service name='b' domain='all'><script name='b'/></service>");
        world = cluster.world;
        cluster.pass(30);
        Stream.of("app", "b").forEach(name -> world.durations.put("status script:" + name + " on 3",
                Duration.ofSeconds(10)));
        var began = world.now();
        cluster.probe();
        assertThat(began.until(world.now()).toSeconds()).isBetween(20L, 22L);
    }

    @Test
    void routineProbesHaveABudget() {
        cluster = new ServiceWorld(central, IntStream.range(0, 120).mapToObj(n ->
                "<service name='s%d'><ip address='10.0.0.%d'/></service>".formatted(n, n))
                .collect(Collectors.joining()));
        world = cluster.world;
        world.audited = false;
        cluster.pass(22);
        world.probes.clear();
        cluster.pass(20);
        assertThat(world.probes).hasSize(3 * 12);
    }
}
