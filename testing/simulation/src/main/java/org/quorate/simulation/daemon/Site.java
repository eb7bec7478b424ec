package org.quorate.simulation.daemon;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.group.JoinPause;
import org.quorate.config.ClusterConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.simulation.disk.SimulatedDisk;
import org.quorate.simulation.kernel.Kernels;
import org.quorate.simulation.network.Group;
import org.quorate.simulation.network.Links;
import org.quorate.simulation.network.PeerConnections;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;

/** All nodes of a cluster, and what they share: the network, cluster.conf, and fence devices. */
public final class Site {
    private static final Duration SLOWEST_UPDATE = Duration.ofSeconds(2);
    private static final long BEGAN_MILLIS = 1_767_225_600_000L;

    private final World world;
    private final ClusterConfig config;
    private final ResourceRules rules;
    private final Links links;
    private final Group group;
    private final PeerConnections<PeerEnvelope> lockPeers;
    private final RunningResources resources;
    private final FenceDevices fences;
    private final Reservations reservations;
    private final ServiceAgents agents;
    private final NodeLacks lacks = new NodeLacks();
    private final List<ManagerWatcher> managerWatchers = new ArrayList<>();
    private final Chance chance;
    private final Optional<SimulatedDisk> disk;
    private Optional<Kernels> kernels = Optional.empty();
    private final SortedMap<NodeId, SimulatedNode> nodes = new TreeMap<>();
    private final List<Object> payloads = new ArrayList<>();
    private final SortedMap<Integer, ClusterConfig> versions = new TreeMap<>();
    private final SortedSet<String> shared = new TreeSet<>();
    /** By resource, the things on a machine that it is in every cluster.conf so far. */
    private final SortedMap<String, SortedSet<Part>> parts = new TreeMap<>();

    /** The machines of a configuration, all off. */
    public Site(World world, ClusterConfig config, ResourceRules rules) {
        this.world = world;
        this.config = config;
        this.rules = rules;
        versions.put(config.version(), config);
        addShared(config);
        links = new Links(world);
        group = new Group(world, links, config.totem().token());
        group.pauseAfterJoins(JoinPause.of(config.nodes().size(), config.totem().token()));
        lockPeers = new PeerConnections<>(links);
        resources = new RunningResources(world);
        fences = new FenceDevices(world);
        reservations = new Reservations(world);
        agents = new ServiceAgents(world, resources);
        chance = world.chance().branch();
        disk = QuorumDiskConfig.of(config).map(_ -> new SimulatedDisk(world));
        config.nodes().forEach(node -> {
            var machine = world.add(new NodeId(node.id()), new NodeName(node.name()));
            nodes.put(machine.id(), new SimulatedNode(this, machine));
        });
        world.install(machine -> nodes.get(machine.id()).boot());
    }

    /** Time, chance and machines. */
    public World world() {
        return world;
    }

    /** The first cluster.conf, which names all machines. */
    public ClusterConfig config() {
        return config;
    }

    /** cluster.conf as it is now. */
    public ClusterConfig present() {
        return versions.get(versions.lastKey());
    }

    /** Each cluster.conf that there was, the last one last. */
    public List<ClusterConfig> versions() {
        return List.copyOf(versions.values());
    }

    ClusterConfig version(int number) {
        return versions.get(number);
    }

    /** All services of the present cluster.conf. */
    public List<ServiceName> services() {
        var configuration = servicesOf(present());
        return configuration.services().stream().filter(one -> !configuration.replicated().isOwnerless(one)).toList();
    }

    /** Lets a fault happen after that time. It is taken to disturb all nodes, and for good. */
    public void strike(Duration after, Runnable fault) {
        world.time().after(after, () -> {
            world.happened(new WorldEvent.Disturbed(List.of(), world.time().now().plus(Duration.ofDays(1))));
            fault.run();
        });
    }

    /** The services of a cluster.conf, by the simulated agents. */
    public ServiceConfiguration servicesOf(ClusterConfig version) {
        return ServiceConfiguration.read(version, rules);
    }

    /** Another cluster.conf is in force; what says so reaches each resource manager when it likes. */
    public void update(ClusterConfig next) {
        record(next);
        nodes.values().forEach(node -> node.rgmanager().ifPresent(manager ->
                manager.reconfigure(chance.between(Duration.ofMillis(10), SLOWEST_UPDATE))));
    }

    /** Notes that a cluster.conf is in force on some node; tells no daemon. */
    void record(ClusterConfig next) {
        versions.put(next.version(), next);
        addShared(next);
        world.trace().say("cluster.conf", "version " + next.version() + " is in force");
        world.happened(new WorldEvent.ConfigurationChanged(next.version()));
    }

    private void addShared(ClusterConfig version) {
        var all = new TreeSet<String>();
        for (var root : servicesOf(version).resources().tree().roots()) {
            var own = new TreeSet<String>();
            addNames(root, own);
            own.stream().filter(name -> !all.add(name)).forEach(shared::add);
        }
    }

    private void addNames(TreeNode node, SortedSet<String> names) {
        parts.computeIfAbsent(node.resource().fullName(), _ -> PartNames.of(node)).retainAll(PartNames.of(node));
        if (PartNames.exclusive(node).isEmpty()) {
            names.add(node.resource().fullName());
        }
        node.children().forEach(child -> addNames(child, names));
    }

    /** Whether a cluster.conf that there was gives several services a resource that is not exclusive. */
    public boolean isShared(String resource) {
        return shared.contains(resource);
    }

    /** The locks that protect a resource; none for a virtual machine, which migrates ahead of its locks. */
    Set<Part> partsOf(String resource) {
        return resource.startsWith("vm:") ? Set.of() : parts.getOrDefault(resource, new TreeSet<>());
    }

    /** The quorum disk, if cluster.conf has one. */
    public Optional<SimulatedDisk> disk() {
        return disk;
    }

    /** Gives the machines, which are all off, kernels with GFS2. Every dlmd then controls its kernel. */
    public Kernels installKernels() {
        kernels = Optional.of(new Kernels(world, links, chance.branch()));
        return kernels.get();
    }

    /** The kernels with GFS2, if the machines have such. */
    public Optional<Kernels> kernels() {
        return kernels;
    }

    /** Who hears whom. */
    public Links links() {
        return links;
    }

    /** What really runs. */
    public RunningResources resources() {
        return resources;
    }

    /** Power switches that fence agents use. */
    public FenceDevices fences() {
        return fences;
    }

    /** The nodes' keys on the shared disks. */
    public Reservations reservations() {
        return reservations;
    }

    /** The agents of services. */
    public ServiceAgents agents() {
        return agents;
    }

    /** What the nodes' readiness tests find. */
    public NodeLacks lacks() {
        return lacks;
    }

    /** Tells a watcher of each step of every rgmanager from now on. */
    public void watchManagers(ManagerWatcher watcher) {
        managerWatchers.add(watcher);
    }

    List<ManagerWatcher> managerWatchers() {
        return managerWatchers;
    }

    /** All nodes, by id. */
    public List<SimulatedNode> nodes() {
        return List.copyOf(nodes.values());
    }

    /** The machine that the fence devices of that node switch, whatever id cluster.conf gives it now. */
    NodeId machineOf(NodeName name) {
        return new NodeId(config.node(name.name()).orElseThrow().id());
    }

    /** The node of that id. */
    public SimulatedNode node(NodeId id) {
        return nodes.get(id);
    }

    /** The group transport of the cmands. */
    public Group group() {
        return group;
    }

    PeerConnections<PeerEnvelope> lockPeers() {
        return lockPeers;
    }

    Chance chance() {
        return chance;
    }

    /** What a clock that is right shows, ms since 1970. */
    long wallMillis() {
        return BEGAN_MILLIS + Duration.ofNanos(world.time().now().nanos()).toMillis();
    }

    /** A message as bytes that only {@link #unpack} understands: how it would be encoded is no decision. */
    public byte[] pack(Object message) {
        payloads.add(message);
        return ByteBuffer.allocate(Integer.BYTES).putInt(payloads.size() - 1).array();
    }

    public Object unpack(byte[] payload) {
        return payloads.get(numberOf(payload));
    }

    /** What tells a packed message from all others. */
    static int numberOf(byte[] payload) {
        return ByteBuffer.wrap(payload).getInt();
    }
}
