package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.simulation.daemon.HeldCalls;
import org.quorate.simulation.daemon.Rgmanager;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.WorldEvent;

/**
 * A whole cluster that a test drives step by step, under all invariants and with no administrator. Steps wait for
 * states, so a script still reaches its case when a change to a core shifts the timing.
 */
final class Script {
    private static final Duration STEP = Duration.ofMillis(5);
    private static final int PATIENCE_SECONDS = 90;

    private final Site site;
    /** The epoch of each running cmand. */
    private final SortedMap<NodeId, Epoch> epochs = new TreeMap<>();

    private Script(Site site) {
        this.site = site;
        site.world().watch(event -> {
            if (event instanceof WorldEvent.EpochInstalled(var node, var epoch)) {
                epochs.put(node, epoch);
            } else if (event instanceof WorldEvent.CmandEnded(var node)) {
                epochs.remove(node);
            }
        });
    }

    /** A cluster of this cluster.conf for {@link #play}. */
    static Simulation cluster(String conf) {
        return Scenario.checked(1, "", conf);
    }

    static void play(String conf, Consumer<Script> steps) {
        play(cluster(conf), steps);
    }

    static void play(Simulation cluster, Consumer<Script> steps) {
        cluster.play(site -> steps.accept(new Script(site)));
    }

    Site site() {
        return site;
    }

    SimulatedNode node(int id) {
        return site.node(new NodeId(id));
    }

    Epoch epoch(int node) {
        return epochs.getOrDefault(new NodeId(node), Epoch.NONE);
    }

    void runFor(int seconds) {
        site.world().time().runUntil(site.world().time().now().plus(Duration.ofSeconds(seconds)));
    }

    void await(String what, BooleanSupplier reached) {
        await(what, PATIENCE_SECONDS, reached);
    }

    void await(String what, int seconds, BooleanSupplier reached) {
        var time = site.world().time();
        var deadline = time.now().plus(Duration.ofSeconds(seconds));
        while (!reached.getAsBoolean()) {
            if (!time.now().isBefore(deadline)) {
                throw new AssertionError("not within " + seconds + " s: " + what);
            }
            time.runUntil(time.now().plus(STEP));
        }
        site.world().trace().say("script", what);
    }

    /** Switches all nodes on, and waits until each service runs and has reached its place. */
    void startAll() {
        start(site.nodes().stream().mapToInt(node -> node.machine().id().number()).toArray());
        awaitEveryService();
        runFor(15);
    }

    /** The same with a quorum disk, whose master is the node that starts first. */
    void startAllWithMaster(int master) {
        var fencingReturns = site.fences().disconnect();
        node(master).machine().powerOn();
        await("node " + master + " has the disk's votes", () -> epoch(master).quorate());
        startAll();
        fencingReturns.run();
    }

    /** Switches nodes on, and waits until they are in a quorate epoch and their managers have agreed. */
    void start(int... nodes) {
        IntStream.of(nodes).forEach(id -> node(id).machine().powerOn());
        await("nodes " + Arrays.toString(nodes) + " are ready", () -> IntStream.of(nodes).allMatch(id ->
                epoch(id).quorate() && node(id).rgmanager().flatMap(Rgmanager::records).isPresent()));
    }

    /** Lets nodes leave cleanly: a lock user may leave orphan locks behind, which make a shutdown a failure. */
    void withoutLockUsers() {
        site.nodes().forEach(SimulatedNode::runsNoLockUser);
    }

    /** Stops a node's daemons in order, and waits until it is off. */
    void shutDown(int id) {
        node(id).shutDown(Duration.ofSeconds(20));
        await("node " + id + " is off", () -> !node(id).machine().isOn());
    }

    /** Cuts all network links of a node; its fence agents still reach their devices. */
    void isolate(int id) {
        separate(id);
    }

    /** Cuts all network links between these nodes and the others. */
    void separate(int... nodes) {
        var part = IntStream.of(nodes).mapToObj(NodeId::new).toList();
        site.nodes().stream().map(node -> node.machine().id()).filter(other -> !part.contains(other))
                .forEach(other -> part.forEach(one -> {
                    site.links().cut(one, other);
                    site.links().cut(other, one);
                }));
    }

    /** From now on, no node reaches the fence device of this one. */
    void breakFenceDevice(int id) {
        site.nodes().forEach(node -> site.fences().unreachable(node.machine().id(), new NodeId(id)));
    }

    /** Runs clusvcadm on a node, and returns the place where its reply will appear. */
    AtomicReference<RgReply> ask(int on, ServiceRequest request, String service, int target) {
        var reply = new AtomicReference<RgReply>();
        node(on).rgmanager().orElseThrow()
                .ask(new RgRequest.Act(request, new ServiceName(service), target, false), reply::set);
        return reply;
    }

    /** Runs clusvcadm on a node, and waits for its reply. */
    RgReply command(int on, ServiceRequest request, String service, int target) {
        var reply = ask(on, request, service, target);
        await(request.words() + " " + service + " is answered", () -> reply.get() != null);
        return reply.get();
    }

    /** Relocates a service unless it runs there already. */
    void place(String service, int target) {
        if (!isStarted(service, target)) {
            command(target, ServiceRequest.RELOCATE, service, target);
        }
        await(service + " runs on node " + target, () -> isStarted(service, target));
    }

    /** The record of a service as one node shows it; empty while its manager has none to show. */
    Optional<ServiceRecord> record(int on, String service) {
        return node(on).rgmanager().filter(manager -> !manager.process().isPaused()).flatMap(Rgmanager::records)
                .orElse(List.of()).stream().filter(record -> record.name().text().equals(service)).findFirst();
    }

    boolean isStarted(String service, int on) {
        return !resources(service, on).isEmpty() && record(on, service)
                .filter(record -> record.is(ServiceState.STARTED) && record.owner() == on).isPresent();
    }

    /** The resources of a service that really run on a node. */
    List<String> resources(String service, int on) {
        return site.resources().resources(new NodeId(on), service);
    }

    /** A resource dies by itself. */
    void kill(String service, String resource, int on) {
        assertThat(resources(service, on)).contains(resource);
        site.resources().stopped(new NodeId(on), service, resource);
    }

    /** Brings this text into force as the next version of cluster.conf; the managers have read it within 2 s. */
    void update(String conf) {
        site.update(nextVersion(conf));
    }

    ClusterConfig nextVersion(String conf) {
        var next = "config_version=\"" + (site.present().version() + 1) + "\"";
        return ClusterConfig.read(conf.replaceFirst("config_version=\"\\d+\"", next).getBytes(UTF_8)).config()
                .orElseThrow();
    }

    /** The process of a daemon. */
    SimulatedProcess process(int node, String daemon) {
        return node(node).machine().process(daemon).orElseThrow();
    }

    /** Lets an agent's operation hang, causes a call of it, and waits until that hangs. */
    HeldCalls hang(String resource, String operation, Runnable cause) {
        var calls = site.agents().hold(resource, operation);
        cause.run();
        await(operation + " of " + resource + " hangs", calls::isHanging);
        return calls;
    }

    void awaitEveryService() {
        await("every service runs", () -> new EveryServiceRuns().missing(site).isEmpty());
    }
}
