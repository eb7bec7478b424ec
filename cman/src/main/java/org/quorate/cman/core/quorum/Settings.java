package org.quorate.cman.core.quorum;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.message.ConfiguredNode;
import org.quorate.cman.core.message.VoteSettings;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/**
 * The membership settings of one version of cluster.conf.
 *
 * @param version         config_version
 * @param nodes           all that are configured, in the order of their ids
 * @param votes           of this node, 0..255; default 1
 * @param expectedVotes   of the complete cluster as this node sees it; default the sum of all nodes' votes
 * @param twoNode         whether one of two nodes is quorate
 * @param cleanStart      whether a majority may start without switching off all absent nodes (fenced(8))
 * @param shutdownTimeout how long a leave waits for those who have a say; 5000 ms (cman(5))
 * @param devicePoll      a quorum device silent for so long is lost; the token timeout unless written (cman(5))
 * @param exchangeRetry   after which a message that is missing in an exchange is asked for
 * @param silence         a member that says nothing in an exchange for so long has failed; see {@link #silence}
 * @param waitForAll      whether nodes that start are quorate only once all have been together (votequorum(5))
 * @param disk            the quorum disk; {@link Disk#NONE} without one
 * @param lastNodeStanding whether nodes that left or are fenced lose their votes
 * @param watchdog        the watchdog; empty without one
 * @param reliesOnWatchdog whether some node has no fence method besides
 * @param storage         the fence methods that leave a node running
 */
public record Settings(
        int version,
        List<ConfiguredNode> nodes,
        int votes,
        int expectedVotes,
        boolean twoNode,
        boolean cleanStart,
        Duration shutdownTimeout,
        Duration devicePoll,
        Duration exchangeRetry,
        Duration silence,
        boolean waitForAll,
        Disk disk,
        boolean lastNodeStanding,
        Optional<WatchdogConfig> watchdog,
        boolean reliesOnWatchdog,
        StorageFencing storage) {
    /** After which a missing message is asked for, unless a test says otherwise. */
    public static final Duration EXCHANGE_RETRY = Duration.ofMillis(200);

    /** Views may differ for that long, so that members do not hear each other though nothing is wrong. */
    private static final Duration VIEWS_DIFFER = Duration.ofSeconds(5);

    public Settings {
        nodes = List.copyOf(nodes);
    }

    /** Settings of a cluster with the usual token timeout that waits for nobody. */
    public Settings(int version, List<ConfiguredNode> nodes, int votes, int expectedVotes, boolean twoNode,
            boolean cleanStart, Duration shutdownTimeout, Duration devicePoll, Duration exchangeRetry) {
        this(version, nodes, votes, expectedVotes, twoNode, cleanStart, shutdownTimeout, devicePoll, exchangeRetry,
                silence(devicePoll), false, Disk.NONE, false, Optional.empty(), false, StorageFencing.NONE);
    }

    /** The settings that a cluster.conf gives one of its nodes. */
    public static Settings of(ClusterConfig config, NodeConfig node) {
        var nodes = config.nodes().stream()
                .map(each -> new ConfiguredNode(new NodeId(each.id()), new NodeName(each.name()), each.votes()))
                .sorted(Comparator.comparing(ConfiguredNode::id))
                .toList();
        var cman = config.cman();
        return new Settings(config.version(), nodes, node.votes(), cman.expectedVotes(), cman.twoNode(),
                config.cleanStartApplies(), cman.shutdownTimeout(), cman.quorumDevPoll(), EXCHANGE_RETRY,
                silence(config.totem().token()), config.waitsForAll(), Disk.of(config), cman.lastNodeStanding(),
                WatchdogConfig.of(config), WatchdogConfig.isReliedOn(config), StorageFencing.of(config, node));
    }

    /** The same as those of another version of cluster.conf. */
    public Settings withVersion(int newVersion) {
        return new Settings(newVersion, nodes, votes, expectedVotes, twoNode, cleanStart, shutdownTimeout, devicePoll,
                exchangeRetry, silence, waitForAll, disk, lastNodeStanding, watchdog, reliesOnWatchdog, storage);
    }

    /** The same with other votes, as options of {@code cman_tool join} give them. */
    public Settings withVotes(int newVotes, int newExpectedVotes, boolean newTwoNode) {
        return new Settings(version, nodes, newVotes, newExpectedVotes, newTwoNode, cleanStart, shutdownTimeout,
                devicePoll, exchangeRetry, silence, waitForAll, disk, lastNodeStanding, watchdog, reliesOnWatchdog,
                storage);
    }

    /** How long a member may say nothing in an exchange: the token timeout, but no less than views may differ. */
    public static Duration silence(Duration token) {
        return token.compareTo(VIEWS_DIFFER) < 0 ? VIEWS_DIFFER : token;
    }

    /**
     * The quorum disk of cluster.conf.
     *
     * @param votes    its votes
     * @param decision the longest wait for its decision before quorum is given up
     */
    public record Disk(int votes, Duration decision) {
        /** No quorum disk. */
        public static final Disk NONE = new Disk(0, Duration.ZERO);

        /** The disk of a configuration. The wait allows for a second election, should the first be disturbed. */
        public static Disk of(ClusterConfig config) {
            return QuorumDiskConfig.of(config)
                    .map(disk -> new Disk(disk.votes(), disk.timing().failover().multipliedBy(2))).orElse(NONE);
        }
    }

    /** The part that the other members need to know. */
    public VoteSettings forVoting() {
        return new VoteSettings(nodes, disk.votes(), votes, expectedVotes, cleanStart, lastNodeStanding,
                reliesOnWatchdog, waitForAll);
    }
}
