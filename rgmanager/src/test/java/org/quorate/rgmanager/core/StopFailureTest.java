package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.rgmanager.core.JobCluster.CENTRAL;
import static org.quorate.rgmanager.core.JobCluster.JOB;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** A stop fails with {@code stop_failure}. The world fails any start beside what still runs. */
class StopFailureTest {
    private static final String FENCE = " stop_failure='fence'";
    private static final ServiceName OTHER = ServiceName.parse("other");
    private static final String OTHER_SERVICE = "<service name='other'><script name='other'/></service>";

    private JobCluster cluster;
    private int owner;

    private void breakStop(JobCluster started) {
        cluster = started;
        owner = cluster.record().owner();
        cluster.world.exitCodes.put("stop script:job on " + owner, 1);
    }

    private void relocate() {
        cluster.act(RELOCATE, 0);
        cluster.pass(20);
    }

    private void assertRecovered() {
        assertThat(cluster.log()).contains("node " + owner + " is fenced");
        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(STARTED);
        assertThat(cluster.runsOn()).hasSize(1);
    }

    private void assertWaits(String why) {
        cluster.pass(200);
        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(FAILED);
        assertThat(cluster.world.holder(JOB)).isEqualTo(owner);
        assertThat(cluster.log()).contains("wait instead of fencing n" + owner + ": " + why);
    }

    @ParameterizedTest(name = "rm {0}, service {1}")
    @CsvSource({"fence, , true", ", fence, true", "wait, fence, true", "fence, wait, false", ", , false"})
    void serviceOverridesTheSettingOfRm(String rm, String job, boolean fenced) {
        breakStop(new JobCluster(rm == null ? "" : "stop_failure='" + rm + "'",
                job == null ? "" : "stop_failure='" + job + "'"));
        relocate();

        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(fenced ? STARTED : FAILED);
    }

    @ParameterizedTest(name = "central {0}, {1}")
    @CsvSource({"0, check", "0, relocation", "0, restart", "0, update", "0, shutdown",
        "1, check", "1, relocation", "1, restart", "1, update", "1, shutdown"})
    void nodeIsFencedWhateverTheStopWasFor(int central, String reason) {
        String rm = "central_processing='" + central + "'" + FENCE;
        breakStop(new JobCluster(rm, ""));
        switch (reason) {
            case "check" -> cluster.kill(owner);
            case "relocation" -> cluster.act(RELOCATE, 0);
            case "restart" -> cluster.act(RESTART, 0);
            case "update" -> cluster.world.configure(() -> Fixture.configuration(2, 3, rm,
                    "<service name='job'><script name='new'/></service>"));
            default -> cluster.world.node(owner).tell(new ServicesEvent.EndAsked());
        }
        cluster.pass(30);

        assertRecovered();
    }

    private void gatherServices(String rm) {
        breakStop(new JobCluster(3, rm + FENCE, "", OTHER_SERVICE));
        cluster.world.ask(cluster.world.node(1), new RgRequest.Act(RELOCATE, OTHER, owner, false));
        cluster.pass(2);
        assertThat(cluster.record(OTHER).owner()).isEqualTo(owner);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CENTRAL})
    void otherServicesLeaveFirst(String rm) {
        gatherServices(rm);
        cluster.world.durations.put("stop script:other on " + owner, Duration.ofSeconds(30));
        relocate();
        assertThat(cluster.log()).doesNotContain("must be fenced");

        cluster.pass(15);

        assertRecovered();
        assertThat(cluster.record(OTHER).state()).isEqualTo(STARTED);
        assertThat(cluster.log().contains("n" + owner + " is to be fenced")).isEqualTo(rm.isEmpty());
    }

    @Test
    void evacuationEndsAfterAMinute() {
        gatherServices("");
        cluster.world.durations.put("stop script:other on " + owner, Duration.ofDays(1));
        relocate();
        cluster.pass(35);
        assertThat(cluster.record().state()).isEqualTo(FAILED);

        cluster.pass(10);

        assertRecovered();
    }

    @Test
    void disableDuringTheEvacuationSavesTheNode() {
        gatherServices("");
        cluster.world.durations.put("stop script:other on " + owner, Duration.ofSeconds(40));
        relocate();

        cluster.act(DISABLE, 0);

        assertWaits("an administrator asked");
        cluster.world.exitCodes.clear();
        cluster.act(DISABLE, 0);
        assertThat(cluster.act(ENABLE, owner).owner()).as("it takes services again").isEqualTo(owner);
    }

    @ParameterizedTest
    @CsvSource({"0, DISABLE", "0, STOP_USER", "1, DISABLE", "1, STOP_USER"})
    void waitsAfterAnAdministratorsStop(int central, ServiceRequest request) {
        breakStop(new JobCluster("central_processing='" + central + "'" + FENCE, ""));
        cluster.act(request, 0);

        assertWaits("an administrator asked for the stop");
    }

    @Test
    void waitsIfNoOtherMemberMayRunIt() {
        breakStop(new JobCluster(3, FENCE, "domain='one'", "<failoverdomains><failoverdomain name='one'"
                + " restricted='1'><failoverdomainnode name='n2'/></failoverdomain></failoverdomains>"));
        cluster.kill(owner);

        assertWaits("no other member could run it");
    }

    @Test
    void waitsIfTheOthersWouldLoseQuorum() {
        breakStop(new JobCluster(FENCE, ""));
        cluster.world.fencingFails = true;
        cluster.world.crash(cluster.world.node(owner % 3 + 1));
        cluster.kill(owner);

        assertWaits("the other members would lose quorum");
    }

    @ParameterizedTest(name = "after {0} s")
    @CsvSource({"3000, false", "3600, true"})
    void fencesOneNodeAnHourEvenIfAllManagersRestart(int later, boolean again) {
        breakStop(new JobCluster(FENCE, ""));
        relocate();
        assertRecovered();
        cluster.world.exitCodes.clear();
        for (var node : cluster.world.nodes()) {
            cluster.world.crashManager(node);
            cluster.world.startManager(node);
            cluster.pass(5);
        }
        cluster.pass(later);
        cluster.world.story.clear();

        breakStop(cluster);
        relocate();

        if (again) {
            assertRecovered();
        } else {
            assertWaits("it has had a node fenced within the last hour");
        }
    }

    @ParameterizedTest(name = "central {0}, {1} with recovery {2}")
    @CsvSource({"0, RELOCATE, restart, STARTED", "0, RELOCATE, disable, DISABLED", "0, DISABLE, restart, DISABLED",
        "1, RELOCATE, restart, STARTED", "1, RELOCATE, disable, DISABLED", "1, DISABLE, restart, DISABLED"})
    void failedServiceRecoversOnceItsNodeIsFenced(int central, ServiceRequest request, String recovery,
            ServiceState state) {
        breakStop(new JobCluster("central_processing='" + central + "'", "recovery='" + recovery + "'"));
        cluster.act(request, 0);
        cluster.world.fencingFails = true;
        cluster.world.crash(cluster.world.node(owner));
        cluster.pass(30);
        assertThat(cluster.record().state()).isEqualTo(FAILED);

        cluster.world.exitCodes.clear();
        cluster.world.fencingFails = false;
        cluster.pass(20);

        assertThat(cluster.record().state()).as(cluster::log).isEqualTo(state);
    }

    @Test
    void cleanLeaveOfItsNodeIsNoFencing() {
        breakStop(new JobCluster("", ""));
        var node = cluster.world.node(owner);
        node.tell(new ServicesEvent.EndAsked());
        cluster.pass(5);

        node.up = false;
        cluster.world.membership.newEpoch();
        cluster.pass(60);

        assertThat(cluster.record().state()).isEqualTo(FAILED);
    }
}
