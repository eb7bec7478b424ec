package org.quorate.wire.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.wire.RefusedException;

/**
 * The attributes of the cluster and of its nodes, through the socket of this node's rgmanager, which tells them only to
 * root. An empty node means the cluster, whose attributes are stored. Those of a node end with its membership.
 */
public record AttributeClient(Path socket, String program) {
    /** The value; empty if there is none. */
    public String read(String node, String name) throws IOException {
        return exchange(new InternalRequest.ValueQuery(node, name));
    }

    /** Sets a value, or deletes it if it is empty. */
    public void write(String node, String name, String value) throws IOException {
        exchange(new InternalRequest.SetValue(node, name, value));
    }

    private String exchange(InternalRequest request) throws IOException {
        Optional<InternalReply> reply;
        try {
            reply = new InternalClient(socket, program).ask(request, Duration.ofMinutes(2));
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        } catch (IOException missing) {
            throw new IOException("rgmanager does not answer on this node; use another member, or run 'quorate start'",
                    missing);
        }
        return ((InternalReply.Value) reply.orElseThrow(() ->
                new IOException("rgmanager on this node is of an older release; finish the upgrade first"))).text();
    }
}
