package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rgmanager.core.JobCluster.JOB;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The exit of a main process brings the status check forward. No regular check is due within an hour. */
class EarlyChecksTest {
    private static final String HOURLY = "<action name='status' interval='1h'/>";
    private static final String CHECK = "[status] script:job";

    private JobCluster cluster;
    private int seen;

    private void start(String rm, String script, String action, String others) {
        cluster = new JobCluster(2, rm, "", "");
        cluster.world.audited = others.isEmpty();
        cluster.world.configure(() -> Fixture.configuration(2, 2, rm, "<service name='job'><ip address='10.0.0.1'>"
                + HOURLY + "</ip><script name='job' " + script + ">" + action + "</script></service>" + others));
        cluster.pass(30);
        calls();
    }

    private void start() {
        start("", "", HOURLY, "");
    }

    /** The calls for the service's resources since the last time that this was asked. */
    private List<String> calls() {
        var all = cluster.world.calls;
        var fresh = all.subList(seen, all.size()).stream()
                .filter(call -> call.service().equals(JOB) && !call.agent().type().equals("service"))
                .map(call -> call.agent().line().replace(":10.0.0.1", "")).toList();
        seen = all.size();
        return fresh;
    }

    private int owner() {
        return cluster.record().owner();
    }

    private void report(int node) {
        cluster.world.node(node).tell(new ServicesEvent.ProcessExited(JOB, "service:job/script:job"));
    }

    private void die() {
        cluster.kill(owner());
        report(owner());
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""                        | [stop] script:job, [stop] ip, [start] ip, [start] script:job | the whole service
            __independent_subtree='1' | [stop] script:job, [start] script:job                        | the address stays
            """)
    void restartsWhatDiedAtOnce(String attributes, String recovery, String because) {
        start("", attributes, HOURLY, "");
        die();
        cluster.pass(1);
        assertThat(String.join(", ", calls())).as(because).isEqualTo(CHECK + ", " + recovery);
        assertThat(cluster.log()).contains("service:job: the main process of script:job has exited; checking now");
    }

    @Test
    void checksOnceIfTheAgentFindsNothingWrong() {
        start();
        report(owner());
        cluster.pass(1);
        assertThat(calls()).containsExactly(CHECK);
        cluster.pass(60);
        assertThat(calls()).isEmpty();
    }

    @Test
    void checksAgainIfTheProcessExitsDuringACheck() {
        start();
        report(owner());
        report(owner());
        cluster.pass(1);
        assertThat(calls()).containsExactly(CHECK, CHECK);
    }

    @Test
    void checksAFrozenServiceOnlyOnceItIsUnfrozen() {
        start();
        cluster.act(ServiceRequest.FREEZE, 0);
        die();
        cluster.pass(25);
        assertThat(calls()).isEmpty();
        cluster.act(ServiceRequest.UNFREEZE, 0);
        assertThat(calls()).startsWith(CHECK).endsWith("[start] script:job");
    }

    @Test
    void ignoresAnExitOnAnotherNode() {
        start();
        report(3 - owner());
        cluster.pass(30);
        assertThat(calls()).isEmpty();
    }

    @Test
    void ignoresAnExitThatARestartHasOvertaken() {
        start();
        cluster.world.durations.put("stop script:job", Duration.ofSeconds(2));
        cluster.ask(owner(), ServiceRequest.RESTART, 0);
        cluster.pass(1);
        report(owner());
        cluster.pass(30);
        assertThat(calls()).contains("[start] script:job").doesNotContain(CHECK);
    }

    @Test
    void doesNotCheckAResourceWhoseChecksAreOff() {
        start("", "", "<action name='status' interval='0'/>", "");
        die();
        cluster.pass(30);
        assertThat(calls()).isEmpty();
    }

    @Test
    void leavesAServiceThatKeepsDyingToThePollUntilAMinuteHasPassed() {
        start("status_poll_interval='20'", "", HOURLY, "");
        for (int i = 0; i < 5; i++) {
            die();
            cluster.pass(1);
            assertThat(calls()).startsWith(CHECK);
        }
        die();
        assertThat(calls()).isEmpty();
        cluster.pass(21);
        assertThat(calls()).startsWith(CHECK).endsWith("[start] script:job");
        cluster.pass(60);
        die();
        assertThat(calls()).containsExactly(CHECK);
    }

    @Test
    void goesAheadOfRoutineChecksInTheQueue() {
        var many = new StringBuilder();
        IntStream.range(0, 300).forEach(n ->
                many.append("<service name='s" + n + "'><script name='s" + n + "'/></service>"));
        start("status_child_max='1000'", "", HOURLY, many.toString());
        IntStream.range(0, 300).forEach(n -> cluster.world.durations.put("status script:s" + n, Duration.ofSeconds(9)));
        long before = cluster.world.calls.size();
        while (cluster.world.calls.size() < before + 40) {
            cluster.pass(1);
        }
        die();
        cluster.pass(1);
        assertThat(calls()).startsWith(CHECK);
    }

    @Test
    void doesNotWaitForARoutineCheckOfAnotherService() {
        start("status_child_max='1'", "", HOURLY, "<service name='web'><script name='web'/></service>");
        cluster.ask(owner(), ServiceRequest.RELOCATE, cluster.record(ServiceName.parse("web")).owner());
        cluster.pass(2);
        assertThat(owner()).isEqualTo(cluster.record(ServiceName.parse("web")).owner());
        cluster.world.durations.put("status script:web", Duration.ofSeconds(50));
        cluster.pass(15);
        calls();
        die();
        cluster.pass(1);
        assertThat(calls()).startsWith(CHECK).endsWith("[start] script:job");
    }
}
