package org.quorate.dlm.sysfs;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.quorate.system.CLibrary.call;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import org.quorate.system.Descriptors;

/**
 * Tests a TCP port without its listener's knowledge: the handshake's last packet is held back, and a reset takes its
 * place.
 *
 * <p>A whole connection would disturb the kernel's lock manager. It takes one from a known address for that node's own.
 * After one from an unknown address, it leaves the connections that are queued behind it unaccepted.
 */
final class PortProbe {
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_CLOEXEC = 02000000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_LINGER = 13;
    private static final int SO_SNDTIMEO = 21;
    private static final int SO_MARK = 36;
    private static final int IPPROTO_TCP = 6;
    /** Without it, Linux delays the packet by 200 ms. Java's option of this name is set at another level. */
    private static final int TCP_QUICKACK = 12;
    private static final long LIMIT_SECONDS = 3;

    private PortProbe() {}

    /** Blocks for up to 3 s. */
    static boolean isOpen(InetAddress from, InetAddress to, int port) {
        int socket = call("socket", SocketAddresses.familyOf(to), SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (socket < 0) {
            return false;
        }
        try (var arena = Arena.ofConfined()) {
            var source = arena.allocateFrom(JAVA_BYTE, SocketAddresses.of(from, 0));
            var target = arena.allocateFrom(JAVA_BYTE, SocketAddresses.of(to, port));
            // Only an ordinary user is refused the mark.
            var _ = set(socket, SOL_SOCKET, SO_MARK, arena.allocateFrom(JAVA_INT, PortFilter.MARK));
            return set(socket, IPPROTO_TCP, TCP_QUICKACK, arena.allocateFrom(JAVA_INT, 0))
                    && set(socket, SOL_SOCKET, SO_LINGER, arena.allocateFrom(JAVA_INT, 1, 0))
                    && set(socket, SOL_SOCKET, SO_SNDTIMEO, arena.allocateFrom(JAVA_LONG, LIMIT_SECONDS, 0))
                    && call("bind", socket, source.address(), source.byteSize()) == 0
                    && call("connect", socket, target.address(), target.byteSize()) == 0;
        } finally {
            Descriptors.close(socket);
        }
    }

    private static boolean set(int socket, int level, int option, MemorySegment value) {
        return call("setsockopt", socket, level, option, value.address(), value.byteSize()) == 0;
    }
}
