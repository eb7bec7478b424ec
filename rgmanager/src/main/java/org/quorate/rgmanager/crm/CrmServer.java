package org.quorate.rgmanager.crm;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.quorate.system.ChildProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the shell client that agents run as {@code crm_attribute} and its like. A shell cannot use a socket, so they
 * meet in a directory that only root can enter:
 *
 * <ul>
 * <li>{@code PID.request}: the command, the resource and the arguments, each ended by a NUL.
 * <li>{@code PID.answer}: a FIFO that the client holds open for the answer.
 * <li>{@code requests}: a FIFO to which the client then writes its PID, in one atomic write.
 * <li>{@code alive}: a FIFO that the server holds open and never writes. A client sees its end when the server dies.
 * </ul>
 */
public final class CrmServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CrmServer.class);
    private static final String DIRECTORY = "crm";
    private static final int MAX_REQUEST_BYTES = 16 * 1024;
    private static final Duration MKFIFO_LIMIT = Duration.ofSeconds(30);

    private final Path directory;
    private final ClusterAccess access;
    private final FileChannel requests;
    private final FileChannel alive;

    private CrmServer(Path directory, ClusterAccess access, FileChannel requests, FileChannel alive) {
        this.directory = directory;
        this.access = access;
        this.requests = requests;
        this.alive = alive;
    }

    /**
     * Starts to answer, in place of an earlier server that may have crashed.
     *
     * @param runDirectory such as {@code /run/cluster}; the server uses {@code crm} below it
     */
    public static CrmServer start(Path runDirectory, ClusterAccess access) throws IOException {
        Path directory = runDirectory.resolve(DIRECTORY);
        // Prepared under another name, so that no client finds a FIFO missing or unattended.
        Path fresh = runDirectory.resolve(DIRECTORY + ".new");
        remove(fresh);
        remove(directory);
        Files.createDirectories(runDirectory);
        var rootOnly = PosixFilePermissions.fromString("rwx------");
        Files.createDirectory(fresh, PosixFilePermissions.asFileAttribute(rootOnly));
        makeFifos(fresh);
        var server = new CrmServer(directory, access, FileChannel.open(fresh.resolve("requests"), READ, WRITE),
                FileChannel.open(fresh.resolve("alive"), READ, WRITE));
        try {
            Files.move(fresh, directory);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        // A read from a FIFO would occupy a carrier of virtual threads for good.
        Thread.ofPlatform().daemon().name("crm-requests").start(server::listen);
        return server;
    }

    /**
     * The variables with which an agent finds the commands, and the commands find the server.
     *
     * @param commandDirectory holds the client under each command's name
     * @param path             the PATH that the agent would have otherwise
     */
    public static Map<String, String> environment(Path runDirectory, Path commandDirectory, String path) {
        String commands = commandDirectory.toAbsolutePath().toString();
        return Map.of("HA_SBIN_DIR", commands, "PATH", commands + ":" + path,
                "QUORATE_CRM", runDirectory.resolve(DIRECTORY).toAbsolutePath().toString());
    }

    /** Calls that are under way fail at once. */
    @Override
    public void close() {
        try (requests; alive) {
            remove(directory);
        } catch (IOException e) {
            LOG.debug("cannot remove {}: {}", directory, e.toString());
        }
    }

    private void listen() {
        // Not a Reader: on a FileChannel it waits until its buffer is full.
        var buffer = ByteBuffer.allocate(1024);
        var line = new StringBuilder();
        try {
            while (requests.read(buffer.clear()) >= 0) {
                line.append(US_ASCII.decode(buffer.flip()));
                for (int end = line.indexOf("\n"); end >= 0; end = line.indexOf("\n")) {
                    String pid = line.substring(0, end);
                    line.delete(0, end + 1);
                    if (pid.matches("[0-9]{1,10}")) {
                        Thread.ofVirtual().name("crm-call-" + pid).start(() -> serve(pid));
                    }
                }
            }
        } catch (IOException e) {
            if (alive.isOpen()) {
                LOG.error("cannot read {}/requests: {}; agents' crm commands fail until rgmanager is restarted",
                        directory, e.toString());
                close();
            }
        }
    }

    private void serve(String pid) {
        Path request = directory.resolve(pid + ".request");
        Path answer = directory.resolve(pid + ".answer");
        try (var client = openForWriting(answer)) {
            byte[] bytes;
            try (var in = Files.newInputStream(request)) {
                bytes = in.readNBytes(MAX_REQUEST_BYTES + 1);
            }
            Files.delete(request);
            Files.delete(answer);
            Channels.newOutputStream(client).write(answer(bytes).encoded().getBytes(UTF_8));
        } catch (IOException e) {
            LOG.debug("the crm command with pid {} is gone: {}", pid, e.toString());
        }
    }

    private Answer answer(byte[] request) {
        if (request.length > MAX_REQUEST_BYTES) {
            return Answer.failure(Answer.USAGE, "the arguments exceed " + MAX_REQUEST_BYTES + " bytes");
        }
        try {
            var words = List.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(request)).toString().split("\0", -1));
            return new Call(words.get(0), words.get(1), words.subList(2, words.size() - 1)).answer(access);
        } catch (CharacterCodingException _) {
            return Answer.failure(Answer.USAGE, "the arguments are not UTF-8");
        } catch (RuntimeException e) {
            LOG.warn("a crm command of an agent failed", e);
            return Answer.failure(Answer.FAILED, "rgmanager could not answer; see its log");
        }
    }

    /** Does not wait for a reader. If the client was killed, the write fails instead. */
    private static FileChannel openForWriting(Path fifo) throws IOException {
        try (var _ = FileChannel.open(fifo, READ, WRITE)) {
            return FileChannel.open(fifo, WRITE);
        }
    }

    private static void makeFifos(Path directory) throws IOException {
        var mkfifo = new ProcessBuilder("mkfifo", "requests", "alive").directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            if (ChildProcess.start(mkfifo).await(MKFIFO_LIMIT).orElse(-1) != 0) {
                throw new IOException("mkfifo failed in " + directory);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while making FIFOs in " + directory);
        }
    }

    /** Renames it first, so that clients cannot add files meanwhile. */
    private static void remove(Path directory) throws IOException {
        Path old = directory.resolveSibling(DIRECTORY + ".old");
        delete(old);
        if (Files.exists(directory)) {
            delete(Files.move(directory, old));
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (var files = Files.newDirectoryStream(directory)) {
                for (Path file : files) {
                    Files.deleteIfExists(file);
                }
            }
            Files.delete(directory);
        }
    }
}
