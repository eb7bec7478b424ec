package org.quorate.postgres.server;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.postgres.host.Proc;
import org.quorate.postgres.host.TextFiles;

/**
 * The main process of a server, with the lines of its pid file.
 *
 * @param socket empty if it has none that Java can use, or not yet
 * @param status such as {@code starting}, {@code ready} or {@code stopping}
 */
record Postmaster(Proc process, int port, Optional<Path> socket, String status) {
    static final String PID_FILE = "postmaster.pid";

    /** How long a server may take to answer a new connection. */
    private static final Duration ANSWER = Duration.ofSeconds(10);
    /** The same for one that a signal has stopped, which no load explains. */
    private static final Duration FROZEN = Duration.ofSeconds(2);
    private static final int LOOK_MILLIS = 200;
    private static final int SSL_REQUEST = 80877103;

    static Optional<Postmaster> of(Path data) {
        var lines = Stream.concat(TextFiles.read(data.resolve(PID_FILE)).lines(), Stream.generate(() -> ""))
                .limit(8).map(String::strip).toList();
        int port = lines.get(3).matches("[0-9]{1,5}") ? Integer.parseInt(lines.get(3)) : 0;
        return Proc.named(lines.getFirst()).filter(process -> process.serves(data))
                .map(process -> new Postmaster(process, port, socket(data, lines.get(4), port), lines.get(7)));
    }

    /** The file of the socket in one of {@code unix_socket_directories}. An abstract socket has none. */
    static Optional<Path> socket(Path data, String folder, int port) {
        return folder.matches("[^@].*") ? Optional.of(data.resolve(folder).resolve(".s.PGSQL." + port))
                : Optional.empty();
    }

    /** False if it leaves a new connection unanswered while it runs. That needs no login, and no free connection. */
    boolean answers(Path data) {
        long began = System.nanoTime();
        while (socket.isPresent() && of(data).filter(now -> !now.status().equals("stopping")).isPresent()) {
            try (var connection = new UnixSocket(socket.get())) {
                connection.getOutputStream().write(ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST).array());
                connection.setSoTimeout(LOOK_MILLIS);
                return awaitAnswer(connection, began);
            } catch (IOException _) {
                if (isOverdue(began)) {
                    return false;
                }
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            }
        }
        return true;
    }

    private boolean awaitAnswer(UnixSocket connection, long began) throws IOException {
        while (!isOverdue(began)) {
            try {
                connection.getInputStream().read();
                return true;
            } catch (SocketTimeoutException _) {
                continue;
            }
        }
        return false;
    }

    private boolean isOverdue(long began) {
        return System.nanoTime() - began > (process.state() == 'T' ? FROZEN : ANSWER).toNanos();
    }
}
