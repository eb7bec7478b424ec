package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;

/** A change to a frozen service is logged but does not touch it. */
class FrozenChangeTest {
    private static final ServiceName WEB = ServiceName.parse("web");
    private final World world = new World(new Random(1), 1, () -> Fixture.configuration(1, 1, text("10.0.0.1", "0")));

    private static String text(String address, String nfslock) {
        return "<service name='web' nfslock='" + nfslock + "'><ip address='" + address + "'/></service>";
    }

    private void pass() {
        pass(world);
    }

    private static void pass(World in) {
        in.runUntil(in.now().plus(Duration.ofSeconds(20)));
    }

    private RgReply act(ServiceRequest request) {
        long client = world.ask(world.node(1), new RgRequest.Act(request, WEB, 0, false));
        pass();
        return world.answers.get(client);
    }

    private List<String> operations() {
        return world.calls.stream().map(c -> c.agent().operation()).toList();
    }

    @Test
    void aFrozenServiceIsLeftAloneUntilItIsStoppedByHand() {
        pass();
        act(ServiceRequest.FREEZE);
        world.calls.clear();
        world.configure(() -> Fixture.configuration(2, 1, text("10.0.0.2", "1")));
        pass();
        assertThat(operations()).isEmpty();
        act(ServiceRequest.UNFREEZE);
        assertThat(world.node(1).running.get(WEB)).contains("service:web/ip:10.0.0.1");
        var services = (RgReply.Services) world.answers.get(world.ask(world.node(1), new RgRequest.ServicesQuery()));
        assertThat(services.services().getFirst().state()).isEqualTo(ServiceState.STARTED);
        assertThat(operations()).contains("status").doesNotContain("start", "stop");
        act(ServiceRequest.RESTART);
        assertThat(world.node(1).running.get(WEB)).containsExactly("service:web", "service:web/ip:10.0.0.2");
    }

    private void startTheManagerAgain() {
        world.crashManager(world.node(1));
        world.startManager(world.node(1));
        pass();
    }

    @Test
    void aManagerThatIsStartedAgainStopsItAsItWasStarted() {
        pass();
        act(ServiceRequest.FREEZE);
        world.configure(() -> Fixture.configuration(2, 1, text("10.0.0.2", "0")));
        pass();
        startTheManagerAgain();
        startTheManagerAgain();
        act(ServiceRequest.UNFREEZE);
        act(ServiceRequest.STOP_USER);
        assertThat(world.node(1).running).isEmpty();
    }

    @ParameterizedTest(name = "{0}, central processing: {1}")
    @CsvSource({"FREEZE, 0", "FREEZE, 1", "STOP_USER, 0", "STOP_USER, 1"})
    void noOtherNodeStartsAServiceBesideWhatRunsByAnOlderConfiguration(ServiceRequest holding, int central) {
        String rules = "central_processing='" + central + "'";
        var trio = new World(new Random(1), 3, () -> Fixture.configuration(1, 3, rules, text("10.0.0.1", "0")));
        pass(trio);
        var owner = trio.node(trio.holder(WEB));
        var other = trio.node(owner.id % 3 + 1);
        trio.exitCodes.put("stop ip:10.0.0.1", 1);
        trio.ask(owner, new RgRequest.Act(holding, WEB, 0, false));
        pass(trio);
        trio.configure(() -> Fixture.configuration(2, 3, rules, text("10.0.0.2", "0")));
        pass(trio);
        trio.crashManager(owner);
        trio.startManager(owner);
        pass(trio);
        assertThat(owner.running.get(WEB)).contains("service:web/ip:10.0.0.1");
        assertThat(trio.holder(WEB)).isEqualTo(owner.id);

        trio.exitCodes.clear();
        for (var request : List.of(ServiceRequest.UNFREEZE, ServiceRequest.DISABLE, ServiceRequest.ENABLE)) {
            trio.ask(other, new RgRequest.Act(request, WEB, other.id, false));
            pass(trio);
        }

        assertThat(owner.running).isEmpty();
        assertThat(other.running.get(WEB)).containsExactly("service:web", "service:web/ip:10.0.0.2");
    }

    @Test
    void stopsLeftoversWithTheirOriginalConfiguration() {
        pass();
        world.stopFailures = 1;
        act(ServiceRequest.STOP_USER);
        assertThat(world.node(1).running).containsKey(WEB);
        world.stopFailures = 0;
        world.configure(() -> Fixture.configuration(2, 1, text("10.0.0.2", "0")));
        pass();
        startTheManagerAgain();
        assertThat(world.node(1).running.getOrDefault(WEB, new TreeSet<>())).doesNotContain("service:web/ip:10.0.0.1");
    }

    @Test
    void stopsLeftoversOfAChangeWithTheirOriginalConfiguration() {
        pass();
        world.stopFailures = 1;
        world.configure(() -> Fixture.configuration(2, 1, text("10.0.0.2", "0")));
        pass();
        assertThat(world.node(1).running.get(WEB)).contains("service:web/ip:10.0.0.1");
        world.stopFailures = 0;
        act(ServiceRequest.DISABLE);
        assertThat(world.node(1).running).doesNotContainKey(WEB);
    }

    @Test
    void removedServiceKeepsRunningWithAWarning() {
        pass();
        act(ServiceRequest.FREEZE);
        world.calls.clear();
        world.configure(() -> Fixture.configuration(2, 1, ""));
        pass();
        assertThat(operations()).isEmpty();
        assertThat(world.node(1).running).containsKey(WEB);
        assertThat(world.story).anyMatch(line -> line.contains("unmanaged until it is back in cluster.conf"));
    }

    @Test
    void restoredServiceIsManagedAgain() {
        pass();
        act(ServiceRequest.FREEZE);
        world.configure(() -> Fixture.configuration(2, 1, ""));
        pass();
        startTheManagerAgain();
        assertThat(world.node(1).running).containsKey(WEB);
        world.calls.clear();
        world.configure(() -> Fixture.configuration(3, 1, text("10.0.0.2", "0")));
        pass();
        assertThat(operations()).as("it is frozen").isEmpty();
        act(ServiceRequest.UNFREEZE);
        act(ServiceRequest.RESTART);
        assertThat(world.node(1).running.get(WEB)).containsExactly("service:web", "service:web/ip:10.0.0.2");
    }

    @Test
    void remembersARemovedServiceWhileTheManagersDoNotAgree() {
        var pair = new World(new Random(1), 2, () -> Fixture.configuration(1, 2, text("10.0.0.1", "0")));
        pair.runUntil(pair.now().plus(Duration.ofSeconds(20)));
        var owner = pair.node(pair.holder(WEB));
        var peer = pair.node(3 - pair.holder(WEB));
        pair.stopFailures = 1;
        pair.ask(owner, new RgRequest.Act(ServiceRequest.STOP_USER, WEB, 0, false));
        pair.runUntil(pair.now().plus(Duration.ofSeconds(20)));

        peer.hangs = true;
        pair.crashManager(owner);
        pair.startManager(owner);
        pair.runUntil(pair.now().plus(Duration.ofSeconds(4)));
        pair.configure(() -> Fixture.configuration(2, 2, ""));
        pair.runUntil(pair.now().plus(Duration.ofSeconds(4)));
        assertThat(owner.running).containsKey(WEB);

        pair.stopFailures = 0;
        pair.crashManager(owner);
        pair.startManager(owner);
        pair.runUntil(pair.now().plus(Duration.ofSeconds(4)));
        assertThat(owner.running).isEmpty();
    }

    @Test
    void aFrozenServiceKeepsItsAddressAcrossARestartOfTheManager() {
        world.configure(() -> Fixture.configuration(2, 1, "<service name='app'/>" + text("10.0.0.1", "0")));
        pass();
        act(ServiceRequest.FREEZE);
        world.configure(() -> Fixture.configuration(3, 1, "<service name='app'><ip address='10.0.0.1'/></service>"));
        pass();
        world.calls.clear();
        startTheManagerAgain();
        world.ask(world.node(1), new RgRequest.Act(ServiceRequest.DISABLE, ServiceName.parse("app"), 0, false));
        pass();
        assertThat(world.calls).noneMatch(call -> call.agent().type().equals("ip"));
    }

    @Test
    void nextManagerStopsLeftoversOfARemovedService() {
        pass();
        world.stopFailures = 1;
        world.configure(() -> Fixture.configuration(2, 1, ""));
        pass();
        assertThat(world.node(1).running).containsKey(WEB);
        world.stopFailures = 0;
        startTheManagerAgain();
        assertThat(world.node(1).running).isEmpty();
        assertThat(world.holder(WEB)).as("who holds its lock").isZero();
    }
}
