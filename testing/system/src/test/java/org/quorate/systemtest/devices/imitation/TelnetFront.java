package org.quorate.systemtest.devices.imitation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.quorate.demo.site.BladeCenter;

/** The demo's BladeCenter. A slow one is late with its first prompt, and a busy one hangs up. */
final class TelnetFront {
    /** The site has a module of its own on port 23 of every address. */
    static final int PORT = 2323;

    private TelnetFront() {}

    static void start(Device device) throws IOException {
        Connections.serve(new ServerSocket(PORT, 0, InetAddress.getByName(device.address())),
                caller -> serve(device, caller));
    }

    private static void serve(Device device, Socket caller) throws IOException {
        caller.setSoTimeout((int) Device.IDLE_LIMIT.toMillis());
        // The session lasts as long as the connection.
        if (device.admit(caller, Duration.ofDays(1))) {
            try {
                device.delayLogin();
                BladeCenter.serve(caller, device, Device.USER, device.password());
            } finally {
                device.logOut(caller);
            }
        }
    }
}
