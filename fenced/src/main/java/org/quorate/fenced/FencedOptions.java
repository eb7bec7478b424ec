package org.quorate.fenced;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.config.ClusterConfig;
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

    static FencedOptions of(List<String> arguments) throws StartFailure {
        var line = DaemonOptions.parse("fenced", "j:F:R:O:g:r:Lqcs", arguments);
        if (line.has('c') || line.has('s')) {
            throw DaemonOptions.usage("fenced", line.has('c')
                    ? "-c is not supported; set <fence_daemon clean_start=\"1\"/> in cluster.conf"
                    : "-s is not supported; leave it out");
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
        return FencePolicy.of(config, postJoinDelay, postFailDelay.orElse(fence.postFailDelay()),
                overrideTime.orElse(fence.overrideTime()));
    }
}
