package org.quorate.cman.group;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.quorate.event.ClusterEvent.HostProbed.Answer;

/**
 * Finds out how much of a silent node still runs, for the record only. A kernel accepts a connection by itself, but
 * only the program behind the port closes it again. Once the node is fenced, nobody can tell any more.
 */
final class HostProbe {
    private HostProbe() {}

    /** Connects, sends nothing, and waits at most so long in all. */
    static Answer of(InetSocketAddress server, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        try (var socket = new Socket()) {
            // The other half is for the program, which is slow on a busy machine.
            socket.connect(server, Math.clamp(limit.toMillis() / 2, 1, Integer.MAX_VALUE));
            return afterConnecting(socket, Math.clamp((end - System.nanoTime()) / 1_000_000, 1, Integer.MAX_VALUE));
        } catch (ConnectException refused) {
            return Answer.REFUSED;
        } catch (IOException none) {
            return Answer.NONE;
        }
    }

    private static Answer afterConnecting(Socket socket, int limitMillis) {
        try {
            socket.setSoTimeout(limitMillis);
            socket.shutdownOutput();
            var _ = socket.getInputStream().read();
            return Answer.CCSD;
        } catch (SocketTimeoutException standing) {
            return Answer.KERNEL_ONLY;
        } catch (IOException reset) {
            // So ends a connection that nobody has accepted, when its server is killed.
            return Answer.NONE;
        }
    }
}
