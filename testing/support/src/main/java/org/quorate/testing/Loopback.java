package org.quorate.testing;

import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * A network of loopback addresses that no other test on this machine has. A test can name a port there before anything
 * listens on it, open it again after closing it, and rely on a closed one to stay closed.
 */
public final class Loopback {
    /** The port to use. Linux gives none this low to a socket that asks for any, so those just above are free too. */
    public static final int PORT = 17400;

    /** The networks are 127.64.0.0/24 to 127.127.255.0/24. */
    private static final int FIRST = 64 * 256;
    private static final int NETWORKS = 64 * 256;
    /** A network belongs to the process that has bound the UDP port of this host in it. */
    private static final int CLAIM_HOST = 254;
    /** Never closed: a server that a failed test has left behind must not meet another test. */
    private static final List<DatagramSocket> CLAIMS = new ArrayList<>();

    private final String prefix;

    private Loopback(int network) {
        prefix = "127." + network / 256 + "." + network % 256 + ".";
    }

    /** A network that is the caller's until this process ends. */
    public static synchronized Loopback claim() {
        // Starting from the pid avoids the networks in which a killed process may have left servers.
        long start = ProcessHandle.current().pid() * 61 + CLAIMS.size();
        SocketException last = null;
        for (int i = 0; i < NETWORKS; i++) {
            var network = new Loopback(FIRST + (int) ((start + i) % NETWORKS));
            try {
                CLAIMS.add(new DatagramSocket(PORT, InetAddress.ofLiteral(network.prefix + CLAIM_HOST)));
                return network;
            } catch (SocketException taken) {
                last = taken;
            }
        }
        throw new UncheckedIOException("cannot bind UDP port " + PORT + " in any network of 127.64.0.0/10", last);
    }

    /** The address of a host, from 1 to 253, as text. */
    public String text(int host) {
        if (host < 1 || host >= CLAIM_HOST) {
            throw new IllegalArgumentException("there is no host " + host + "; use 1 to " + (CLAIM_HOST - 1));
        }
        return prefix + host;
    }

    /** The address of a host. */
    public InetAddress address(int host) {
        return InetAddress.ofLiteral(text(host));
    }

    /** The address of a host, with {@link #PORT}. */
    public InetSocketAddress socket(int host) {
        return new InetSocketAddress(address(host), PORT);
    }
}
