package org.quorate.protocol.rgmanager;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.protocol.LocalDaemon;
import org.quorate.wire.Asks;
import org.quorate.wire.RefusedException;

/**
 * The attributes of the cluster and of its nodes, through the socket of this node's rgmanager, which tells them only to
 * root. An empty node means the cluster, whose attributes are stored. Those of a node end with its membership.
 */
public record AttributeClient(Path socket, String program) {
    /** In place of a node: the cluster's values that are not stored. They last as long as it has quorum. */
    public static final String PASSING = "*";

    /** The value; empty if there is none. */
    public String read(String node, String name) throws IOException {
        return exchange(new RgRequest.ValueQuery(node, name));
    }

    /** Sets a value, or deletes it if it is empty. */
    public void write(String node, String name, String value) throws IOException {
        exchange(new RgRequest.SetValue(node, name, value));
    }

    private String exchange(Asks<RgReply.Value> request) throws IOException {
        Optional<RgReply.Value> reply;
        try {
            reply = new LocalDaemon<>(socket, RgProtocol.LOCAL, program).ask(request, Duration.ofMinutes(2));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        } catch (IOException missing) {
            throw new IOException("rgmanager does not answer on this node; use another member, or run 'quorate start'",
                    missing);
        }
        return reply.orElseThrow(() -> new IOException("rgmanager on this node has ended")).text();
    }
}
