package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.rgmanager.core.attribute.NodeAttribute;

/** The drain of a drill or patch, here of n1. The domain "pair" has n1 and n2, and n3 only keeps the quorum. */
@ParameterizedClass(name = "central {0}")
@MethodSource(ProcessingModes.CENTRAL)
class SoftDrainTest extends OrderCases {
    private static final String PAIR = """
            <failoverdomain name="pair" restricted="1" ordered="1"><failoverdomainnode name="n1" priority="1"/>
              <failoverdomainnode name="n2" priority="2"/></failoverdomain></failoverdomains>""";
    private static final String APP = "<service name='web' domain='pair'><script name='app'/></service>";
    private static final String ANYWHERE = "<service name='mail' domain='first'><script name='mail'/></service>";

    SoftDrainTest(boolean central) {
        super(central);
    }

    private void startOnPair(String text) {
        start("");
        services = DOMAINS.replace("</failoverdomains>", PAIR) + text;
        cluster.update(services);
        cluster.pass(30);
    }

    private void drain() {
        cluster.drainSoftly(services, 1);
        cluster.pass(30);
    }

    private void cutPowerOfSecond() {
        world.node(2).staysOff = true;
        world.crash(world.node(2));
        cluster.pass(60);
    }

    @Test
    void onlyTheServiceWithoutAnotherPlaceUsesTheNode() {
        startOnPair(APP + ANYWHERE + FOLLOWER);
        drain();
        assertThat(List.of(cluster.nodeOf("web"), cluster.nodeOf("mail"))).containsOnly(2);

        cutPowerOfSecond();

        assertThat(List.of(cluster.nodeOf("web"), cluster.nodeOf("vip"), cluster.nodeOf("mail"))).as(cluster::story)
                .containsExactly(1, 1, 3);
    }

    @Test
    void itLeavesAgainOnceItHasAnotherPlace() {
        startOnPair(APP);
        give(new ServiceOrder.Ban(WEB, 2, 0));
        drain();
        assertThat(cluster.nodeOf("web")).isEqualTo(1);
        assertThat(changes()).doesNotContain("stop app");

        give(new ServiceOrder.LiftBan(WEB, 2));

        assertSettlesOn("web", 2);
    }

    @Test
    void theResumeDoesNotInterruptAServiceThatHasStayed() {
        startOnPair(APP);
        drain();
        cutPowerOfSecond();
        world.calls.clear();

        cluster.update(services);
        cluster.pass(30);

        assertThat(cluster.nodeOf("web")).isEqualTo(1);
        assertThat(changes()).as(cluster::story).doesNotContain("stop app");
    }

    @Test
    void aDrainThatIsTakenBackBeforeItsAnnouncementArrivesInterruptsNothing() {
        startOnPair(APP);
        cutPowerOfSecond();
        world.calls.clear();
        world.heldUntil.put(1, world.now().plus(Duration.ofSeconds(4)));

        cluster.drainSoftly(services, 1);
        cluster.pass(1);
        cluster.update(services);
        cluster.pass(30);

        assertThat(changes()).as(cluster::story).doesNotContain("stop app");
    }

    @Test
    void aHardDrainThatFollowsItStopsThatService() {
        startOnPair(APP);
        drain();
        cutPowerOfSecond();

        cluster.update(services, 1);
        cluster.pass(30);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isZero();
    }

    @Test
    void aNodeOnWhichTheStartFailsIsNoPlace() {
        startOnPair(APP);
        world.exitCodes.put("start script:app on 2", 1);

        drain();
        world.calls.clear();
        cluster.pass(300);

        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(1);
        assertThat(changes()).as("it does not wander").doesNotContain("stop app");
    }

    @Test
    void aReplicaStopsButReturnsToBePromoted() {
        startOnPair(REPLICATED.replace("instances=", "domain='pair' instances="));
        drain();
        assertThat(cluster.nodeOf("db")).isEqualTo(2);
        assertThat(world.node(1).running.values()).allMatch(Collection::isEmpty);

        cutPowerOfSecond();

        assertThat(cluster.nodeOf("db")).as(cluster::story).isEqualTo(1);
    }

    /** Beside release 0.6.0, cluster.conf has a hard drain. */
    @ParameterizedTest
    @CsvSource({"n1, '', '', 1", "n1, 7 n1, '', 0", "n1, '', 7, 0", "n3, '', '', 0"})
    void aHardDrainGivesWayOnlyIfItIsTheOpenWalks(String drainedByWalk, String adopted, String soft, int owner) {
        startOnPair(APP);
        store(WalkNote.ATTRIBUTE, new WalkNote("node patch", "", 1, 7, "", drainedByWalk, "").text());
        store(WalkNote.ADOPTED, adopted);
        store(WalkNote.SOFT, soft);
        cluster.update(services, 1);
        cluster.pass(30);

        cutPowerOfSecond();

        assertThat(cluster.nodeOf("web")).as(cluster::story).isEqualTo(owner);
    }

    private void store(String name, String value) {
        world.databases.write(world.node(3),
                NodeAttribute.of(0, name, true, Optional.of(value).filter(text -> !text.isEmpty())), _ -> { });
        cluster.pass(5);
    }

    @Test
    void aStrayCopyIsEndedOnOrderAndTheServiceItselfNever() {
        startOnPair(APP);
        drain();
        assertRefused(new ServiceOrder.EndCopy(WEB, 2), ServiceResult.TRY_AGAIN, "has no copy");
        world.exitCodes.put("status script:app on 1", 0);
        cluster.order(new ServiceOrder.Probe(List.of(), false));
        world.calls.clear();

        give(new ServiceOrder.EndCopy(WEB, 1));

        assertThat(changes()).containsExactly("stop app", "stop web");
        assertThat(cluster.nodeOf("web")).isEqualTo(2);
    }
}
