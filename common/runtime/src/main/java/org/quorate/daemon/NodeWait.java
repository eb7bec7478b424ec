package org.quorate.daemon;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LinkAddresses;
import org.quorate.config.host.LocalHost;
import org.quorate.config.host.LocalNode;
import org.quorate.system.StateLine;
import org.quorate.system.WaitNote;
import org.quorate.time.Clock;
import org.quorate.wire.server.LinkListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait for this node's name and address. After a power cut, the name server, DHCP or the switch may come later than
 * the node. Only a host that has run as a configured node waits; anywhere else the cause is more likely a mistake.
 */
public final class NodeWait {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWait.class);
    private static final Duration RETRY = Duration.ofMillis(500);
    /** Without systemd the wait holds up the boot, so it must end. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private NodeWait() {}

    /**
     * Finds this node, and records its name for the next start.
     *
     * @throws StartFailure when this host is none of the cluster's, or its address does not come in time
     */
    public static ThisNode await(Context context, ClusterConfig config, LocalNode.Wish wish) throws StartFailure {
        var stored = new StateLine(context.paths().stateFolder().resolve("nodename"));
        String last = stored.read();
        boolean known = config.node(last).isPresent() && wish.nodeName().orElse(last).equals(last);
        ThisNode node;
        try {
            node = known ? retry(context, config, wish, last) : ThisNode.find(config, wish);
        } finally {
            note(context, Optional.empty());
        }
        try {
            stored.write(node.node().name());
        } catch (IOException failed) {
            LOG.warn("{}: cannot write: {}; the next start will not wait for the network", stored.file(),
                    failed.getMessage());
        }
        return node;
    }

    private static void note(Context context, Optional<String> wait) {
        var note = new WaitNote(context.paths());
        try {
            if (wait.isPresent()) {
                note.write(wait.get());
            } else {
                note.remove();
            }
        } catch (IOException failed) {
            LOG.debug("cannot tell the commands of the wait: {}", failed.getMessage());
        }
    }

    private static ThisNode retry(Context context, ClusterConfig config, LocalNode.Wish wish, String name)
            throws StartFailure {
        var end = Clock.MONOTONIC.now().plus(LIMIT);
        String reported = "";
        while (true) {
            try {
                return ThisNode.find(config, wish);
            } catch (StartFailure missing) {
                var bySecond = onSecondLink(config, name);
                if (bySecond.isPresent()) {
                    LOG.info("this node is {}: this host has the address of its altname, but not yet {}", name,
                            bySecond.get().address().getHostAddress());
                    return bySecond.get();
                }
                if (!missing.getMessage().equals(reported)) {
                    reported = missing.getMessage();
                    context.reportWait("waiting for the network: " + reported);
                    note(context, Optional.of(context.name() + " waits for the network: " + reported));
                }
                if (!context.extendStart() && end.isBefore(Clock.MONOTONIC.now()) || Daemon.endsWithin(RETRY)) {
                    throw missing;
                }
            }
        }
    }

    /** The node with its missing first address, if this host has its second. Daemons bind the first when it comes. */
    private static Optional<ThisNode> onSecondLink(ClusterConfig config, String name) {
        if (!LinkAddresses.areConfigured(config.nodes())) {
            return Optional.empty();
        }
        var node = config.node(name).orElseThrow();
        try {
            var own = LinkAddresses.NONE.resolve(List.of(node), LocalHost.ofSystem()).node(node.name()).orElseThrow();
            return own.second().filter(LinkListener::canBind).flatMap(_ -> own.first())
                    .filter(first -> !first.isLoopbackAddress() && !first.isAnyLocalAddress())
                    .map(first -> new ThisNode(node, first));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }
}
