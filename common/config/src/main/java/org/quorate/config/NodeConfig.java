package org.quorate.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.network.AltName;
import org.quorate.config.network.NodeMulticast;

/**
 * One machine of the cluster: {@code clusternode}.
 *
 * @param name      host name or address; what it resolves to is where the node is reached
 * @param id        1 or more; in a file of RHEL 4, which gives none, the node's place in it
 * @param votes     0 to 255; 1 unless written
 * @param weight    share of the lock resources mastered there; 1 unless written
 * @param altName   on the second link
 * @param multicast heartbeats by an interface of this node's own
 * @param methods   ways to fence it, tried in this order until one succeeds
 * @param unfence   devices that let it back in, in this order
 * @param drain     whether it runs no services for the time being
 */
public record NodeConfig(String name, int id, int votes, int weight, Optional<AltName> altName,
        Optional<NodeMulticast> multicast, List<FenceMethod> methods, List<FenceDevice> unfence,
        Drain drain) {
    /** The attribute that holds the {@link Drain}. */
    public static final String MAINTENANCE = "maintenance";
    /** The id of a node that has none, in a file that is refused for it. */
    public static final int NO_ID = -1;

    /** How far a node is kept free of services. */
    public enum Drain {
        NONE("0"),
        /** It runs only the services that have no other place. Drills and patches drain like this. */
        SOFT("soft"),
        HARD("1");

        private final String text;

        Drain(String text) {
            this.text = text;
        }

        /** The value of the attribute. */
        public String text() {
            return text;
        }
    }

    public NodeConfig {
        methods = List.copyOf(methods);
        unfence = List.copyOf(unfence);
    }

    /** One that runs services. */
    public NodeConfig(String name, int id, int votes, int weight, Optional<AltName> altName,
            Optional<NodeMulticast> multicast, List<FenceMethod> methods, List<FenceDevice> unfence) {
        this(name, id, votes, weight, altName, multicast, methods, unfence, Drain.NONE);
    }

    /** Whether it is drained, softly or not. */
    public boolean maintenance() {
        return drain != Drain.NONE;
    }

    /** Whether it has a fence method, besides those that {@linkplain FenceMethod#needsPacemaker need Pacemaker}. */
    public boolean hasMethod() {
        return !methods.stream().allMatch(FenceMethod::needsPacemaker);
    }

    /** Its methods that only cut it off from storage or a network, so that its processes and addresses stay. */
    public List<FenceMethod> storageMethods() {
        return methods.stream().filter(this::isLeftRunningBy).toList();
    }

    /** Whether it keeps running after a success of this method. */
    public boolean isLeftRunningBy(FenceMethod method) {
        return method.devices().stream().anyMatch(device -> device.onlyCutsAccess(unfence))
                && method.devices().stream().allMatch(device -> device.isHeuristic() || device.onlyCutsAccess(unfence));
    }

    /** Whether it has storage methods, and undoes all of them at each start. */
    public boolean unfencesItself() {
        return !storageMethods().isEmpty() && storageDevices().allMatch(device -> device.isAmong(unfence));
    }

    /** Whether it has storage methods, and all of them remove a key that it registers at each start. */
    public boolean isFencedByReservations() {
        return unfencesItself() && storageDevices().allMatch(FenceDevice::needsUnfencing);
    }

    /** Whether the only way to fence it without a person is to cut off an access that it restores at each start. */
    public boolean isFencedOnlyByStorage() {
        return unfencesItself() && methods.stream().filter(FenceMethod::isAutomatic).allMatch(this::isLeftRunningBy);
    }

    private Stream<FenceDevice> storageDevices() {
        return storageMethods().stream().flatMap(method -> method.devices().stream());
    }

    /** Whether the file gives it a number. */
    public boolean hasId() {
        return id > 0;
    }
}
