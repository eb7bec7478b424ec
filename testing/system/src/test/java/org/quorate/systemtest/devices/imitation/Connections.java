package org.quorate.systemtest.devices.imitation;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** TCP servers that last as long as the program, with a thread for each connection. */
final class Connections {
    /** The dialogue on one connection, which is closed afterwards. */
    interface Dialogue {
        void hold(Socket caller) throws IOException;
    }

    private Connections() {}

    /** Serves a free port of the loopback address, and returns the path by which bash connects to it. */
    static String serveBash(Dialogue dialogue) throws IOException {
        var server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
        serve(server, dialogue);
        return "/dev/tcp/127.0.0.1/" + server.getLocalPort();
    }

    static void serve(ServerSocket server, Dialogue dialogue) {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket caller = server.accept();
                    Thread.startVirtualThread(() -> hold(dialogue, caller));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    static BufferedReader lines(Socket caller) throws IOException {
        return new BufferedReader(new InputStreamReader(caller.getInputStream(), StandardCharsets.US_ASCII));
    }

    private static void hold(Dialogue dialogue, Socket caller) {
        try (caller) {
            dialogue.hold(caller);
        } catch (IOException e) {
            System.err.println("a connection has ended: " + e.getMessage());
        }
    }
}
