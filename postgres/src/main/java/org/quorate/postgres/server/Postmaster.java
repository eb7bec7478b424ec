package org.quorate.postgres.server;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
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
    /** How long a server may take to answer a new connection. */
    private static final Duration ANSWER = Duration.ofSeconds(10);
    /** The same for one that a signal has stopped, which no load explains. */
    private static final Duration FROZEN = Duration.ofSeconds(2);
    private static final String PID_FILE = "postmaster.pid";
    private static final int LOOK_MILLIS = 200;
    private static final int SSL_REQUEST = 80877103;

    static Optional<Postmaster> of(Path data) {
        return last(data).filter(one -> one.process().serves(data));
    }

    private static Optional<Postmaster> last(Path data) {
        var lines = Stream.concat(TextFiles.read(data.resolve(PID_FILE)).lines(), Stream.generate(() -> ""))
                .limit(8).map(String::strip).toList();
        int port = lines.get(3).matches("[0-9]{1,5}") ? Integer.parseInt(lines.get(3)) : 0;
        return Proc.named(lines.getFirst()).map(process -> new Postmaster(process, port, Optional.of(lines.get(4))
                .filter(folder -> folder.matches("[^@].*"))
                .map(folder -> data.resolve(folder).resolve(".s.PGSQL." + port)), lines.get(7)));
    }

    /** For a server that has been killed. Its pid may be a zombie's or anybody's, which would block the next start. */
    static void removeLocks(Path data) throws IOException {
        for (var dead : last(data).filter(one -> one.socket().isPresent()).stream().toList()) {
            var lock = Path.of(dead.socket().orElseThrow() + ".lock");
            if (TextFiles.read(lock).startsWith(dead.process().pid() + "\n" + data + "\n")) {
                Files.delete(lock);
            }
        }
        Files.deleteIfExists(data.resolve(PID_FILE));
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
