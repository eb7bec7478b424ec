package org.quorate.dlm;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Ports for tests whose nodes listen on several loopback addresses. */
public final class FreePort {

    private FreePort() {}

    /** A port that is free on all addresses. The probe does not listen. */
    public static int find() throws IOException {
        try (var free = new Socket()) {
            free.bind(new InetSocketAddress(0));
            return free.getLocalPort();
        }
    }
}
