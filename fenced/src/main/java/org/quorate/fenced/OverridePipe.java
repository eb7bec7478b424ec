package org.quorate.fenced;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The named pipe by which RHCS's {@code fence_ack_manual}, that of the package fence-agents too, says that a node is
 * off: {@code override_path} of cluster.conf.
 *
 * <p>It is there as long as fenced is, so that the command never waits for it: a forgotten one would vouch for a later
 * failure. What it says is judged as if our own command had said it at that moment.
 */
final class OverridePipe implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(OverridePipe.class);
    private static final int LONGEST_NAME = 254;
    private static final long BETWEEN_QUESTIONS_MILLIS = 200;

    private final Path pipe;
    private final Path socket;
    private volatile boolean closed;

    private OverridePipe(Path pipe, Path socket) {
        this.pipe = pipe;
        this.socket = socket;
    }

    /** Makes the pipe and listens; without one, our own command is left, and the log says so. */
    static OverridePipe open(Paths paths, String where) {
        var opened = new OverridePipe(paths.at(where), paths.socket("fenced"));
        try {
            opened.make();
            Thread.ofPlatform().daemon().name("override-pipe").start(opened::listen);
        } catch (IOException impossible) {
            LOG.warn("{}: cannot open the override pipe: {}; use Quorate's fence_ack_manual, not the one from"
                    + " fence-agents", opened.pipe,
                    impossible.getMessage());
        }
        return opened;
    }

    /** Always a new one: whoever still waits to write into an old one is never heard. */
    private void make() throws IOException {
        Files.createDirectories(pipe.getParent());
        if (Files.isRegularFile(pipe) && Files.size(pipe) > 0 || Files.isDirectory(pipe)) {
            throw new IOException("the path exists and is not a pipe");
        }
        Files.deleteIfExists(pipe);
        try {
            var made = new ProcessBuilder(List.of("mkfifo", "-m", "600", pipe.toString())).redirectErrorStream(true)
                    .start();
            if (!made.waitFor(10, TimeUnit.SECONDS) || made.exitValue() != 0) {
                throw new IOException(new String(made.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }

    private void listen() {
        while (!closed) {
            // Opening waits for a writer, and the end comes when all writers are gone.
            try (var lines = Files.newBufferedReader(pipe, StandardCharsets.ISO_8859_1)) {
                for (var line = lines.readLine(); line != null && !closed; line = lines.readLine()) {
                    said(line.strip());
                }
            } catch (IOException ended) {
                LOG.warn("{}: {}; no longer reading the override pipe", pipe, ended.getMessage());
                return;
            }
        }
    }

    private void said(String node) {
        if (!node.isEmpty() && node.length() <= LONGEST_NAME) {
            Thread.ofVirtual().name("override-" + node).start(() -> vouch(node));
        }
    }

    /** For the failure of this moment, or for none: the connection is the word. */
    private void vouch(String node) {
        try (var fenced = FenceClient.at(socket, "fence_ack_manual")) {
            while (!isHeard(fenced, node)) {
                Thread.sleep(BETWEEN_QUESTIONS_MILLIS);
            }
        } catch (RefusedException refused) {
            LOG.warn("{}: ignoring the manual override for {}: {}", pipe, node,
                    refused.getMessage());
        } catch (IOException gone) {
            LOG.debug("fenced is exiting: {}", gone.getMessage());
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isHeard(FenceClient fenced, String node) throws IOException, RefusedException {
        try {
            fenced.acknowledge(node, "by fence_ack_manual of fence-agents");
            return true;
        } catch (RefusedException refused) {
            if (refused.refused().code().equals("not-tried")) {
                return false;
            }
            throw refused;
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        // Whoever listens waits for a writer: be one. Opened for both, it does not wait itself.
        if (Files.exists(pipe)) {
            Files.newByteChannel(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE).close();
            Files.deleteIfExists(pipe);
        }
    }
}
