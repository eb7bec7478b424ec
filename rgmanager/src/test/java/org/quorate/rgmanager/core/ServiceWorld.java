package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.prediction.Plan;
import org.quorate.prediction.Preview;
import org.quorate.protocol.ccs.DraftProbe;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.prediction.ChangePreview;
import org.quorate.rgmanager.prediction.OldDefinitions;
import org.quorate.time.Moment;
import org.quorate.wire.Cbor;

/** Three nodes in a {@link World}, with the few things that a test of placement does and asks. */
final class ServiceWorld {
    final World world;
    private final String settings;
    private int version = 1;

    ServiceWorld(boolean central, String services) {
        this(4, 3, central, services);
    }

    ServiceWorld(long seed, int nodes, boolean central, String services) {
        this(seed, nodes, central ? "central_processing='1'" : "", services);
    }

    ServiceWorld(long seed, int nodes, String settings, String services) {
        this.settings = settings;
        world = new World(new Random(seed), nodes, () -> Fixture.configuration(1, nodes, settings, services));
        world.fencingIsAlwaysTold = true;
    }

    void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }

    /** Puts another configuration in force, with these nodes in maintenance. */
    void update(String services, int... maintained) {
        int next = ++version;
        int nodes = world.nodes().size();
        world.configure(() -> Fixture.maintained(next, nodes, settings, services, maintained));
    }

    /** The next configuration, with a drained node. It is not put in force. */
    ServiceConfiguration draining(String services, int node) {
        return Fixture.maintained(version + 1, world.nodes().size(), settings, services, node);
    }

    /** Puts the configuration in force in which a drill or patch has drained a node. */
    void drainSoftly(String services, int node) {
        int next = ++version;
        int nodes = world.nodes().size();
        world.configure(() -> Fixture.drained(next, nodes, settings, services, "soft", node));
    }

    /** Asks as clusvcadm does, and lets time pass until the answer is there. */
    RgReply.Ended act(ServiceRequest request, String service, int target) {
        return (RgReply.Ended) ask(new RgRequest.Act(request, ServiceName.parse(service), target, false));
    }

    RgReply ask(RgRequest request) {
        return answerTo(world.ask(asker(), request));
    }

    RgReply.Ended order(ServiceOrder order) {
        return (RgReply.Ended) answerTo(world.order(asker(), order));
    }

    /** Asks without a pause, so that no gap between two steps is missed, until the cluster has settled. */
    RgReply.Ended settle(int seconds) {
        return repeat(() -> new ServiceOrder.CheckSettled(version), seconds);
    }

    /** The same for a change that began at this moment. */
    RgReply.Ended settle(Touched touched, Moment began, int seconds) {
        return repeat(() -> new ServiceOrder.CheckChange(version, touched, began.until(world.now()).toMillis() + 20),
                seconds);
    }

    private RgReply.Ended repeat(Supplier<ServiceOrder> check, int seconds) {
        var end = world.now().plus(Duration.ofSeconds(seconds));
        while (true) {
            long client = world.order(asker(), check.get());
            do {
                world.runUntil(world.now().plus(Duration.ofMillis(2)));
            } while (!world.answers.containsKey(client));
            var ended = (RgReply.Ended) world.answers.remove(client);
            if (ended.result() != ServiceResult.TRY_AGAIN || end.isBefore(world.now())) {
                return ended;
            }
        }
    }

    private Node asker() {
        return world.nodes().stream().filter(node -> node.joining != 0).toList().getLast();
    }

    RgReply answerTo(long client) {
        for (int second = 0; second < 100 && !world.answers.containsKey(client); second++) {
            pass(1);
        }
        assertThat(world.answers).as(() -> "answered: " + story()).containsKey(client);
        return world.answers.get(client);
    }

    /** The preview of an update, from the snapshot of a manager. */
    List<ServiceChange> preview(ServiceConfiguration next) {
        return preview(Optional.of(next), List.of(), Map.of()).services();
    }

    Preview preview(Optional<ServiceConfiguration> next, List<Plan.Step> orders,
            Map<String, List<String>> lacking) {
        var state = snapshotIn(ask(new RgRequest.SnapshotQuery()));
        var history = state.outdated().values().stream().map(world::configuration).toList();
        return world.wording.all(Preview.class, ChangePreview.of(world.configuration(), state,
                OldDefinitions.of(state, history), next, orders, lacking));
    }

    Preview preview(ServiceConfiguration next, List<DraftProbe> probes) {
        return ChangePreview.of(world.configuration(), snapshotIn(ask(new RgRequest.SnapshotQuery())), next, probes);
    }

    static ManagerSnapshot snapshotIn(RgReply reply) {
        try {
            return Cbor.read(((RgReply.Snapshot) reply).state(), ManagerSnapshot.class);
        } catch (IOException garbled) {
            throw new AssertionError(garbled);
        }
    }

    RgReply.Services status() {
        return (RgReply.Services) ask(new RgRequest.AgreedQuery());
    }

    List<Instance> instances() {
        return ((RgReply.Instances) ask(new RgRequest.InstancesQuery())).instances();
    }

    Explanation why(String service) {
        return ((RgReply.Explained) ask(new RgRequest.ExplainQuery(ServiceName.parse(service)))).explanation();
    }

    /** The node on which a service's resources run; 0 for none. */
    int nodeOf(String service) {
        return world.nodes().stream().filter(node -> node.running.containsKey(ServiceName.parse(service)))
                .mapToInt(node -> node.id).findFirst().orElse(0);
    }

    /** Somebody starts resources of a service, such as {@code script:app}, without the cluster. */
    void startByHand(int node, String service, String... resources) {
        var name = ServiceName.parse(service);
        Stream.of(resources).forEach(resource ->
                world.node(node).running.computeIfAbsent(name, _ -> new TreeSet<>()).add(name + "/" + resource));
    }

    void stopByHand(int node, String service) {
        world.node(node).running.remove(ServiceName.parse(service));
    }

    /** The sightings of all services, such as {@code PART on 2}. */
    List<String> sightings() {
        return snapshotIn(ask(new RgRequest.SnapshotQuery())).sightings()
                .map(seen -> seen.kind() + " on " + seen.node()).toList();
    }

    /** The findings of the probes as the verdict gets them, such as {@code NAMESAKE on 3}. */
    List<String> findings() {
        return world.facts(asker()).sightings().stream().filter(seen -> !seen.is(Sighting.Kind.START_FAILED))
                .map(seen -> seen.credence() + " on " + seen.node()).toList();
    }

    /** Has all members probe, as {@code quorate check --now} does. */
    void probe() {
        assertThat(order(new ServiceOrder.Probe(List.of(), false)).result()).isEqualTo(ServiceResult.SUCCESS);
    }

    /** The starts since the calls were last cleared, such as {@code script:app}. */
    List<String> starts() {
        return world.calls.stream().map(call -> call.agent())
                .filter(call -> call.operation().equals("start") && !call.type().equals("service"))
                .map(call -> call.type() + ":" + call.name()).toList();
    }

    void check(int node, String name, boolean passes) {
        world.node(node).tell(new ServicesEvent.CheckEnded(name, passes));
    }

    /** The end of what has happened, for the message of a failure. */
    String story() {
        return String.join("\n", world.story.subList(Math.max(0, world.story.size() - 60), world.story.size()));
    }
}
