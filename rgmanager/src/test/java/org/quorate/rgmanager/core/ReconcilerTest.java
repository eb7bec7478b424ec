package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Services that are not where they should be, in both modes of processing. The domain "first" prefers n1, then n2. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class ReconcilerTest {
    private static final String DOMAINS = """
            <failoverdomains>
              <failoverdomain name="first" ordered="1"><failoverdomainnode name="n1" priority="1"/>
                <failoverdomainnode name="n2" priority="2"/><failoverdomainnode name="n3" priority="3"/>
              </failoverdomain>
              <failoverdomain name="stays" ordered="1" nofailback="1"><failoverdomainnode name="n1" priority="1"/>
              </failoverdomain>
              <failoverdomain name="two" restricted="1"><failoverdomainnode name="n2"/></failoverdomain>
              <failoverdomain name="pair" restricted="1"><failoverdomainnode name="n1"/><failoverdomainnode name="n2"/>
              </failoverdomain>
            </failoverdomains><check name="gw" program="true"/>""";

    private final boolean central;
    private ServiceWorld cluster;
    private String services;

    ReconcilerTest(boolean central) {
        this.central = central;
    }

    /** Each service is given as its name, and then its attributes. */
    private static String text(String... services) {
        return DOMAINS + Stream.of(services).map(one -> one.startsWith("<") ? one : "<service name='" + one.charAt(0)
                + "'" + one.substring(1) + "><script name='" + one.charAt(0) + "'/></service>")
                .collect(Collectors.joining());
    }

    private void start(String... declared) {
        services = text(declared);
        cluster = new ServiceWorld(central, services);
        cluster.pass(5);
        List.of(1, 2, 3).forEach(node -> cluster.check(node, "gw", true));
        cluster.pass(20);
    }

    private void maintain(int... nodes) {
        cluster.update(services, nodes);
        cluster.pass(20);
    }

    private void assertNodes(String names, Integer... nodes) {
        assertThat(Stream.of(names.split(" ")).map(cluster::nodeOf)).as(cluster::story).containsExactly(nodes);
    }

    private long calls(String operation) {
        return cluster.world.calls.stream().filter(call -> call.agent().operation().equals(operation)
                && !call.agent().type().equals("service")).count();
    }

    @Test
    void aMemberThatGotAnUpdateBeforeANodeJoinedAnnouncesNoMoveOfItsOwn() {
        start("a");
        cluster.act(RELOCATE, "a", 2);
        var next = text("a domain='first'");
        cluster.world.node(3).tell(new ServicesEvent.Configured(
                Fixture.configuration(2, 3, central ? "central_processing='1'" : "", next)));
        cluster.world.crashManager(cluster.world.node(1));
        cluster.pass(1);
        cluster.world.startManager(cluster.world.node(1));
        cluster.pass(20);
        cluster.update(next);
        cluster.pass(20);

        assertNodes("a", 2);
        assertThat(cluster.why("a").waitsFor()).isEmpty();
    }

    @Test
    void failbackThatWasLockedIsMadeAfterTheUnlock() {
        start("a domain='first'");
        maintain(1);
        cluster.ask(new RgRequest.SetLock(true));
        maintain();
        assertNodes("a", 2);
        assertThat(cluster.why("a").waitsFor()).contains("starts are locked");

        cluster.ask(new RgRequest.SetLock(false));
        cluster.pass(5);

        assertNodes("a", 1);
        assertThat(cluster.why("a").waitsFor()).isEmpty();
    }

    @Test
    void serviceThatCouldNotStartAgainDoesNotFailBack() {
        start("a domain='first' depend='service:b' depend_mode='soft'", "b");
        maintain(1);
        cluster.act(ServiceRequest.DISABLE, "b", 0);

        maintain();

        assertNodes("a", 2);
        assertThat(cluster.why("a").waitsFor()).contains("depends on service:b");
        cluster.act(ServiceRequest.ENABLE, "b", 0);
        cluster.pass(5);
        assertNodes("a", 1);
    }

    @Test
    void serviceThatCouldNotStartAgainStillLeavesForMaintenance() {
        start("a domain='first' depend='service:b' depend_mode='soft'", "b");
        cluster.act(ServiceRequest.DISABLE, "b", 0);

        maintain(1);

        assertNodes("a", 0);
    }

    @Test
    void disableThatLeavesAServiceFailedIsNoSuccess() {
        start("a");
        cluster.world.exitCodes.put("stop script:a", 1);
        cluster.act(ServiceRequest.DISABLE, "a", 0);

        var again = cluster.act(ServiceRequest.DISABLE, "a", 0);

        assertThat(again.result()).as(cluster::story).isEqualTo(ServiceResult.WARNING);
        assertThat(again.why()).contains("stays failed");
    }

    @Test
    void moveOfTheAdministratorSticksUntilTheBetterNodeIsNew() {
        start("a domain='first' require='gw'");
        cluster.act(RELOCATE, "a", 3);
        cluster.update(services + "<service name='other'/>");
        cluster.pass(60);
        assertNodes("a", 3);

        cluster.check(1, "gw", false);
        cluster.pass(5);
        assertNodes("a", 3);
        cluster.check(1, "gw", true);
        cluster.pass(5);

        assertNodes("a", 1);
    }

    @Test
    void followerOfInstancesFailsBackWhenTheInstanceRuns() {
        start("p instances='all'", "a with='p' domain='first'");
        assertNodes("a", 1);
        maintain(1);
        assertNodes("a", 2);
        cluster.world.durations.put("start script:p", Duration.ofSeconds(8));

        maintain();

        assertNodes("a", 1);
    }

    @Test
    void leaderGoesWhereItsFollowerHasRoom() {
        start("x domain='two' needs='memory=2G'", "d domain='first' needs='memory=4G'", "a with='d' needs='memory=4G'");
        assertNodes("d a", 1, 1);
        maintain(1);
        assertNodes("d a", 3, 3);
        maintain(1, 3);
        assertNodes("d a", 2, 0);

        maintain(1);

        assertNodes("d a", 3, 3);
    }

    @Test
    void leaderMovesForTheCheckOfItsFollower() {
        start("q domain='first'", "v with='q' require='gw'");
        int before = cluster.nodeOf("q");
        List.of(1, 2, 3).forEach(node -> cluster.check(node, "gw", node == before));
        cluster.pass(5);
        cluster.check(before, "gw", false);
        cluster.pass(20);
        assertNodes("q v", before, before);
        assertThat(cluster.why("v").nodes().get(before - 1).why()).contains("requires gw, which fails");

        cluster.check(3, "gw", true);
        cluster.pass(10);

        assertNodes("q v", 3, 3);
    }

    @Test
    void twoLeadersOfOneFollowerMeet() {
        start("a", "b", "f with='a b'");

        assertNodes("b f", cluster.nodeOf("a"), cluster.nodeOf("a"));
    }

    @Test
    void vmThatMustLeaveIsRestartedIfItCannotMigrate() {
        start("<vm name='guest' domain='first' require='gw'/>");
        cluster.world.migration = 150;

        cluster.check(cluster.nodeOf("vm:guest"), "gw", false);
        cluster.pass(20);

        assertThat(calls("migrate")).isPositive();
        assertNodes("vm:guest", 2);
    }

    @Test
    void vmIsNotRestartedForAFailback() {
        start("<vm name='guest' domain='first'/>");
        maintain(1);
        cluster.world.migration = 150;
        cluster.world.calls.clear();

        maintain();
        cluster.pass(600);

        assertThat(calls("migrate")).isEqualTo(1);
        assertNodes("vm:guest", 2);
    }

    @Test
    void serviceLeavesANodeThatItsNewDomainForbids() {
        start("a domain='first'");

        cluster.update(text("a domain='two'"));
        cluster.pass(10);

        assertNodes("a", 2);
    }

    @ParameterizedTest(name = "{0} beside {1}")
    @CsvSource(delimiter = '|', textBlock = """
            apart='t'         |
            needs='memory=6G' | needs='memory=6G'
            exclusive='1'     |
            """)
    void lessImportantServiceGivesWay(String important, String other) {
        start("p domain='pair' importance='5' " + important, "t domain='pair' " + Objects.toString(other, ""));
        int lost = cluster.nodeOf("p");
        assertNodes("t", 3 - lost);
        cluster.world.node(lost).staysOff = true;

        cluster.world.crash(cluster.world.node(lost));
        cluster.pass(30);
        assertNodes("p t", 3 - lost, 0);

        cluster.world.node(lost).boot();
        cluster.pass(30);
        assertNodes("p t", 3 - lost, lost);
    }

    @Test
    void onlyAsManyGiveWayAsMust() {
        start("a domain='two' needs='memory=3G' importance='1'", "b domain='two' needs='memory=3G'",
                "c domain='two' needs='memory=2G' importance='1'");

        cluster.update(services + "<service name='p' domain='two' needs='memory=3G' importance='2'><script name='p'/>"
                + "</service>");
        cluster.pass(20);

        assertNodes("a b c p", 2, 0, 2, 2);
    }

    @Test
    void enableOfAnImportantServiceMakesRoom() {
        start("p domain='two' importance='1' apart='t' autostart='0'", "t domain='two'");

        var answer = cluster.act(ENABLE, "p", 0);

        assertThat(answer).isEqualTo(new RgReply.Ended(ServiceResult.SUCCESS, 2, ""));
        assertNodes("p t", 2, 0);
    }

    @ParameterizedTest(name = "n1 joins after {0} s")
    @CsvSource({"4, true", "15, false"})
    void coldStartWaitsBrieflyForAMember(int late, boolean waited) {
        cluster = new ServiceWorld(central, text("a domain='stays'", "b domain='two'"));
        cluster.world.node(1).managerWaits = true;
        cluster.pass(late);
        assertNodes("b", 2);

        cluster.world.node(1).managerWaits = false;
        cluster.world.startManager(cluster.world.node(1));
        cluster.pass(20);

        assertThat(cluster.world.story.stream().filter(line -> line.contains("Service service:a started")))
                .first().asString().matches(waited ? ".*\\[1].*" : ".*\\[[23]].*");
    }

    @Test
    void serviceThatMayNotBeRestartedStaysStopped() {
        start("a domain='pair' recovery='relocate'");
        List.of(2, 3).forEach(node -> cluster.world.node(node).tell(new ServicesEvent.EndAsked()));
        cluster.pass(20);

        cluster.world.node(1).running.clear();
        cluster.pass(60);
        assertNodes("a", 0);
        assertThat(cluster.why("a").waitsFor()).contains("does not start by itself");

        cluster.world.startManager(cluster.world.node(2));
        cluster.pass(10);
        assertThat(cluster.nodeOf("a")).isPositive();
    }

    @Test
    void dependentStartsAfterItsDependencyWhenTheirNodeFails() {
        start("a depend='service:d' domain='first'", "d domain='first'");
        cluster.world.durations.put("start script:d", Duration.ofSeconds(30));
        cluster.world.node(1).staysOff = true;

        cluster.world.crash(cluster.world.node(1));
        cluster.pass(20);
        assertNodes("d a", 2, 0);

        cluster.pass(30);
        assertNodes("d a", 2, 2);
    }
}
