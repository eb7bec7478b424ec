package org.quorate.fenced.alive;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP connection to one cmand process. It ends with that process, so a later start never answers on it.
 *
 * <p>It carries a byte at short intervals, which the other kernel acknowledges even while cmand hangs. The bytes that
 * are not acknowledged thus tell for how long the machine has been silent, and nobody has to wait for a timeout. They
 * are urgent data, which cmand never reads, so that every release can be at the other end.
 */
final class CmandConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CmandConnection.class);
    /** No machine boots as far as cmand within this time. */
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(2);
    private static final Duration BETWEEN_BYTES = Duration.ofMillis(50);
    /** The machine is silent if so many bytes are not acknowledged. TCP repeats a lost one sooner. */
    private static final int SILENT_BYTES = 6;
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp6"), Path.of("/proc/net/tcp"));
    private static final String ESTABLISHED = "01";

    private final Socket socket = new Socket();
    private final AtomicLong sent = new AtomicLong();

    /** Connects, and sends until the connection ends. */
    void hold(InetSocketAddress cmand) {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.connect(cmand, Math.toIntExact(CONNECT_LIMIT.toMillis()));
            while (!socket.isClosed()) {
                socket.sendUrgentData(0);
                sent.incrementAndGet();
                Thread.sleep(BETWEEN_BYTES);
            }
        } catch (IOException gone) {
            LOG.debug("no cmand answers at {}: {}", cmand, gone.getMessage());
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the process is there for so long from now on. Returns as soon as it is gone or silent. */
    boolean answersFor(Duration time) throws InterruptedException {
        // Counted in bytes, since a pause of this node says nothing about the other.
        long enough = sent.get() + time.dividedBy(BETWEEN_BYTES) + SILENT_BYTES;
        while (socket.isConnected() && !socket.isClosed()) {
            boolean over = sent.get() >= enough;
            if (unacknowledged().orElse(SILENT_BYTES) >= SILENT_BYTES) {
                return false;
            }
            if (over) {
                return true;
            }
            Thread.sleep(BETWEEN_BYTES);
        }
        return false;
    }

    /** The length of the send queue, which Java does not tell; empty if the connection has ended. */
    private OptionalLong unacknowledged() {
        for (var table : TABLES) {
            try (var lines = Files.lines(table)) {
                var queue = lines.map(line -> line.strip().split(" +", 6)).filter(this::isOwn)
                        .mapToLong(fields -> Long.parseLong(fields[4].split(":", 2)[0], 16)).findFirst();
                if (queue.isPresent()) {
                    return queue;
                }
            } catch (IOException missing) {
                LOG.debug("cannot read {}", missing.getMessage());
            }
        }
        return OptionalLong.empty();
    }

    /** The fields are the number of the line, both ends, the state and the queues. */
    private boolean isOwn(String[] fields) {
        return fields[1].endsWith(port(socket.getLocalPort())) && fields[3].equals(ESTABLISHED)
                && fields[2].endsWith(lastWord(socket.getInetAddress().getAddress()) + port(socket.getPort()));
    }

    /** The kernel prints an address as 32-bit numbers in the machine's byte order. */
    private static String lastWord(byte[] address) {
        return String.format(Locale.ROOT, "%08X",
                ByteBuffer.wrap(address).order(ByteOrder.nativeOrder()).getInt(address.length - Integer.BYTES));
    }

    private static String port(int number) {
        return String.format(Locale.ROOT, ":%04X", number);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failed) {
            LOG.debug("cannot close a connection to cmand: {}", failed.getMessage());
        }
    }
}
