package org.quorate.fenced.core.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.config.AccessGuard;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.ReservationKey;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * The fencing settings that the core needs.
 *
 * @param postJoinDelay how long a victim is waited for after a node joined or quorum was reached; negative: for ever
 * @param sparesPowered whether nodes that have just booted wait for an absent node that is not known to be off. They do
 *                      unless an administrator has set {@code postJoinDelay} or clean_start
 * @param postFailDelay how long it is waited for otherwise; negative: for ever
 * @param retryDelay    between two rounds over all methods of a victim
 * @param raceDelay     how much later the second of two nodes may fence, where both may be alive; nothing where the
 *                      fence devices' speed decides
 * @param noticing      how much later than the other one of two nodes may notice that they have lost each other
 * @param token         how long a member may be silent before it counts as failed
 * @param twoNode       whether both halves of a split cluster are quorate (cman(5) two_node)
 * @param lastTwoRace   whether the last two members of a larger cluster race too (cman(5) last_node_standing)
 * @param watchdog      whether nodes fence themselves, which cmand waits for
 * @param nodes         all configured nodes
 * @param former        nodes that were configured before, with what was known of them then
 */
public record FencePolicy(
        Duration postJoinDelay,
        boolean sparesPowered,
        Duration postFailDelay,
        Duration retryDelay,
        Optional<Duration> raceDelay,
        Duration noticing,
        Duration token,
        boolean twoNode,
        boolean lastTwoRace,
        boolean watchdog,
        List<Node> nodes,
        List<Node> former) {
    /** A device that is merely busy gets so many rounds before a second node logs in to it. */
    public static final int ROUNDS_OF_MASTER_ALONE = 3;

    private static final Duration LEAST_RETRY_DELAY = Duration.ofSeconds(3);
    private static final Duration LEAST_SILENCE = Duration.ofSeconds(3);
    private static final Duration LEAST_SILENCE_OF_MANY = Duration.ofSeconds(20);
    private static final int SILENCE_PERCENT = 30;
    /** Ten heartbeats a token, and twenty looks for silence: two nodes notice a loss that far apart, in percent. */
    private static final int NOTICING_PERCENT = 15;

    public FencePolicy {
        nodes = List.copyOf(nodes);
        former = List.copyOf(former);
        if (retryDelay.isNegative() || retryDelay.isZero() || raceDelay.filter(Duration::isNegative).isPresent()) {
            throw new IllegalArgumentException("retry delay " + retryDelay + ", race delay " + raceDelay);
        }
    }

    /**
     * A configured node.
     *
     * @param methods      how many fence methods it has, 0 or more
     * @param firstMethod  the fingerprint of the first one; empty without any
     * @param listensFirst whether that method switches nothing, as fence_kdump
     * @param switching    the fingerprint of each method that switches the node, by its number from 1
     * @param storage      the numbers of the methods that leave the node running
     * @param guard        what its watchdog follows after an override, if it has only storage methods
     * @param resumable    whether one of its methods resumes it if it is suspended
     */
    public record Node(NodeId id, NodeName name, int methods, String firstMethod, boolean listensFirst,
            SortedMap<Integer, String> switching, List<Integer> storage, Optional<AccessGuard> guard,
            boolean resumable) {
        public Node {
            storage = List.copyOf(storage);
            switching = Collections.unmodifiableSortedMap(new TreeMap<>(switching));
        }

        /** The node has the keys that its agents get, since the fingerprints of tests and runs include those. */
        private static Node of(NodeConfig node, ClusterConfig config) {
            var first = node.methods().stream().findFirst();
            var switching = new TreeMap<Integer, String>();
            var storage = new ArrayList<Integer>();
            for (int level = 1; level <= node.methods().size(); level++) {
                var method = node.methods().get(level - 1);
                if (method.isAutomatic()) {
                    switching.put(level, method.fingerprint());
                }
                if (node.isLeftRunningBy(method)) {
                    storage.add(level);
                }
            }
            return new Node(new NodeId(node.id()), new NodeName(node.name()), node.methods().size(),
                    first.map(FenceMethod::fingerprint).orElse(""),
                    first.filter(FenceMethod::onlyListens).isPresent(), switching, storage,
                    AccessGuard.of(node, config), node.methods().stream()
                            .flatMap(one -> one.devices().stream()).anyMatch(FenceDevice::callsSuspendedOff));
        }
    }

    /** The policy that cluster.conf sets. */
    public static FencePolicy of(ClusterConfig config) {
        var fence = config.fence();
        return of(config, Optional.empty(), fence.postFailDelay(), fence.overrideTime());
    }

    /** The same with other delays, as from the command line. */
    public static FencePolicy of(ClusterConfig config, Optional<Duration> postJoinDelay, Duration postFailDelay,
            Duration overrideTime) {
        boolean written = config.root().child("fence_daemon").flatMap(f -> f.attribute("race_delay")).isPresent();
        var token = config.totem().token();
        return new FencePolicy(postJoinDelay.orElse(config.fence().postJoinDelay()),
                postJoinDelay.isEmpty() && config.sparesPoweredNodes(),
                postFailDelay, overrideTime.compareTo(LEAST_RETRY_DELAY) < 0 ? LEAST_RETRY_DELAY : overrideTime,
                written ? Optional.of(config.fence().raceDelay()) : Optional.empty(),
                token.multipliedBy(NOTICING_PERCENT).dividedBy(100), token, config.cman().twoNode(),
                config.cman().lastNodeStanding(), WatchdogConfig.of(config).isPresent(),
                ReservationKey.complete(config).stream().map(node -> Node.of(node, config)).toList(), List.of());
    }

    /** The same, which remembers the nodes that an earlier one had: one of them may be a victim. */
    FencePolicy after(FencePolicy earlier) {
        var gone = new ArrayList<Node>();
        earlier.nodes.stream().filter(node -> find(nodes, node.name()).isEmpty()).forEach(gone::add);
        earlier.former.stream().filter(node -> find(nodes, node.name()).isEmpty() && find(gone, node.name()).isEmpty())
                .forEach(gone::add);
        return new FencePolicy(postJoinDelay, sparesPowered, postFailDelay, retryDelay, raceDelay, noticing, token,
                twoNode, lastTwoRace, watchdog, nodes, gone);
    }

    /** How long a member is waited for that says nothing in a new epoch, and the time between two of its words. */
    public Duration silence() {
        return Collections.max(List.of(LEAST_SILENCE, token.multipliedBy(SILENCE_PERCENT).dividedBy(100)));
    }

    /**
     * The wait where the others have no quorum. The silent ones may then be together elsewhere, and cmand, which looks
     * after its neighbour every half token timeout, is to notice that first.
     */
    public Duration silenceOfMany() {
        return Collections.max(List.of(LEAST_SILENCE_OF_MANY, token.multipliedBy(2)));
    }

    /** How many methods there are against a node; by its name, as its number may be another's by now. */
    public int lastLevelOf(NodeName name) {
        return find(nodes, name).or(() -> find(former, name)).map(Node::methods).orElse(0);
    }

    /** Whether this method, numbered from 1, only cuts a node off and leaves it running. */
    public boolean leavesRunning(NodeName name, int level) {
        return find(nodes, name).or(() -> find(former, name)).filter(node -> node.storage().contains(level))
                .isPresent();
    }

    private static Optional<Node> find(List<Node> among, NodeName name) {
        return among.stream().filter(n -> n.name().equals(name)).findFirst();
    }

    /** The node of this name; case does not matter, as in {@code fence_ack_manual}. */
    public Optional<Node> node(NodeName name) {
        return nodes.stream().filter(n -> n.name().name().equalsIgnoreCase(name.name())).findFirst();
    }

    /** Whose number this is by the configuration. */
    Optional<NodeName> nameOf(NodeId id) {
        return nodes.stream().filter(n -> n.id().equals(id)).map(Node::name).findFirst();
    }

    /** The number in a name such as {@code node 3} or {@code 3}, by which nodes are shown that have no other name. */
    static OptionalInt numberIn(NodeName name) {
        var number = name.name().strip().replaceFirst("(?i)^node +", "");
        return number.matches("[0-9]{1,9}") ? OptionalInt.of(Integer.parseInt(number)) : OptionalInt.empty();
    }
}
