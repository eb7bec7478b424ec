package org.quorate.fenced;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.cli.CommandLine;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.StartFailure;
import org.quorate.fenced.core.state.FencePolicy;

/**
 * The command-line options, which override cluster.conf.
 *
 * @param postJoinDelay {@code -j}; -1 waits for ever
 * @param postFailDelay {@code -F}; -1 waits for ever
 * @param overrideTime  {@code -R}
 * @param overridePath  {@code -O}
 */
record FencedOptions(Optional<Duration> postJoinDelay, Optional<Duration> postFailDelay,
        Optional<Duration> overrideTime, Optional<String> overridePath) {
    static final String HELP = """
              -j <s>       delay before fencing after a node joins; -1: forever
              -F <s>       delay before fencing a failed node; -1: forever
              -R <s>       delay between rounds of all methods, at least 3
              -O <path>    override pipe for the fence_ack_manual of fence-agents
              -L, -q, -g <n>, -r <dir>   accepted for compatibility, ignored
              -c, -s       not supported; instead of -c, set <fence_daemon clean_start="1"/> in cluster.conf
            """;

    private static final Duration LEAST_PAUSE = Duration.ofSeconds(3);
    /** Ten heartbeats a token, and twenty looks for silence: two nodes notice a loss that far apart, in percent. */
    private static final int NOTICING_PERCENT = 15;

    static FencedOptions of(List<String> arguments) throws StartFailure {
        var line = DaemonOptions.parse("fenced", "j:F:R:O:g:r:Lqcs", arguments);
        if (line.has('c') || line.has('s')) {
            throw DaemonOptions.usage("fenced", line.has('c')
                    ? "-c is said in cluster.conf now: <fence_daemon clean_start=\"1\"/>"
                    : "-s is said in cluster.conf now: <fence_daemon skip_undefined=\"1\"/>");
        }
        return new FencedOptions(seconds(line, 'j'), seconds(line, 'F'), seconds(line, 'R'), line.value('O'));
    }

    private static Optional<Duration> seconds(CommandLine line, char letter) throws StartFailure {
        var value = line.value(letter);
        if (value.isPresent() && !value.get().matches("-1|[0-9]{1,6}")) {
            throw DaemonOptions.usage("fenced", value.get() + " is not a number of seconds");
        }
        return value.map(Long::parseLong).map(Duration::ofSeconds);
    }

    /** The part of the configuration that the fence domain decides by. */
    FencePolicy policy(ClusterConfig config) {
        var fence = config.fence();
        var pause = overrideTime.orElse(fence.overrideTime());
        boolean written = config.root().child("fence_daemon").flatMap(f -> f.attribute("race_delay")).isPresent();
        return new FencePolicy(
                postJoinDelay.orElse(fence.postJoinDelay()),
                postFailDelay.orElse(fence.postFailDelay()),
                pause.compareTo(LEAST_PAUSE) < 0 ? LEAST_PAUSE : pause,
                written ? Optional.of(fence.raceDelay()) : Optional.empty(),
                config.totem().token().multipliedBy(NOTICING_PERCENT).dividedBy(100),
                config.totem().token(),
                config.cman().twoNode(),
                config.nodes().stream().map(FencedOptions::node).toList(),
                List.of());
    }

    private static FencePolicy.Node node(NodeConfig node) {
        return new FencePolicy.Node(new NodeId(node.id()), new NodeName(node.name()), node.methods().size());
    }
}
