package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.testing.Sample;

/** A node in maintenance: three nodes and their managers on virtual time, deciding each for itself and centrally. */
class MaintenanceTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final String EACH = "";
    private static final String ONE = "central_processing=\"1\"";
    private static final String RM = """
            <failoverdomains>
              <failoverdomain name="three" restricted="1"><failoverdomainnode name="n3"/></failoverdomain>
              <failoverdomain name="first" ordered="1"><failoverdomainnode name="n3" priority="1"/>
                <failoverdomainnode name="n1" priority="2"/></failoverdomain></failoverdomains>
            <service name="a" domain="first"><ip address="10.0.0.1"/></service>
            <service name="b" domain="first"><ip address="10.0.0.2"/></service>
            <service name="c" domain="first"><ip address="10.0.0.3"/></service>
            <service name="bound" domain="three"><ip address="10.0.0.4"/></service>""";

    private World world;
    private String attributes;
    private int version;

    private void begin(long seed, String how) {
        attributes = how;
        version = 1;
        world = new World(new Random(seed), 3, () -> Fixture.configuration(1, 3, attributes, RM));
        pass(20);
    }

    private void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }

    private void maintain(int... nodes) {
        int next = ++version;
        world.configure(() -> Fixture.maintained(next, 3, attributes, RM, nodes));
        pass(20);
    }

    @Test
    void theMasterStartsNothingOnANodeThatHasYetToHearOfItsDrain() {
        begin(1, ONE);
        act(1, ServiceRequest.STOP_USER, "a", 0);

        for (int node : List.of(1, 2)) {
            world.node(node).tell(new ServicesEvent.Configured(Fixture.maintained(2, 3, ONE, RM, 3)));
        }
        pass(5);

        assertThat(owners()).containsEntry("a", 1);
    }

    private TreeMap<String, Integer> owners() {
        var owners = new TreeMap<String, Integer>();
        world.nodes().forEach(n -> n.running.keySet().forEach(s -> owners.put(s.text().substring(8), n.id)));
        return owners;
    }

    private long calls(String operation, String address) {
        return world.calls.stream().filter(c -> c.agent().operation().equals(operation)
                && c.agent().name().equals(address)).count();
    }

    private ServiceRecord record(String service) {
        long client = world.ask(world.node(1), new RgRequest.ServicesQuery());
        return ((RgReply.Services) world.answers.get(client)).services().stream()
                .filter(r -> r.name().equals(ServiceName.parse(service))).findFirst().orElseThrow();
    }

    private RgReply.Ended act(int node, ServiceRequest request, String service, int target) {
        var wanted = new RgRequest.Act(request, ServiceName.parse(service), target, false);
        long client = world.ask(world.node(node), wanted);
        pass(20);
        return (RgReply.Ended) world.answers.get(client);
    }

    @ParameterizedTest
    @ValueSource(strings = {EACH, ONE})
    void movesServicesAwayOnceAndBackAfterwards(String how) {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + Sample.of(12); seed++) {
            begin(seed, how);
            assertThat(owners()).as("seed " + seed).containsOnlyKeys("a", "b", "c", "bound").containsValue(3);
            assertThat(owners().values()).containsOnly(3);
            world.calls.clear();
            maintain(3);
            assertThat(owners()).as("seed " + seed).containsOnlyKeys("a", "b", "c").doesNotContainValue(3);
            for (String address : List.of("10.0.0.1", "10.0.0.2", "10.0.0.3")) {
                assertThat(calls("stop", address)).as("seed " + seed).isEqualTo(1);
                assertThat(calls("start", address)).as("seed " + seed).isEqualTo(1);
            }
            assertThat(record("bound").state()).isEqualTo(ServiceState.STOPPED);
            maintain();
            assertThat(owners()).as("seed " + seed).containsOnlyKeys("a", "b", "c", "bound");
            assertThat(owners().values()).as("seed " + seed).containsOnly(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {EACH, ONE})
    void nodeStaysEmptyAcrossRestarts(String how) {
        begin(5, how);
        maintain(3);
        world.crashManager(world.node(3));
        world.startManager(world.node(3));
        pass(20);
        assertThat(owners()).containsOnlyKeys("a", "b", "c").doesNotContainValue(3);
        world.crash(world.node(3));
        pass(40);
        assertThat(world.node(3).up).isTrue();
        assertThat(owners()).containsOnlyKeys("a", "b", "c").doesNotContainValue(3);
        world.crash(world.node(1));
        pass(40);
        assertThat(owners()).containsOnlyKeys("a", "b", "c").doesNotContainValue(3);
    }

    @ParameterizedTest(name = "{0} {1} on node {2} for node {3}: {4}")
    @CsvSource(delimiter = '|', textBlock = """
        # central | asked    | on | target | result  | owner afterwards
          0       | ENABLE   | 1  | 3      | FAILURE | stays
          0       | RELOCATE | 1  | 3      | FAILURE | stays
          0       | MIGRATE  | 1  | 3      | FAILURE | stays
          0       | RELOCATE | 1  | 0      | SUCCESS | changes
          1       | ENABLE   | 1  | 3      | FAILURE | stays
          1       | RELOCATE | 1  | 3      | FAILURE | stays
        """)
    void refusesToPlaceServicesOnTheNode(int central, ServiceRequest asked, int on, int target, ServiceResult result,
            String owner) {
        begin(7, central == 1 ? ONE : EACH);
        maintain(3);
        int before = owners().get("a");
        world.calls.clear();
        var answer = act(on, asked, "a", target);
        assertThat(answer.result()).isEqualTo(result);
        if (result == ServiceResult.FAILURE) {
            assertThat(answer.why()).isEqualTo("n3 is in maintenance and gets no services; ccs_tool maintenance n3 off"
                    + " ends that");
            assertThat(calls("stop", "10.0.0.1")).isZero();
        }
        assertThat(owners().get("a") == before).isEqualTo(owner.equals("stays"));
        assertThat(owners().get("a")).isNotEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {EACH, ONE})
    void enableWithoutATargetChoosesAnotherNode(String how) {
        begin(8, how);
        maintain(3);
        act(1, ServiceRequest.DISABLE, "b", 0);
        assertThat(act(3, ServiceRequest.ENABLE, "b", 0).result()).isEqualTo(ServiceResult.SUCCESS);
        assertThat(owners().get("b")).isIn(1, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {EACH, ONE})
    void movesFrozenOrLockedServicesOnceReleased(String how) {
        begin(9, how);
        act(3, ServiceRequest.FREEZE, "a", 0);
        world.ask(world.node(1), new RgRequest.SetLock(true));
        maintain(3);
        assertThat(owners().values()).containsOnly(3);
        world.ask(world.node(1), new RgRequest.SetLock(false));
        pass(20);
        assertThat(owners()).containsEntry("a", 3).doesNotContainEntry("b", 3).doesNotContainEntry("c", 3);
        act(3, ServiceRequest.UNFREEZE, "a", 0);
        pass(20);
        assertThat(owners().get("a")).isIn(1, 2);
    }

    @Test
    void whyAServiceIsStoppedNamesTheNodeAndTheWayOut() {
        begin(3, EACH);
        maintain(3);
        long client = world.ask(world.node(1), new RgRequest.ExplainQuery(ServiceName.parse("bound")));
        var why = ((RgReply.Explained) world.answers.get(client)).explanation();
        assertThat(why.waitsFor()).contains("n3 is in maintenance", "ccs_tool maintenance n3 off");
        assertThat(why.nodes().getLast().why()).isEqualTo("in maintenance");
        assertThat(why.decisions())
                .anyMatch(decision -> decision.why().startsWith("n3 is in maintenance, and no other member can run"));
    }
}
