package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.protocol.rgmanager.ServiceRequest.DISABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.ENABLE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RELOCATE;
import static org.quorate.protocol.rgmanager.ServiceRequest.RESTART;
import static org.quorate.protocol.rgmanager.ServiceRequest.STOP_USER;
import static org.quorate.protocol.rgmanager.ServiceResult.FAILURE;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** Work by hand while a start waits. The world itself fails a start beside a copy on another node. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class FreshProbesTest {
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name='all' ordered='1'><failoverdomainnode name='n1' priority='1'/>
              <failoverdomainnode name='n2' priority='2'/><failoverdomainnode name='n3' priority='3'/></failoverdomain>
            </failoverdomains>""";
    private static final String DISK = "<fs name='disk' device='/dev/a'/>";
    private static final String APP = "<script name='app'/>";
    private static final String DB = "<service name='db'><script name='db'/></service>";
    private static final ServiceName A = ServiceName.parse("a");

    @Parameter
    private boolean central;
    private ServiceWorld cluster;
    private World world;

    private static String service(String content) {
        return DOMAINS + DB + "<service name='a' domain='all' depend='service:db'>" + content + "</service>";
    }

    private void boot(String services) {
        cluster = new ServiceWorld(central, services);
        world = cluster.world;
        cluster.pass(30);
    }

    private int owner() {
        var record = cluster.why("a").record();
        return record.is(STARTED) ? record.owner() : 0;
    }

    private void failEverywhere() {
        cluster.act(DISABLE, "a", 0);
        world.exitCodes.put("start script:app", 1);
        assertThat(cluster.act(ENABLE, "a", 0).result()).isEqualTo(FAILURE);
        world.calls.clear();
    }

    @Test
    void aRetryLeavesADiskAloneThatIsMountedForTheRepair() {
        boot(service(DISK + APP));
        failEverywhere();

        cluster.startByHand(2, "a", "fs:disk");
        cluster.pass(60);
        assertThat(world.calls).as(cluster::story).noneMatch(call -> call.service().equals(A));

        world.exitCodes.clear();
        cluster.stopByHand(2, "a");
        cluster.pass(10);
        assertThat(owner()).isNotZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aRetryAdoptsAProgramThatWasTriedByHand(int node) {
        boot(service(APP));
        failEverywhere();

        cluster.startByHand(node, "a", "script:app");
        cluster.pass(60);

        assertThat(owner()).as(cluster::story).isEqualTo(node);
        assertThat(cluster.starts()).isEmpty();
    }

    /** The delays put the stop at each second between two routine looks. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void aProgramThatIsStartedByHandSoonAfterItsStopIsBelieved(int delay) {
        boot(service(APP));
        cluster.pass(delay);
        cluster.act(DISABLE, "db", 0);
        cluster.pass(2);
        assertThat(owner()).isZero();

        cluster.startByHand(1, "a", "script:app");
        cluster.pass(20);
        world.calls.clear();
        cluster.act(ENABLE, "db", 0);
        cluster.pass(20);

        assertThat(owner()).as(cluster::story).isEqualTo(1);
        assertThat(cluster.starts()).as(cluster::story).noneMatch(start -> start.contains("script:app"));
    }

    @Test
    void aProgramThatOutlivesAStopWhichAnAdministratorVouchedForIsFound() {
        boot(service(APP));
        world.exitCodes.put("stop script:app on 1", 1);
        world.exitCodes.put("status script:app on 1", 0);
        cluster.act(DISABLE, "a", 0);
        cluster.ask(new RgRequest.Act(DISABLE, A, 0, true));
        cluster.pass(10);
        assertThat(cluster.sightings()).containsExactly("PART on 1");

        cluster.act(ENABLE, "a", 2);

        assertThat(owner()).as(cluster::story).isNotEqualTo(2);
    }

    /** The new manager has never seen the script fail, and the pair has no other standby to show that it can. */
    @Test
    void aRestartInAPairLooksAgainAtACopyThatANewManagerCannotJudge() {
        cluster = new ServiceWorld(4, 2, central, "<service name='a'>" + APP + "</service>");
        world = cluster.world;
        cluster.pass(30);
        int standby = 3 - owner();
        cluster.startByHand(standby, "a", "script:app");
        world.crashManager(world.node(standby));
        world.startManager(world.node(standby));
        cluster.pass(20);
        world.calls.clear();

        cluster.act(RESTART, "a", 0);
        cluster.pass(30);

        assertThat(owner()).as(cluster::story).isEqualTo(standby);
    }

    /** The script has run on the standby since before the service existed, so it has never failed there. */
    @Test
    void aScriptThatSeemedToSucceedAlwaysIsBelievedOnceItFailsElsewhere() {
        cluster = new ServiceWorld(4, 2, central, "");
        world = cluster.world;
        cluster.pass(30);
        world.exitCodes.put("status script:app", 0);
        cluster.update("<service name='a'>" + APP + "</service>");
        cluster.pass(30);
        int standby = 3 - owner();
        world.exitCodes.clear();
        cluster.startByHand(standby, "a", "script:app");
        cluster.act(DISABLE, "a", 0);

        cluster.act(ENABLE, "a", 0);
        cluster.pass(10);

        assertThat(owner()).as(cluster::story).isEqualTo(standby);
    }

    @Test
    void theNextNodeAfterASlowFailedStartLooksAgain() {
        boot(service(APP));
        cluster.act(DISABLE, "a", 0);
        world.exitCodes.put("start script:app on 1", 1);
        world.durations.put("start script:app on 1", Duration.ofSeconds(20));
        world.ask(world.node(1), new RgRequest.Act(ENABLE, A, 0, true));
        cluster.pass(10);

        cluster.startByHand(3, "a", "script:app");
        cluster.pass(40);

        assertThat(owner()).as(cluster::story).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"its dependency", "the end of its bans", "the end of a drain", "a new member"})
    void aStartThatHasWaitedLooksFirst(String cause) {
        String services = service(APP).replace("ordered='1'", "ordered='1' nofailback='1'");
        boot(services);
        switch (cause) {
            case "its dependency" -> cluster.act(DISABLE, "db", 0);
            case "the end of its bans" ->
                    IntStream.of(3, 2, 1).forEach(node -> cluster.order(new ServiceOrder.Ban(A, node, 40)));
            case "the end of a drain" -> cluster.update(services, 1, 2, 3);
            default -> cluster.act(STOP_USER, "a", 0);
        }
        cluster.pass(20);
        assertThat(owner()).isZero();
        if (cause.equals("its dependency")) {
            // The order has the dependents probed too, but that is long ago when they start.
            world.durations.put("start script:db", Duration.ofSeconds(5));
            world.ask(world.node(1), new RgRequest.Act(ENABLE, ServiceName.parse("db"), 0, true));
            cluster.pass(3);
        }

        cluster.startByHand(3, "a", "script:app");
        if (cause.equals("the end of a drain")) {
            cluster.update(services);
        } else if (cause.equals("a new member")) {
            world.powerCycle(world.node(2));
        }
        cluster.pass(90);

        assertThat(owner()).as(cluster::story).isEqualTo(3);
    }

    @Test
    void aStartWaitsForTheRestartOfAManagerThatOwesItsAnswer() {
        boot(service(DISK));
        cluster.act(DISABLE, "a", 0);
        cluster.startByHand(3, "a", "fs:disk");
        world.node(3).hangs = true;
        long client = world.ask(world.node(2), new RgRequest.Act(ENABLE, A, 1, false));
        cluster.pass(20);

        world.crashManager(world.node(3));
        world.node(3).hangs = false;
        cluster.pass(3);
        world.startManager(world.node(3));

        assertThat(((RgReply.Ended) cluster.answerTo(client)).why()).contains("on n3");
    }

    @Test
    void aFailbackStopsNothingBesideACopy() {
        boot(service(DISK));
        cluster.update(service(DISK), 1);
        cluster.pass(20);
        assertThat(owner()).isEqualTo(2);
        cluster.startByHand(3, "a", "fs:disk");
        world.calls.clear();

        cluster.update(service(DISK));
        cluster.pass(20);

        assertThat(world.calls).noneMatch(call -> call.service().equals(A) && call.agent().operation().equals("stop"));
    }

    @Test
    void aMoveByRhcsLooksFirstAndOnlyOnce() {
        boot(service(APP));
        world.durations.put("stop script:app", Duration.ofSeconds(5));
        world.ask(world.node(1), new RgRequest.Act(RELOCATE, A, 2, false));
        cluster.pass(2);
        world.durations.put("status script:app on 3", Duration.ofHours(1));
        cluster.pass(4);
        assertThat(cluster.nodeOf("a")).as("no probe between the stop and the start").isEqualTo(2);

        world.durations.clear();
        cluster.pass(30);
        cluster.startByHand(3, "a", "script:app");

        assertThat(cluster.act(RELOCATE, "a", 1).why()).contains("on n3");
        assertThat(owner()).isEqualTo(2);
    }

    @Test
    void aCopyThatIsStartedWhileFencingIsOverdueIsFound() {
        boot(service(APP).replace(" depend='service:db'", ""));
        world.fencingFails = true;
        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(30);
        cluster.startByHand(3, "a", "script:app");
        cluster.pass(10);

        world.fencingFails = false;
        cluster.pass(60);

        assertThat(owner()).as(cluster::story).isEqualTo(3);
    }

    /** The agreement of the epoch that follows the fencing may be what records the service as stopped. */
    @ParameterizedTest(name = "from n{0} to n{1}")
    @CsvSource({"1, 2", "1, 3", "2, 1", "2, 3", "3, 1", "3, 2"})
    void aFailoverToAnyMemberWaitsForNoProbe(int lost, int heir) {
        boot("""
                <failoverdomains><failoverdomain name='two' ordered='1'><failoverdomainnode name='n%d' priority='1'/>
                  <failoverdomainnode name='n%d' priority='2'/></failoverdomain></failoverdomains>
                <service name='a' domain='two'>%s</service>""".formatted(lost, heir, APP));
        assertThat(owner()).isEqualTo(lost);
        world.calls.clear();
        world.probes.clear();

        world.fencingMakesAnEpoch = true;
        world.node(lost).staysOff = true;
        world.crash(world.node(lost));
        for (int step = 0; step < 6000 && cluster.starts().isEmpty(); step++) {
            world.runUntil(world.now().plus(Duration.ofMillis(10)));
        }

        assertThat(world.holder(A)).as(cluster::story).isEqualTo(heir);
        assertThat(world.probes).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"a failed check, 0", "a lost node, 0", "a drain, 0", "an orderly leave, 2"})
    void aProbeThatHangsHardlyLengthensAnOutage(String cause, int seconds) {
        String services = service(APP + DISK).replace(" depend='service:db'", "");
        boot(services);
        Stream.of("status script:app on 3", "probe fs:disk on 3")
                .forEach(call -> world.durations.put(call, Duration.ofHours(1)));
        world.calls.clear();

        switch (cause) {
            case "a failed check" -> cluster.stopByHand(1, "a");
            case "a lost node" -> world.crash(world.node(1));
            case "a drain" -> cluster.update(services, 1);
            default -> world.node(1).tell(new ServicesEvent.EndAsked());
        }
        for (int step = 0; step < 1000 && world.holder(A) == 1 && world.calls.stream()
                .noneMatch(call -> call.agent().line().equals("[stop] script:app")); step++) {
            world.runUntil(world.now().plus(Duration.ofMillis(100)));
        }
        cluster.pass(seconds + 1);

        assertThat(cluster.starts()).as(cluster::story).contains("script:app");
    }
}
