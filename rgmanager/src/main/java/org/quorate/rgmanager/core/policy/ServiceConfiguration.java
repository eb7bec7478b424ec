package org.quorate.rgmanager.core.policy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.resource.StoppedResource;
import org.quorate.config.xml.LeadingNumber;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.domain.FailoverDomain;
import org.quorate.rgmanager.core.domain.FailoverDomains;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.domain.ScoreReason;
import org.quorate.rgmanager.core.part.Disk;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.Diagnostic;
import org.quorate.rgmanager.core.rule.ResourceRules;
import org.quorate.rgmanager.core.traversal.CheckSlots;
import org.quorate.rgmanager.core.tree.ResourceConfiguration;
import org.quorate.rgmanager.core.tree.ResourceConfiguration.Defaults;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.rgmanager.core.trigger.EventTriggers;
import org.quorate.rgmanager.core.trigger.Recipient;
import org.quorate.rgmanager.core.trigger.Recipients;

/** The services of one cluster.conf: their trees, what is said of each as a whole, and where they may run. */
public final class ServiceConfiguration {
    private final ClusterConfig cluster;
    private final ResourceRules types;
    private final int edition;
    private final ResourceConfiguration resources;
    private final FailoverDomains domains;
    /** Node names by id; fixed after construction. */
    private final SortedMap<Integer, String> nodes = new TreeMap<>();
    /** The tree of each service, in document order; the keys are fixed after construction. */
    private final Map<ServiceName, TreeNode> roots = new LinkedHashMap<>();
    /** The policy of each service; has the same keys as {@link #roots}. */
    private final Map<ServiceName, ServicePolicy> policies = new LinkedHashMap<>();
    /** The addresses, devices and VMs of each service; has the same keys as {@link #roots}. */
    private final Map<ServiceName, SortedSet<Part>> parts = new LinkedHashMap<>();
    /** By the path of a tree's node: what that is, without what is below it. */
    private final Map<String, SortedSet<Part>> partsOfNodes = new LinkedHashMap<>();
    /** By the path of a tree's node, its disk if it has one; fixed after construction. */
    private final Map<String, Disk> disks = new LinkedHashMap<>();
    /** The resources with a health check, of the services that have any; fixed after construction. */
    private final Map<ServiceName, List<TreeNode>> healthChecked = new LinkedHashMap<>();
    /** The first service that has each of those; fixed after construction. */
    private final Map<Part, ServiceName> diskUsers = new LinkedHashMap<>();
    /** The position of each service in {@link #services}; fixed after construction. */
    private final Map<ServiceName, Integer> positions = new LinkedHashMap<>();
    /** By service, those that depend on it, in document order; fixed after construction. */
    private final Map<ServiceName, List<ServiceName>> dependents = new LinkedHashMap<>();
    /** How many services have each part; fixed after construction. */
    private final Map<Part, Integer> partUsers = new LinkedHashMap<>();
    /** The parts that must never be on two nodes; fixed after construction. */
    private final SortedSet<Part> exclusiveParts = new TreeSet<>();
    /** The groups of all logical volumes; fixed after construction. */
    private final SortedSet<Part> volumeGroups = new TreeSet<>();
    /** The keys of {@link #roots}; immutable. */
    private final List<ServiceName> services;
    /** Those of {@link #services} that are exclusive; immutable. */
    private final List<ServiceName> exclusives;
    /** Those of {@link #services} that are no instances; immutable. */
    private final List<ServiceName> declared;
    private final ReplicatedServices replicated;
    private final Relations relations;
    private final Importance importance;
    private final CheckSlots slots;
    private final EventTriggers triggers;
    private final Recipients recipients;
    private final StopFailure stopFailure;

    private ServiceConfiguration(ClusterConfig cluster, ResourceRules types, Optional<Integer> edition) {
        this.cluster = cluster;
        this.types = types;
        cluster.nodes().forEach(node -> nodes.put(node.id(), node.name()));
        resources = ResourceConfiguration.read(cluster.root(), types, Defaults.FOR_INLINE, List.copyOf(nodes.keySet()));
        this.edition = edition.orElse(cluster.version());
        domains = FailoverDomains.read(cluster);
        resources.tree().roots().forEach(this::addRoot);
        services = List.copyOf(roots.keySet());
        var settings = ServiceSettings.allOf(cluster.root());
        replicated = new ReplicatedServices(settings, nodes.keySet(), roots);
        relations = new Relations(cluster, settings, replicated);
        declared = services.stream().filter(service -> !replicated.isInstance(service)).toList();
        roots.forEach((service, root) -> policies.put(service, ServicePolicy.of(root).expanded(service,
                Optional.ofNullable(settings.get(replicated.serviceOf(service).text())), replicated)));
        services.forEach(this::index);
        exclusives = services.stream().filter(service -> policy(service).exclusive()).toList();
        importance = new Importance(this, settings);
        triggers = EventTriggers.read(cluster);
        recipients = Recipients.read(cluster);
        stopFailure = new StopFailure(cluster.root());
        var limit = cluster.rm().statusChildMax();
        slots = limit.isPresent() ? CheckSlots.of(limit.getAsInt()) : CheckSlots.unlimited();
    }

    private void addRoot(TreeNode root) {
        var name = new ServiceName(root.resource().fullName());
        roots.put(name, root);
        var all = new TreeSet<Part>();
        addParts(root, all);
        root.subtree().flatMap(use -> Disk.of(use).stream()).forEach(disk -> {
            disks.put(disk.use().path(), disk);
            diskUsers.putIfAbsent(disk.part(), name);
        });
        root.subtree().filter(use -> use.health().isPresent())
                .forEach(use -> healthChecked.computeIfAbsent(name, _ -> new ArrayList<>()).add(use));
        parts.put(name, Collections.unmodifiableSortedSet(all));
    }

    private void index(ServiceName service) {
        positions.put(service, positions.size());
        policy(service).depend().forEach(on -> dependents.computeIfAbsent(on, _ -> new ArrayList<>()).add(service));
        parts(service).forEach(part -> partUsers.merge(part, 1, Integer::sum));
    }

    private void addParts(TreeNode node, SortedSet<Part> all) {
        var own = PartNames.of(node);
        PartNames.exclusive(node).ifPresent(exclusiveParts::add);
        PartNames.group(node).ifPresent(group -> {
            volumeGroups.add(group);
            own.add(group);
        });
        partsOfNodes.put(node.path(), own);
        all.addAll(own);
        node.children().forEach(child -> addParts(child, all));
    }

    /**
     * Reads a configuration.
     *
     * @param cluster cluster.conf as all daemons read it
     * @param types   of the agents that are installed
     */
    public static ServiceConfiguration read(ClusterConfig cluster, ResourceRules types) {
        return new ServiceConfiguration(cluster, types, Optional.empty());
    }

    /**
     * Reads one of several configurations that may have the same version.
     *
     * @param edition a number that no other one has
     */
    public static ServiceConfiguration read(ClusterConfig cluster, ResourceRules types, int edition) {
        return new ServiceConfiguration(cluster, types, Optional.of(edition));
    }

    /** A fresh copy of this configuration, in which nothing runs and nothing is marked. */
    public ServiceConfiguration again() {
        return new ServiceConfiguration(cluster, types, Optional.of(edition));
    }

    /** The number that distinguishes configurations of the same version. */
    public int edition() {
        return edition;
    }

    /** config_version. */
    public int version() {
        return cluster.version();
    }

    /** Resources and their tree. */
    public ResourceConfiguration resources() {
        return resources;
    }

    /** Its failover domains. */
    public FailoverDomains domains() {
        return domains;
    }

    /** The warnings from reading the configuration, a line each. */
    public List<String> problems() {
        var lines = new ArrayList<>(domains.problems());
        resources.messages().stream().filter(Diagnostic::odd).forEach(m -> lines.add(m.text()));
        if (central()) {
            lines.addAll(triggers.problems());
        }
        lines.addAll(recipients.problems());
        return lines;
    }

    /** All services in the order of the tree. */
    public List<ServiceName> services() {
        return services;
    }

    /** The services as cluster.conf declares them, without instances. */
    public List<ServiceName> declared() {
        return declared;
    }

    public ReplicatedServices replicated() {
        return replicated;
    }

    public Relations relations() {
        return relations;
    }

    public Importance importance() {
        return importance;
    }

    /** How much a service insists on running alone: 0 for not at all, 1 for the most. */
    public int exclusivity(ServiceName service) {
        return policy(service).exclusive() ? Math.max(1, LeadingNumber.of(property(service, "exclusive").orElse("1")))
                : 0;
    }

    /** The order in which services get their nodes: by importance, and under central processing by priority. */
    public Comparator<ServiceName> startOrder() {
        return importance.order().thenComparingInt(service -> central()
                        ? LeadingNumber.of(property(service, "priority").orElse("0")) : 0)
                .thenComparingInt(service -> positions.getOrDefault(service, -1));
    }

    /** Whether the administrator's orders outlast a stop of all nodes. */
    public boolean keepsOrders() {
        return cluster.rm().keepOrders();
    }

    /** The services that depend on this one, in the order of the tree. */
    public List<ServiceName> dependents(ServiceName service) {
        return Collections.unmodifiableList(dependents.getOrDefault(service, List.of()));
    }

    /** The services that want a member for themselves, in the order of the tree. */
    public List<ServiceName> exclusives() {
        return exclusives;
    }

    /** Whether the start, stop or move of a service may make the cluster stop another one. */
    public boolean isTied(ServiceName service) {
        return relations().concern(service) || !dependents(service).isEmpty() || !exclusives().isEmpty()
                || !importance().leading().isEmpty();
    }

    /** Whether there is such a service. */
    public boolean has(ServiceName service) {
        return roots.containsKey(service);
    }

    /** Whether a tree has a resource at this path. */
    public boolean hasResource(String path) {
        return partsOfNodes.containsKey(path);
    }

    /** The root of a service's tree. */
    public Optional<TreeNode> root(ServiceName service) {
        return Optional.ofNullable(roots.get(service));
    }

    /** The resources that cluster.conf keeps stopped, and that the trees therefore lack. */
    public List<StoppedResource> stoppedResources() {
        return StoppedResource.allOf(cluster.root());
    }

    /** The resources of a service or instance that have a health check. */
    public List<TreeNode> healthChecked(ServiceName service) {
        return Collections.unmodifiableList(healthChecked.getOrDefault(service, List.of()));
    }

    /** The parts that a service occupies on the machine that runs it; empty if there is no such service. */
    public SortedSet<Part> parts(ServiceName service) {
        return parts.getOrDefault(service, Collections.emptySortedSet());
    }

    /** The parts of one node of a resource tree, without those of its children. */
    public SortedSet<Part> partsOf(String node) {
        return partsOfNodes.getOrDefault(node, Collections.emptySortedSet());
    }

    /** The disk or volume group of one node of a resource tree. */
    public Optional<Disk> diskAt(String node) {
        return Optional.ofNullable(disks.get(node));
    }

    /** The disks and volume groups of all services. */
    public Stream<Disk> disks() {
        return disks.values().stream();
    }

    /** The service that has a disk; empty if the part is none of this configuration. */
    public Optional<ServiceName> userOf(Part disk) {
        return Optional.ofNullable(diskUsers.get(disk));
    }

    /** The parts of a service that may be active on this node. */
    public SortedSet<Part> partsInUse(ServiceName service) {
        var used = new TreeSet<Part>();
        root(service).ifPresent(root -> addPartsInUse(root, used));
        return used;
    }

    private void addPartsInUse(TreeNode node, SortedSet<Part> used) {
        if (node.footprint().mayRun()) {
            used.addAll(partsOfNodes.get(node.path()));
        }
        node.children().forEach(child -> addPartsInUse(child, used));
    }

    /** Whether several services may run a part at once: they all have it, or it is the group of their volumes. */
    public boolean isShared(Part part) {
        return (partUsers.getOrDefault(part, 0) > 1 || volumeGroups.contains(part)) && !isExclusive(part);
    }

    /** Whether a part must never be on two nodes, however many services have it. */
    public boolean isExclusive(Part part) {
        return exclusiveParts.contains(part);
    }

    /** The settings of a service as a whole, such as its recovery policy. */
    public ServicePolicy policy(ServiceName service) {
        return policies.getOrDefault(service, ServicePolicy.PLAIN);
    }

    /** Whether a node that cannot stop this service is to be fenced. */
    public boolean fencesAfterFailedStop(ServiceName service) {
        var whole = replicated.serviceOf(service);
        return stopFailure.fences(whole, replicated.hasPrimary(whole));
    }

    /** Names of the nodes by their ids. */
    public SortedMap<Integer, String> nodes() {
        return new TreeMap<>(nodes);
    }

    /** The name of a node. */
    public String nameOf(int node) {
        return nodes.getOrDefault(node, node == 0 ? "none" : "node " + node);
    }

    /** Whether a node can be fenced by a device: then it has to be in the fence domain to run services. */
    public boolean hasFenceDevice(int node) {
        return cluster.node(node).stream().flatMap(one -> one.methods().stream())
                .anyMatch(method -> !method.devices().isEmpty());
    }

    /** Whether a device or a watchdog can fence a node. */
    public boolean canBeFenced(int node) {
        return hasFenceDevice(node) || WatchdogConfig.of(cluster).isPresent();
    }

    /** Whether every way to fence a node ends all that runs on it. One that needs unfencing is only cut off. */
    public boolean isFencedByPower(int node) {
        return cluster.node(node).filter(one -> one.unfence().isEmpty() && one.methods().stream()
                .flatMap(method -> method.devices().stream()).noneMatch(FenceDevice::leavesRunning)).isPresent();
    }

    /** Nodes that are to run no services for the time being. */
    public List<Integer> maintained() {
        return cluster.nodes().stream().filter(NodeConfig::maintenance).map(NodeConfig::id).toList();
    }

    /** Those of the {@link #maintained} nodes that admit a service without another place. */
    public List<Integer> softlyDrained() {
        return cluster.nodes().stream().filter(one -> one.drain() == NodeConfig.Drain.SOFT).map(NodeConfig::id)
                .toList();
    }

    NodeConfig.Drain drainOf(int node) {
        return cluster.node(node).map(NodeConfig::drain).orElse(NodeConfig.Drain.NONE);
    }

    /** How long after one status check the next one is looked for. */
    public Duration pollInterval() {
        return cluster.rm().statusPollInterval();
    }

    /** The pause between one service's checks. Agents tend replicas in their checks, so those are not made to wait. */
    public Duration checkInterval(ServiceName service) {
        return Stream.concat(Stream.of(pollInterval()), root(service).filter(_ -> replicated.isInstance(service))
                        .stream().flatMap(TreeNode::subtree).filter(use -> use.role() == Role.REPLICA)
                        .flatMap(use -> use.resource().action("status", 0).stream()).map(ActionRule::interval))
                .filter(Duration::isPositive).min(Comparator.naturalOrder()).orElse(pollInterval());
    }

    /** The status checks that may run at once here. */
    public CheckSlots slots() {
        return slots;
    }

    /** Whether one member decides about all services. */
    public boolean central() {
        return cluster.rm().centralProcessing();
    }

    /** The recipients of notifications. */
    public List<Recipient> recipients() {
        return recipients.all();
    }

    /** The cluster's name. */
    public String clusterName() {
        return cluster.name();
    }

    /** The event scripts of central processing, and the events that trigger them. */
    public EventTriggers triggers() {
        return triggers;
    }

    /** An attribute of a service's root element; inherited values do not count. */
    public Optional<String> property(ServiceName service, String name) {
        return root(service).flatMap(r -> r.resource().property(name));
    }

    /** How a member suits a service, were just these members online. */
    public Score score(ServiceName service, int node, List<Integer> online, ServiceRecord record) {
        return ground(service, node, named(online), record).score();
    }

    /** Why a member suits a service so, were just these members online; to be read behind the member's name. */
    public String scoreWhy(ServiceName service, int node, List<Integer> online, ServiceRecord record) {
        var members = named(online);
        return ground(service, node, members, record).words(domainOf(service),
                policy(service).domain().orElse(""), members, node);
    }

    private SortedMap<Integer, String> named(List<Integer> online) {
        var members = new TreeMap<Integer, String>();
        online.forEach(id -> members.put(id, nameOf(id)));
        return members;
    }

    private ScoreReason ground(ServiceName service, int node, SortedMap<Integer, String> online, ServiceRecord record) {
        boolean running = record.is(ServiceState.STARTED, ServiceState.STARTING);
        return ScoreReason.of(domainOf(service), online, node,
                Optional.of(new Score.Whereabouts(running, record.owner())));
    }

    /** Whether its failover domain lets a service run on a node at all. */
    public boolean allows(ServiceName service, int node) {
        return domainOf(service).filter(domain -> domain.restricted() && domain.node(nameOf(node)).isEmpty()).isEmpty();
    }

    /** The failover domain of a service, if it has one and that exists. */
    public Optional<FailoverDomain> domainOf(ServiceName service) {
        return policy(service).domain().flatMap(domains::find);
    }
}
