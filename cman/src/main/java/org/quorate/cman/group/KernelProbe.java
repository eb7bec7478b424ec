package org.quorate.cman.group;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A quick test of whether another host's kernel runs. A kernel accepts or refuses a connection by itself, however slow
 * its processes are. The answer is taken from this host's kernel, so a slow caller does not miss it either.
 */
final class KernelProbe implements AutoCloseable {
    /** The time after which a host that has not answered counts as unreachable. */
    static final Duration LIMIT = Duration.ofMillis(400);
    /** TCP would repeat a lost packet only after a second. Earlier tries stay open, for a long round trip. */
    private static final int TRIES = 3;

    private final List<SocketChannel> tries = new ArrayList<>();
    private boolean refused;

    private KernelProbe() {}

    /** Whether there is an answer at any of these addresses; true also if this host has no sockets left. */
    static boolean answers(List<InetSocketAddress> addresses) throws InterruptedException {
        try (var probe = new KernelProbe()) {
            for (int i = 0; i < TRIES; i++) {
                for (var address : addresses) {
                    probe.connect(address);
                }
                Thread.sleep(LIMIT.dividedBy(TRIES));
                if (probe.isAnswered()) {
                    return true;
                }
            }
            return false;
        } catch (IOException noSocket) {
            return true;
        }
    }

    private void connect(InetSocketAddress address) throws IOException {
        var channel = SocketChannel.open();
        tries.add(channel);
        channel.configureBlocking(false);
        try {
            channel.connect(address);
        } catch (IOException failed) {
            refused |= failed instanceof ConnectException;
        }
    }

    private boolean isAnswered() {
        return refused || tries.stream().anyMatch(KernelProbe::isAnswered);
    }

    private static boolean isAnswered(SocketChannel channel) {
        try {
            return channel.finishConnect();
        } catch (IOException failed) {
            return failed instanceof ConnectException;
        }
    }

    @Override
    public void close() throws IOException {
        for (var channel : tries) {
            channel.close();
        }
    }
}
