package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rgmanager.core.JobCluster.JOB;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** An agent of the service "job" hangs. That holds up no other service, and nobody waits for it without a word. */
class SlowAgentTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private static final ServiceName MAIL = ServiceName.parse("mail");
    private static final String JOB_XML = "<service name='job'><script name='job'/></service>";
    private static final String GROWN_JOB = "<service name='job'><script name='job'/><script name='more'/></service>";
    private static final String WEB_XML = "<service name='web'><script name='web'/></service>";
    private static final String MAIL_XML = "<service name='mail'><script name='mail'/></service>";
    private static final Duration FOREVER = Duration.ofDays(1);

    private JobCluster cluster;

    private void start(int nodes, String rm) {
        cluster = new JobCluster(nodes, rm, "", WEB_XML);
    }

    private void hang(String call, Duration length) {
        cluster.world.durations.put(call, length);
    }

    private void update(int version, String services) {
        int nodes = cluster.world.nodes().size();
        cluster.world.configure(() -> Fixture.configuration(version, nodes, services));
    }

    private void kill(ServiceName service) {
        cluster.world.node(cluster.record(service).owner()).running.get(service)
                .removeIf(path -> path.endsWith("script:" + service.name()));
    }

    private List<Integer> nodesWith(String script) {
        return cluster.world.nodes().stream().filter(node -> node.running.values().stream()
                .anyMatch(paths -> paths.stream().anyMatch(path -> path.endsWith("script:" + script))))
                .map(node -> node.id).toList();
    }

    private void hangInARestart(Duration length) {
        hang("start script:job", length);
        cluster.ask(cluster.record().owner(), ServiceRequest.RESTART, 0);
        cluster.pass(2);
    }

    @ParameterizedTest(name = "the update changes the slow service: {0}")
    @ValueSource(booleans = {false, true})
    void restartsAnotherServiceWhileAStartHangsAcrossAnUpdate(boolean changesIt) {
        start(1, "");
        hangInARestart(FOREVER);
        update(2, (changesIt ? GROWN_JOB : JOB_XML) + WEB_XML);
        cluster.pass(2);

        kill(WEB);
        cluster.pass(15);

        assertThat(nodesWith("web")).containsExactly(1);
    }

    @Test
    void takesOverAnotherServiceWhileAChangeWaits() {
        start(2, "");
        int owner = cluster.record().owner();
        cluster.world.ask(cluster.world.node(1), new RgRequest.Act(ServiceRequest.RELOCATE, WEB, 3 - owner, false));
        cluster.pass(2);
        hangInARestart(FOREVER);
        update(2, GROWN_JOB + WEB_XML);
        cluster.pass(2);

        cluster.world.ask(cluster.world.node(1), new RgRequest.Act(ServiceRequest.RELOCATE, WEB, owner, false));
        cluster.pass(5);

        assertThat(nodesWith("web")).containsExactly(owner);
    }

    @Test
    void appliesUpdatesThatLeaveTheSlowServiceAlone() {
        start(1, "");
        hangInARestart(Duration.ofSeconds(100));

        update(2, JOB_XML + WEB_XML + MAIL_XML);
        cluster.pass(5);
        assertThat(nodesWith("mail")).containsExactly(1);
        update(3, JOB_XML + MAIL_XML);
        cluster.pass(5);
        assertThat(nodesWith("web")).isEmpty();

        cluster.pass(100);
        var job = (RgReply.Explained) cluster.world.answers.get(
                cluster.world.ask(cluster.world.node(1), new RgRequest.ExplainQuery(JOB)));
        assertThat(job.explanation().record().state()).isEqualTo(ServiceState.STARTED);
        assertThat(cluster.starts()).isEqualTo(2);
    }

    @Test
    void aSlowStartOfAChangedResourceHoldsUpNoNewService() {
        cluster = new JobCluster(1, "", "",
                "<service name='web'><ip address='10.0.0.1'><script name='web'/></ip></service>");
        hang("start script:web", FOREVER);

        update(2, JOB_XML + WEB_XML + MAIL_XML);
        cluster.pass(5);

        assertThat(cluster.record(MAIL).state()).isEqualTo(ServiceState.STARTED);
    }

    @Test
    void aChangeSaysWhatItWaitsForAndGoesOnAfterwards() {
        start(1, "");
        hangInARestart(Duration.ofSeconds(100));

        update(2, GROWN_JOB + WEB_XML);
        cluster.pass(40);

        assertThat(cluster.log()).contains("postpone version 2 on n1: it waits for the agents of service:job")
                .containsPattern("start on script \"job\" has been running on n1 for 3\\d s; its limit is 1800 s");
        assertThat(cluster.waitsFor()).startsWith("an agent: start on script \"job\" has been running on n1 for 4");
        assertThat(nodesWith("more")).isEmpty();
        cluster.pass(70);
        assertThat(nodesWith("more")).containsExactly(1);
    }

    @Test
    void anUpdateEndsTheCheckOfAServiceThatItChanges() {
        start(1, "");
        hang("status script:job", FOREVER);
        cluster.pass(12);

        update(2, GROWN_JOB + WEB_XML);
        cluster.pass(4);

        assertThat(nodesWith("more")).containsExactly(1);
        assertThat(cluster.starts()).as("an ended check is no failure").isEqualTo(1);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({"RESTART,", "RELOCATE,", "DISABLE,", "STOP_USER,", "FREEZE,", "RELOCATE,central_processing='1'",
        "DISABLE,status_child_max='2'"})
    void aRequestEndsARunningCheck(ServiceRequest request, String rm) {
        start(2, rm == null ? "" : rm);
        hang("status script:job on " + cluster.record().owner(), FOREVER);
        cluster.pass(12);

        long client = cluster.ask(cluster.record().owner(), request, 0);
        cluster.pass(4);

        assertThat(cluster.answer(client)).extracting(RgReply.Ended::result).isEqualTo(ServiceResult.SUCCESS);
    }

    @Test
    void aLossOfQuorumEndsARunningCheck() {
        start(3, "");
        var owner = cluster.world.node(cluster.record().owner());
        hang("status script:job", FOREVER);
        cluster.pass(12);

        owner.tell(new ServicesEvent.ClusterLost("cmand is gone"));
        cluster.pass(4);

        assertThat(owner.running).isEmpty();
    }

    @Test
    void aCheckWithoutATimeoutOfItsOwnFailsAfterAMinute() {
        start(1, "");
        hang("status script:job", FOREVER);

        cluster.pass(59);
        assertThat(cluster.starts()).isEqualTo(1);
        cluster.pass(15);

        assertThat(cluster.starts()).isEqualTo(2);
    }

    @Test
    void aTimeoutOfZeroInClusterConfMeansNoLimit() {
        cluster = new JobCluster(1, "", "",
                "<service name='web'><script name='web'><action name='status' timeout='0'/></script></service>");
        hang("status script:web", FOREVER);

        cluster.pass(3600);

        assertThat(cluster.log()).containsPattern("service:web still waits: .* cluster.conf sets no limit")
                .doesNotContain("timed out");
    }
}
