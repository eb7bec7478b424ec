package org.quorate.rgmanager.core.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Disk;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;

/** The results of this node's agent calls that no other node needs. */
public final class LocalFindings {
    /** By service, the paths of the resources that its last probe found active, until their starts. */
    private final SortedMap<ServiceName, List<String>> active = new TreeMap<>();
    /** The services of which the probe for an update has left no doubt, until that update is applied. */
    private final SortedSet<ServiceName> certain = new TreeSet<>();
    /** The latest failure of each service or instance here. Only answers to commands depend on it. */
    private final SortedMap<ServiceName, Failure> failures = new TreeMap<>();
    /** By service, the disk whose identity its running agent call is to tell before a start. */
    private final SortedMap<ServiceName, Disk> identifying = new TreeMap<>();
    /** Tells the resources whose status check has succeeded while they were stopped; set once, by the probes. */
    private Predicate<TreeNode> lyingChecks = _ -> false;
    /** Publishes the probe that has found a disk in use after its stop; set once, by the probes. */
    private BiConsumer<Disk, AgentEnded> disksInUse = (_, _) -> { };

    /**
     * An operation that an agent has failed.
     *
     * @param began   when the operation began; for a check, when its resource was started
     * @param version the newest version of cluster.conf that it may say something about
     * @param line    for people, with the agent's words
     */
    public record Failure(Moment began, int version, String line) {}

    public void failed(ServiceName unit, Failure failure) {
        failures.put(unit, failure);
    }

    /** The first failure of these units that a change at this moment, or to this version, can have caused. */
    public Optional<Failure> failure(Predicate<ServiceName> units, int version, Moment since) {
        return failures.entrySet().stream().filter(one -> units.test(one.getKey())).map(Map.Entry::getValue)
                .filter(one -> one.version() >= version && !one.began().isBefore(since))
                .min(Comparator.comparing(Failure::began));
    }

    public void active(ServiceName service, List<String> resources) {
        active.compute(service, (_, _) -> resources.isEmpty() ? null : new ArrayList<>(resources));
    }

    /** Whether a resource was active before the cluster started it, and may need no start; true only once. */
    public boolean takeActive(ServiceName service, String resource) {
        return active.containsKey(service) && active.get(service).remove(resource);
    }

    public void identifying(ServiceName service, Disk disk) {
        identifying.put(service, disk);
    }

    /** The disk that the ended call of a service was to identify, if it was such a call. */
    public Optional<Disk> takeIdentifying(ServiceName service) {
        return Optional.ofNullable(identifying.remove(service));
    }

    public void publishDisksBy(BiConsumer<Disk, AgentEnded> publisher) {
        disksInUse = publisher;
    }

    /** A probe has found that a disk is still in use here after its stop. */
    public void leftInUse(Disk disk, AgentEnded probe) {
        disksInUse.accept(disk, probe);
    }

    public void judgeChecksBy(Predicate<TreeNode> lies) {
        lyingChecks = lies;
    }

    /** Whether the cluster has evidence that a success of a resource's status check means nothing on this node. */
    public boolean checkLies(TreeNode use) {
        return lyingChecks.test(use);
    }

    public void certain(ServiceName service) {
        certain.add(service);
    }

    /** Whether a new service can do without the precautionary stop; true once for each probe. */
    public boolean takeCertain(ServiceName service) {
        return certain.remove(service);
    }
}
