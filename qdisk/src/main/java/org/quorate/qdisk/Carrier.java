package org.quorate.qdisk;

import java.net.NetworkInterface;
import java.net.SocketException;

/** Whether this node has any network. That decides a split for a cluster without heuristics. */
final class Carrier {
    private Carrier() {}

    /** Whether an interface with an address is up and running, loopback aside; also if that cannot be read. */
    static boolean isPresent() {
        try {
            for (var link : NetworkInterface.networkInterfaces().toList()) {
                if (!link.isLoopback() && link.isUp()) {
                    return true;
                }
            }
            return false;
        } catch (SocketException unknown) {
            return true;
        }
    }
}
