package org.quorate.cman.config;

import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.host.LocalNode;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.StartFailure;

/**
 * Options of {@code cman_tool join} that override cluster.conf, passed in the environment.
 *
 * @param nodeName      {@code CMAN_NODENAME}
 * @param votes         {@code CMAN_VOTES}
 * @param expectedVotes {@code CMAN_EXPECTEDVOTES}
 * @param twoNode       {@code CMAN_2NODE}
 * @param group         {@code CMAN_MCAST_ADDR}
 * @param port          {@code CMAN_IP_PORT}
 */
public record JoinOverrides(
        Optional<String> nodeName,
        Optional<Integer> votes,
        Optional<Integer> expectedVotes,
        boolean twoNode,
        Optional<InetAddress> group,
        Optional<Integer> port) {
    /**
     * Reads them.
     *
     * @throws StartFailure when one is no number or no address
     */
    public static JoinOverrides of(Map<String, String> environment) throws StartFailure {
        return new JoinOverrides(text(environment, "CMAN_NODENAME"), number(environment, "CMAN_VOTES"),
                number(environment, "CMAN_EXPECTEDVOTES"), environment.containsKey("CMAN_2NODE"),
                address(environment), number(environment, "CMAN_IP_PORT"));
    }

    /** Which node this is to be. */
    public LocalNode.Wish wish() {
        return nodeName.isEmpty() ? LocalNode.Wish.NONE : new LocalNode.Wish(nodeName, Optional.empty());
    }

    /** What membership needs of a configuration, with these in place of what it says. */
    public Settings settings(ClusterConfig config, NodeConfig node) {
        var configured = Settings.of(config, node);
        return configured.withVotes(votes.orElse(configured.votes()), expectedVotes.orElse(configured.expectedVotes()),
                twoNode || configured.twoNode());
    }

    private static Optional<String> text(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    private static Optional<Integer> number(Map<String, String> environment, String name) throws StartFailure {
        var text = text(environment, name);
        try {
            return text.map(Integer::valueOf);
        } catch (NumberFormatException none) {
            throw new StartFailure(ExitStatus.USAGE, name + "=" + text.orElse("") + ": not a number");
        }
    }

    private static Optional<InetAddress> address(Map<String, String> environment) throws StartFailure {
        var text = text(environment, "CMAN_MCAST_ADDR");
        try {
            return text.map(InetAddress::ofLiteral);
        } catch (IllegalArgumentException none) {
            throw new StartFailure(ExitStatus.USAGE, "CMAN_MCAST_ADDR=" + text.orElse("") + ": not an address");
        }
    }
}
