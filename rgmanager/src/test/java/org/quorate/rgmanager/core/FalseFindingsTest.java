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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;

/** Probes that succeed for another reason than a copy of the resource. */
@ParameterizedClass(name = "central processing: {0}")
@MethodSource(ProcessingModes.CENTRAL)
class FalseFindingsTest extends OnProbedCluster {
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # domain | on n3       | finding            | owner | because
          pair   | uuid=own    |                    | 2     | another disk on a node outside the domain is of no concern
          all    | uuid=own    | NAMESAKE on 3      | 2     | a node with another disk is tried last
          pair   | uuid=shared | FULL on 3          | 0     | the disk itself counts on any node
          all    | uuid=shared | FULL on 3          | 0     | the disk itself keeps the service down
          pair   | ''          | OUT_OF_DOMAIN on 3 | 2     | outside the domain, a name alone is only a warning
          all    | ''          | FULL on 3          | 0     | a possible owner has the disk unless that is disproved
        """)
    void aDiskIsComparedByItsIdentity(String domain, String identity, String finding, int owner, String because) {
        boot(service(domain, DISK));

        mountOnThird(identity);
        cluster.pass(130);

        assertThat(cluster.findings()).as(because).isEqualTo(Stream.ofNullable(finding).toList());
        assertThat(afterPowerCut()).as(cluster::story).isEqualTo(owner);
    }

    @ParameterizedTest
    @CsvSource({"pair, 1", "all, 1", "all, 0"})
    void aNamesakeHoldsUpNoColdStart(String domain, int autostart) {
        create(service(domain, DISK).replace("name='a'", "name='a' autostart='" + autostart + "'"));
        mountOnThird("uuid=own");

        cluster.pass(30);

        assertThat(owner()).as(cluster::story).isEqualTo(autostart);
        assertThat(cluster.findings()).doesNotContain("FULL on 3");
    }

    @Test
    void noStartIsTriedWhereAnotherDiskOfThatNameIsMountedElsewhere() {
        boot(service("all", DISK));
        mountOnThird("uuid=own");
        world.exitCodes.put("start fs:disk on 2", 1);
        cluster.pass(130);

        assertThat(afterPowerCut()).as(cluster::story).isNotEqualTo(3);
    }

    @Test
    void aNamesakeOnTheSameMountPointHoldsUpNoColdStart() {
        create(service("all", DISK + APP));
        world.exitCodes.put("probe fs:disk on 3", 0);
        world.identities.put("probe fs:disk on 3", "uuid=own");
        world.exitCodes.put("start script:app on 3", 1);

        cluster.pass(30);

        assertThat(owner()).as(cluster::story).isEqualTo(1);
    }

    @Test
    void aDiskWithANewFileSystemIsStillTheSharedOne() {
        boot(service("all", DISK));
        cluster.act(DISABLE, "a", 0);

        world.identities.put("probe fs:disk", "uuid=new");
        mountOnThird("uuid=new");
        cluster.order(new ServiceOrder.AcceptDisk(A, ""));

        assertThat(cluster.act(ENABLE, "a", 1).why()).contains("fs:disk is in use on n3");
    }

    @ParameterizedTest
    @CsvSource({"uuid=own, 2", "uuid=shared, 3"})
    void onlyTheServicesOwnVmIsTakenForItsRunningInstance(String identity, int owner) {
        var vm = ServiceName.parse("vm:web");
        create(DOMAINS.replace("'n3' priority='2'", "'n3' priority='4'") + "<vm name='web' domain='all'/>");
        world.identities.put("probe vm:web", "uuid=shared");
        cluster.pass(30);
        world.identities.put("probe vm:web on 3", identity);
        Stream.of("probe", "status").forEach(action -> world.exitCodes.put(action + " vm:web on 3", 0));

        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(60);

        assertThat(cluster.why(vm.text()).record().owner()).as(cluster::story).isEqualTo(owner);
    }

    /** No owner has told the VM's identity yet, and the only node that can tell it has the locks for its start. */
    @Test
    void aVmOfAnotherNodeIsNotTakenForOneThatIsAboutToStart() {
        var vm = ServiceName.parse("vm:web");
        create(DOMAINS);
        world.identities.put("probe vm:web", "uuid=shared");
        world.identities.put("probe vm:web on 3", "uuid=own");
        cluster.pass(30);
        world.node(2).stopDaemons();
        cluster.pass(30);
        world.durations.put("status vm:web on 3", Duration.ofSeconds(3));
        cluster.update(DOMAINS + "<vm name='web' domain='pair'/>");
        // The question under the lock is the first for an event master, and otherwise the second.
        cluster.pass(central ? 2 : 5);
        Stream.of("probe", "status").forEach(action -> world.exitCodes.put(action + " vm:web on 3", 0));

        cluster.pass(60);

        assertThat(cluster.starts()).as(cluster::story).containsExactly("vm:web");
        assertThat(cluster.why(vm.text()).record().owner()).isEqualTo(1);
    }

    @Test
    void aScriptThatPassesOnAllStandbysIsDoubted() {
        boot(service("all", "<ip address='10.0.0.1'/>" + APP));
        world.exitCodes.put("status script:app", 0);

        cluster.probe();

        assertThat(cluster.findings()).containsExactly("DOUBTED on 2", "DOUBTED on 3");
        assertThat(Stream.of(cluster.act(RESTART, "a", 0), cluster.act(RELOCATE, "a", 2)))
                .allMatch(ended -> ended.result() == SUCCESS);
        assertThat(cluster.starts()).filteredOn("script:app"::equals).hasSize(2);
        assertThat(owner()).isEqualTo(2);
    }

    @Test
    void suchAScriptIsAdoptedWhereItRunsWithItsAddress() {
        boot(service("all", "<ip address='10.0.0.1'/>" + APP));
        cluster.act(DISABLE, "a", 0);
        cluster.startByHand(2, "a", "ip:10.0.0.1", "script:app");
        world.exitCodes.put("status script:app", 0);

        assertThat(cluster.act(ENABLE, "a", 0).owner()).isEqualTo(2);
        assertThat(cluster.starts()).isEmpty();
    }

    @Test
    void anIdentityThatNoRoundCouldCompareIsComparedLater() {
        create(service("all", DISK));
        world.identities.clear();
        mountOnThird("uuid=own");
        cluster.pass(30);
        assertThat(owner()).isZero();

        world.identities.put("probe fs:disk", "uuid=shared");
        cluster.pass(15);

        assertThat(owner()).isEqualTo(1);
    }

    @Test
    void aCopyThatIsStartedDuringTheClustersStartIsFound() {
        boot(service("all", "<ip address='10.0.0.1'/>" + APP));
        cluster.act(DISABLE, "a", 0);
        world.durations.put("start script:app", Duration.ofSeconds(10));
        world.ask(world.node(1), new RgRequest.Act(ENABLE, A, 1, false));
        cluster.pass(5);

        cluster.startByHand(3, "a", "script:app");
        cluster.pass(30);
        cluster.probe();

        assertThat(cluster.findings()).containsExactly("NAME_ONLY on 3");
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        # domain | n3 is   | owner | because
          all    | free    | 3     | the start is steered to the finding
          all    | drained | 2     | a drained node cannot take it
          all    | banned  | 2     | nor can a banned one
          all    | broken  | 2     | the start there has failed
          pair   | free    | 2     | the domain rules the node out
        """)
    void aScriptsSuccessKeepsNoServiceDown(String domain, String state, int owner, String because) {
        String services = service(domain, DISK + APP).replace("'n3' priority='2'", "'n3' priority='4'");
        boot(services);
        switch (state) {
            case "drained" -> cluster.update(services, 3);
            case "banned" -> cluster.order(new ServiceOrder.Ban(A, 3, 0));
            case "broken" -> world.exitCodes.put("start fs:disk on 3", 1);
            default -> assertThat(state).isEqualTo("free");
        }
        cluster.pass(10);
        world.exitCodes.put("status script:app on 3", 0);
        cluster.probe();

        assertThat(afterPowerCut()).as(because + "\n" + cluster.story()).isEqualTo(owner);
    }

    @Test
    void aSuccessThatAnotherServiceExplainsReplacesNoStart() {
        boot(service("all", APP) + "<service name='b' domain='third' autostart='0'><script name='b'/></service>");
        world.exitCodes.put("status script:app on 3", 0);
        cluster.act(ENABLE, "b", 0);
        cluster.pass(30);
        cluster.probe();

        assertThat(afterPowerCut()).isEqualTo(3);
        assertThat(cluster.starts()).contains("script:app");
    }

    /** The slow probe looks before the other service starts, and its answer comes afterwards. */
    @Test
    void aFailureFromBeforeAnotherServicesStartDoesNotVouchForALaterSuccess() {
        boot(service("all", APP) + "<service name='b' domain='third' autostart='0'><script name='b'/></service>");
        world.durations.put("status script:app on 3", Duration.ofSeconds(8));
        world.order(world.node(1), new ServiceOrder.Probe(List.of(), false));
        cluster.pass(1);
        world.ask(world.node(1), new RgRequest.Act(ENABLE, ServiceName.parse("b"), 3, false));
        cluster.pass(8);
        world.durations.clear();
        world.exitCodes.put("status script:app on 3", 0);
        cluster.probe();

        assertThat(afterPowerCut()).isEqualTo(3);
        assertThat(cluster.starts()).as(cluster::story).contains("script:app");
    }

    /** The node hears its own write only in the reports of the next epoch. */
    @Test
    void aStartThatEndsAsAnEpochChangesExplainsASuccessToo() {
        boot(service("all", APP) + "<service name='b' domain='third' autostart='0'><script name='b'/></service>");
        world.durations.put("start script:b", Duration.ofSeconds(2));
        world.ask(world.node(1), new RgRequest.Act(ENABLE, ServiceName.parse("b"), 3, false));
        cluster.pass(1);
        world.deafFor.put(3, write -> write.record().is(STARTED));
        cluster.pass(2);
        world.deafFor.clear();
        world.exitCodes.put("status script:app on 3", 0);
        world.crashManager(world.node(2));
        cluster.pass(10);
        cluster.probe();

        assertThat(afterPowerCut()).isEqualTo(3);
        assertThat(cluster.starts()).as(cluster::story).contains("script:app");
    }

    @Test
    void aSuccessDuringAnotherServicesStartReplacesNoStart() {
        boot(service("all", APP) + "<service name='b' domain='third' autostart='0'><script name='b'/></service>");
        world.durations.put("start script:b", Duration.ofSeconds(200));
        world.ask(world.node(1), new RgRequest.Act(ENABLE, ServiceName.parse("b"), 3, false));
        cluster.pass(5);
        world.exitCodes.put("status script:app on 3", 0);
        cluster.probe();
        world.node(1).staysOff = true;
        world.crash(world.node(1));
        cluster.pass(300);

        assertThat(owner()).as(cluster::story).isEqualTo(3);
        assertThat(cluster.starts()).contains("script:app");
    }

    @Test
    void theOwnersFailedCheckVouchesForTheScriptOnTheOnlyOtherNode() {
        cluster = new ServiceWorld(4, 2, central, "<service name='a'>" + APP + "</service>");
        world = cluster.world;
        cluster.pass(30);
        int other = 3 - owner();
        cluster.act(FREEZE, "a", 0);
        cluster.stopByHand(owner(), "a");
        cluster.startByHand(other, "a", "script:app");
        world.crashManager(world.node(other));
        world.startManager(world.node(other));
        cluster.pass(20);

        cluster.act(UNFREEZE, "a", 0);
        cluster.pass(60);

        assertThat(owner()).as(cluster::story).isEqualTo(other);
    }

    @Test
    void aScriptThatHasNeverFailedOnItsNodeIsStarted() {
        create(service("all", APP));
        world.exitCodes.put("status script:app on 3", 0);

        cluster.pass(30);

        assertThat(cluster.starts()).as(cluster::story).containsOnlyOnce("script:app");
    }

    @Test
    void aDiskThatNoOtherNodeCanCompareDoesNotVouchForAScript() {
        create(service("third", DISK + APP));
        List.of("probe fs:disk", "status fs:disk", "status script:app")
                .forEach(call -> world.exitCodes.put(call + " on 3", 0));

        cluster.pass(30);

        assertThat(cluster.starts()).as(cluster::story).containsOnlyOnce("script:app");
    }

    @Test
    void aProgramIsAdoptedBesideAServiceThatDoesNotExplainIt() {
        boot(service("all", APP) + "<service name='b' domain='third' autostart='0'><script name='b'/></service>");
        cluster.act(DISABLE, "a", 0);
        cluster.act(ENABLE, "b", 0);
        cluster.pass(10);
        cluster.startByHand(3, "a", "script:app");

        assertThat(cluster.act(ENABLE, "a", 0).owner()).isEqualTo(3);
        assertThat(cluster.starts()).doesNotContain("script:app");
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # call                 | code | named | starts | because
        monitor ocf:web on 2   | 1    | 1     | false  | an error is no word that it is stopped
        monitor ocf:web on 2   | 6    | 1     | false  | nor is a wrong configuration
        monitor ocf:web on 2   | 1    | 2     | true   | a start on that node adds no owner
        monitor ocf:web on 2   | 5    | 1     | true   | what is not installed does not run
        monitor ocf:web on 3   | 1    | 1     | true   | outside the domain, a doubt is only a warning
        monitor ocf:web        | 1    | 1     | true   | an agent that fails everywhere has no better code
        status script:app on 2 | 1    | 1     | false  | this script has a code for "not running", and gives another
        probe fs:disk on 2     | 1    | 2     | false  | the agent cannot tell whether the disk is mounted
        """)
    void anUnclearAnswerIsADoubt(String call, int code, int named, boolean starts, String because) {
        boot(service("pair", DISK + WEB + APP));
        cluster.act(DISABLE, "a", 0);
        world.exitCodes.put(call, code);

        var ended = cluster.act(ENABLE, "a", named);

        assertThat(ended.result()).as(because + ": " + ended.why()).isEqualTo(starts ? SUCCESS : FAILURE);
        assertThat(starts || ended.why().contains("quorate service overrule service:a n2")).isTrue();
    }
}
