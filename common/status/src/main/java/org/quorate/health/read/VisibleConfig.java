package org.quorate.health.read;

import java.io.IOException;
import org.quorate.daemon.ConfigInForce;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.system.Paths;
import org.quorate.wire.server.StatusSocket;

/** The active cluster.conf, as far as this user may see it. */
public final class VisibleConfig {
    private VisibleConfig() {}

    /**
     * The whole file for root, and its outline for other users.
     *
     * @throws IOException if ccsd does not answer, and the file cannot be read instead
     */
    public static byte[] document(Paths paths, String program) throws IOException {
        var socket = StatusSocket.of(paths, "ccsd");
        if (socket.equals(paths.socket("ccsd"))) {
            return new ConfigInForce(paths, program, _ -> { }).document();
        }
        try (var ccsd = CcsClient.at(socket, program)) {
            return ccsd.outline().document();
        }
    }
}
