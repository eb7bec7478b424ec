package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.util.Base64;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.peer.ClusterKey;

/** Writes the keys and cluster.conf on the nodes that lack them. No file is ever replaced. */
record NodeFiles(NodeSteps steps, Preflight preflight) {
    /** A link, unlike a rename, never replaces a file that appeared in the meantime. */
    private static final String WRITE = """
            set -e
            mkdir -p /etc/cluster && cd /etc/cluster
            new=$(mktemp .setup.XXXXXX)
            trap 'rm -f $new' EXIT
            base64 -d > $new
            [ $(wc -c < $new) = %d ]
            chmod %s $new
            sync $new
            ln $new %s
            sync .
            """;

    /** A cluster key is generated if no node has one. */
    void writeAll(byte[] configuration) throws IOException {
        var arbiterKey = preflight.existingFile(ArbiterKey.FILE);
        if (arbiterKey.isPresent()) {
            write(ArbiterKey.FILE, "400", arbiterKey.get());
        }
        write(Preflight.KEY, "400", preflight.existingFile(Preflight.KEY).orElseGet(ClusterKey::generate));
        write(Preflight.CONFIGURATION, "600", configuration);
    }

    void write(String file, String mode, byte[] bytes) throws IOException {
        var nodes = preflight.nodes().stream().filter(node -> node.file(file).isEmpty()).map(NodeFacts::node).toList();
        if (nodes.isEmpty()) {
            steps.say("Keeping /etc/cluster/" + file);
        } else if (steps.isChanging()) {
            steps.change("Writing /etc/cluster/" + file, nodes, WRITE.formatted(bytes.length, mode, file),
                    Base64.getEncoder().encodeToString(bytes));
        } else {
            steps.say("Would write /etc/cluster/" + file + " on " + String.join(", ", nodes));
        }
    }
}
