package org.quorate.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.config.fence.FenceConfig;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Range;

/**
 * The section {@code quorumd} with the defaults of qdisk(5). A value that is no number counts as absent here;
 * validation reports it.
 *
 * @param device     path of the disk
 * @param label      label of the disk; takes precedence over the path
 * @param arbiter    the server that stands in for a disk; there is then neither path nor label
 * @param cmanLabel  name under which the commands list the disk
 * @param votes      votes of the disk; 0 in two-node mode
 * @param timing     length and counts of cycles
 * @param heuristics tests of the node's health
 * @param minScore   lowest score with which a node may hold the disk's votes
 * @param reactions  what a node does about failures
 * @param fencing    how the winner of a split deals with the losers
 * @param statusFile file rewritten in every cycle, {@code -} for standard output
 * @param scheduler  {@code rr}, {@code fifo} or {@code other}
 * @param priority   real-time priority, or the nice value for {@code other}
 */
public record QuorumDiskConfig(Optional<String> device, Optional<String> label, Optional<ArbiterAddress> arbiter,
        Optional<String> cmanLabel, int votes, Timing timing, List<Heuristic> heuristics, int minScore,
        Reactions reactions, Fencing fencing, Optional<String> statusFile, String scheduler, int priority) {
    /** The disk has a status block for each node id up to this one. */
    public static final int MAX_NODES = 16;
    /** Keeps sums of votes and of scores within an int. */
    private static final int MAX_NUMBER = 100_000_000;

    public QuorumDiskConfig {
        heuristics = List.copyOf(heuristics);
    }

    /**
     * The length of a cycle, and how many cycles each step takes.
     *
     * @param interval    length of a cycle
     * @param tko         missed cycles after which a node is dead
     * @param tkoUp       cycles in which a node must be seen before it is online
     * @param upgradeWait cycles between reaching the minimum score and bidding for master
     * @param masterWait  cycles for which a bid must stay uncontested
     */
    public record Timing(Duration interval, int tko, int tkoUp, int upgradeWait, int masterWait) {
        /** Far beyond any use; it keeps the products of these numbers within what a clock can add. */
        private static final int MAX_COUNT = 10_000;

        /** The timing of a {@code quorumd} section under this token timeout. */
        public static Timing of(Element quorumd, Duration token) {
            int interval = count(quorumd, "interval", 1, 1);
            return withTko(quorumd, count(quorumd, "tko", 1, (int) (token.toSeconds() - interval) / 2));
        }

        /** The timing that a {@code quorumd} section would have with this {@code tko}. */
        public static Timing withTko(Element quorumd, int tko) {
            int interval = count(quorumd, "interval", 1, 1);
            int up = count(quorumd, "tko_up", 2, tko / 3);
            return new Timing(Duration.ofSeconds(interval), tko, up, count(quorumd, "upgrade_wait", 1, 2),
                    count(quorumd, "master_wait", up + 1, tko / 2));
        }

        private static int count(Element quorumd, String attribute, int least, int otherwise) {
            return Math.min(MAX_COUNT, number(quorumd, attribute, least, otherwise));
        }

        /** The silence after which a node is dead; at least two cycles, or a lease would end before its renewal. */
        public Duration timeout() {
            return interval.multipliedBy(Math.max(2, tko));
        }

        /** The time it takes to replace a dead master. */
        public Duration failover() {
            return interval.multipliedBy((long) tko + upgradeWait + masterWait);
        }
    }

    /**
     * A test of the node's health.
     *
     * @param program  shell command; exit status 0 is success
     * @param score    its weight
     * @param interval time between two starts
     * @param tko      consecutive failures after which it is down
     * @param limit    time after which a run is killed and counts as failed
     */
    public record Heuristic(String program, int score, Duration interval, int tko, Duration limit) {
        /** The default interval grows by a second for each of these that the time limit exceeds, qdisk(5). */
        private static final List<Integer> INTERVAL_STEPS_SECONDS = List.of(4, 22, 39, 50);

        /** Its command line for a log, without arguments that may be secret. */
        public String name() {
            return Secrets.command(program);
        }

        static Heuristic of(Element heuristic, Timing timing) {
            var limit = timing.timeout().minus(timing.interval());
            int steps = (int) INTERVAL_STEPS_SECONDS.stream().filter(step -> limit.toSeconds() > step).count();
            int interval = number(heuristic, "interval", 1, 1 + steps);
            return new Heuristic(heuristic.attribute("program", ""), number(heuristic, "score", 1, 1),
                    Duration.ofSeconds(interval), number(heuristic, "tko", 1, (int) limit.toSeconds() / interval),
                    limit);
        }
    }

    /**
     * A node's reactions to failures; all can change while qdiskd runs.
     *
     * @param reboot         reboot when the score is lost or the node is evicted
     * @param allowKill      as master, remove evicted nodes from the cluster
     * @param stopCman       leave the cluster when disk or score are missing at the start
     * @param paranoid       reboot when one cycle takes longer than the timeout
     * @param ioTimeout      reboot when no cycle has succeeded for the timeout
     * @param maxErrorCycles exit after so many consecutive failed cycles; 0 for never
     */
    public record Reactions(boolean reboot, boolean allowKill, boolean stopCman, boolean paranoid, boolean ioTimeout,
            int maxErrorCycles) {
        static Reactions of(Element quorumd) {
            boolean ioTimeout = flag(quorumd, "io_timeout", false);
            // A node without its disk may have lost its storage. One without the arbiter has lost only a vote.
            boolean disk = text(quorumd, "arbiter").isEmpty();
            return new Reactions(flag(quorumd, "reboot", disk), flag(quorumd, "allow_kill", disk),
                    flag(quorumd, "stop_cman", false), flag(quorumd, "paranoid", false), ioTimeout,
                    ioTimeout ? 0 : number(quorumd, "max_error_cycles", 0, 0));
        }
    }

    /**
     * What the choice of a partition must know of fencing.
     *
     * @param watchdog whether a node resets itself when it lacks a majority for a few seconds
     * @param turn     how long a partition that has won may need to settle the others; empty if it may have to wait
     *                 for a person
     * @param atStart  how much longer it may need while it starts the cluster
     */
    public record Fencing(boolean watchdog, Optional<Duration> turn, Duration atStart) {
        /** Enough for a method whose device does not answer, and for another after it. */
        private static final Duration METHODS = Duration.ofSeconds(45);
        /** With the token timeout, this many of its timeouts are longer than the wait for a watchdog. */
        private static final int WATCHDOG_TIMEOUTS = 4;

        static Fencing of(ClusterConfig config) {
            var watchdog = WatchdogConfig.of(config);
            var delays = List.of(config.fence().postFailDelay(), config.fence().postJoinDelay());
            boolean automatic = delays.stream().noneMatch(Duration::isNegative)
                    && (watchdog.isPresent() || config.nodes().stream().allMatch(NodeConfig::hasMethod));
            var turn = METHODS.plus(Collections.max(delays)).plus(watchdog
                    .map(one -> one.lease().plus(one.timeout().multipliedBy(WATCHDOG_TIMEOUTS))).orElse(Duration.ZERO));
            return new Fencing(watchdog.isPresent(), Optional.of(turn).filter(_ -> automatic),
                    config.sparesPoweredNodes() ? FenceConfig.COLD_START_WAIT : Duration.ZERO);
        }
    }

    /** The quorum disk of a cluster; empty unless {@code quorumd} names a device, a label or an arbiter. */
    public static Optional<QuorumDiskConfig> of(ClusterConfig config) {
        return section(config.root()).map(quorumd -> {
            var timing = Timing.of(quorumd, config.totem().token());
            var heuristics = quorumd.children("heuristic").map(each -> Heuristic.of(each, timing)).toList();
            int minScore = number(quorumd, "min_score", 0, 0);
            return new QuorumDiskConfig(text(quorumd, "device"), text(quorumd, "label"),
                    text(quorumd, "arbiter").flatMap(ArbiterAddress::parse), text(quorumd, "cman_label"),
                    config.cman().twoNode() ? 0 : votes(config.root(), config.nodes().size()), timing, heuristics,
                    minScore > 0 ? minScore : maxScore(heuristics) / 2 + 1, Reactions.of(quorumd), Fencing.of(config),
                    text(quorumd, "status_file"), scheduler(quorumd),
                    number(quorumd, "priority", Integer.MIN_VALUE, 1));
        });
    }

    /** The settings that a running qdiskd keeps after an update. */
    public List<Object> fixedAtStart() {
        return List.of(device, label, arbiter, cmanLabel, timing, heuristics, minScore);
    }

    /** The score of a node whose heuristics are all up; 1 without heuristics. */
    public int maxScore() {
        return maxScore(heuristics);
    }

    private static int maxScore(List<Heuristic> heuristics) {
        return Math.max(1, heuristics.stream().mapToInt(Heuristic::score).sum());
    }

    /** The votes that the disk adds to a cluster of so many nodes; 0 without a disk. */
    static int votes(Element cluster, int nodes) {
        return section(cluster).map(quorumd -> number(quorumd, "votes", 0, nodes - 1)).orElse(0);
    }

    private static Optional<Element> section(Element cluster) {
        return cluster.child("quorumd").filter(e -> text(e, "device").isPresent() || text(e, "label").isPresent()
                || text(e, "arbiter").isPresent());
    }

    private static String scheduler(Element quorumd) {
        return switch (Character.toLowerCase(text(quorumd, "scheduler").orElse("rr").charAt(0))) {
            case 'f' -> "fifo";
            case 'o' -> "other";
            default -> "rr";
        };
    }

    private static Optional<String> text(Element element, String attribute) {
        return element.attribute(attribute).filter(value -> !value.isEmpty());
    }

    private static int number(Element element, String attribute, int least, int otherwise) {
        return Math.clamp(Range.ANY.parse(element.attribute(attribute, "")).orElse(otherwise), least, MAX_NUMBER);
    }

    private static boolean flag(Element element, String attribute, boolean otherwise) {
        return number(element, attribute, 0, otherwise ? 1 : 0) > 0;
    }
}
