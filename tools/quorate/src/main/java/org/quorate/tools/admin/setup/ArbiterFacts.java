package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.setup.NameView;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.wire.arbiter.ArbiterKey;

/**
 * The state of the arbiter's machine before the setup, and the rules for whether it can serve the planned cluster.
 *
 * @param host what {@link #script} printed there
 */
record ArbiterFacts(NodeFacts host) {
    /** The server needs a moment before it listens. */
    private static final String REACH_ARBITER = """
            end=$(($(date +%%s) + 10))
            until [ "$(echo %1$s | quorate probe-ports %2$d/tcp)" = %3$s ]; do
                [ $(date +%%s) -lt $end ] || { echo cannot reach %1$s on TCP port %2$d >&2; exit 1; }
                sleep 0.5
            done
            """;

    /** Fails unless these nodes can connect to the arbiter. */
    static void requireWay(List<String> nodes, ArbiterAddress arbiter, NodeSteps steps) throws IOException {
        steps.begin("Checking the way to the arbiter");
        var reached = steps.runOn(nodes,
                REACH_ARBITER.formatted(NodeShell.quoted(arbiter.host()), arbiter.port(), PortProbe.READY), "");
        steps.require(NodeSteps.failures(reached,
                _ -> "; open its firewall, as with 'quorate open-firewall --arbiter " + arbiter + "',"
                        + " and check that quorate-arbiter listens there"));
    }

    static String script(String cluster) {
        return """
                echo "user=$(id -u)"
                echo "version=$(quorate-arbiter -V 2>/dev/null)"
                echo "key=$(quorate-arbiter key -- %s 2>/dev/null)"
                """.formatted(NodeShell.quoted(cluster));
    }

    /** Each is one line that ends with a remedy. */
    List<String> problems(Preflight preflight) {
        if (!host.value("user").equals("0")) {
            return List.of(host + ": not logged in as root; run the setup as root");
        } else if (host.value("version").isEmpty()) {
            return List.of(host + ": quorate-arbiter does not run; install its package");
        }
        var problems = new ArrayList<String>();
        for (var node : preflight.nodes()) {
            String address = node.names().addressOf(host.node());
            if (address.isEmpty()) {
                problems.add(node + ": " + host + " does not resolve; correct /etc/hosts or DNS");
            } else if (NameView.isLoopback(address) || node.names().has(address)) {
                problems.add(node + ": the arbiter " + host + " is this node; name a machine outside the cluster");
            }
        }
        keyProblem(preflight).ifPresent(problems::add);
        return problems;
    }

    /** The name alone does not show that an enrolled cluster is this one, so setup never fetches an existing key. */
    private Optional<String> keyProblem(Preflight preflight) {
        var enrolled = ArbiterKey.parse(host.value("key")).map(ArbiterKey::line);
        var onNodes = preflight.existingFile(ArbiterKey.FILE);
        String name = preflight.plan().name();
        if (onNodes.isEmpty()) {
            return enrolled.map(_ -> host + ": already serves a cluster named " + name + "; choose another name, or if"
                    + " that cluster is gone, run 'quorate-arbiter remove " + name + "' there");
        }
        var theirs = ArbiterKey.parse(new String(onNodes.get(), UTF_8)).map(ArbiterKey::line);
        return enrolled.isPresent() && enrolled.equals(theirs) ? Optional.empty() : Optional.of(host
                + ": does not know the nodes' /etc/cluster/" + ArbiterKey.FILE + "; name the arbiter that made it, or"
                + " remove it on all nodes");
    }
}
