package org.quorate.daemon;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Messages;
import org.quorate.wire.Protocol;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.quorate.wire.peer.ClusterKeyException;
import org.quorate.wire.peer.KeyFiles;
import org.quorate.wire.peer.Keyring;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The local socket on which ccsd has a daemon read the cluster keys again. No key travels over it. */
public final class KeySocket {
    /** The code of the refusal by a daemon whose current key is no longer on the disk. */
    public static final String REPLACED = "EKEYREJECTED";
    /** The code of the refusal for a daemon that runs without this socket. */
    public static final String UNSUPPORTED = "ENOTSUP";

    private static final Logger LOG = LoggerFactory.getLogger(KeySocket.class);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
    private static final Protocol<Reload, Reloaded, Void> PROTOCOL = new Protocol<>(
            new Messages<Reload>().with(1, Reload.class), new Messages<Reloaded>().with(1, Reloaded.class),
            new Messages<>());

    /**
     * The request.
     *
     * @param force whether the daemon is to give up its current key, which cuts it off from all who keep that
     */
    public record Reload(boolean force) {}

    /** The reply; see {@link Keyring#isOldKeyNeeded}. */
    public record Reloaded(boolean oldKeyNeeded) {}

    private KeySocket() {}

    static Path path(Paths paths, String daemon) {
        return paths.socket(daemon + "-key");
    }

    /** Opens the socket. A daemon does so before it opens its main socket. */
    public static Closeable open(Paths paths, String daemon, Keyring keys) throws IOException {
        var files = new KeyFiles(paths.authKey());
        var server = FrameServer.open(LocalAcceptor.at(path(paths, daemon)), PROTOCOL, Hello.of(daemon),
                (session, id, request) -> {
                    try {
                        read(files, keys, daemon, request.force());
                        session.reply(id, new Reloaded(keys.isOldKeyNeeded()));
                    } catch (RefusedException refused) {
                        session.refuse(id, refused.refused());
                    }
                });
        try {
            // ccsd may have taken steps since the keys were read, and found nobody to tell.
            read(files, keys, daemon, true);
        } catch (RefusedException unusable) {
            server.close();
            throw new IOException(unusable.getMessage(), unusable);
        }
        return server;
    }

    private static void read(KeyFiles files, Keyring keys, String daemon, boolean force) throws RefusedException {
        synchronized (keys) {
            try {
                var stored = files.read();
                if (!force && !stored.all().contains(keys.held().current())) {
                    throw new RefusedException(new Refused(REPLACED, files.authKey() + " is not the key that " + daemon
                            + " runs with", "copy the file back from another member"));
                }
                if (!stored.equals(keys.held())) {
                    keys.replace(stored);
                    LOG.info("the cluster key is {}{}", stored.current().id(), stored.all().size() == 1 ? ""
                            : "; " + (stored.switched() ? stored.oldest() : stored.newest()).id() + " is accepted too");
                }
            } catch (ClusterKeyException unusable) {
                throw new RefusedException(new Refused("ENOKEY", unusable.getMessage()));
            }
        }
    }

    /**
     * Returns when a daemon uses the keys on the disk. One that does not run reads them when it starts.
     *
     * @throws RefusedException if it cannot use them
     * @throws IOException      if it runs, but does not answer
     */
    public static Reloaded reload(Paths paths, String daemon, boolean force) throws IOException, RefusedException {
        // In this order, because a starting daemon opens them in the other.
        boolean runs = listens(paths.socket(daemon));
        var socket = path(paths, daemon);
        if (!listens(socket)) {
            if (runs) {
                throw new RefusedException(new Refused(UNSUPPORTED, daemon + " was started with secauth off",
                        "restart the cluster software of that node first"));
            }
            return new Reloaded(false);
        }
        try (var client = FrameClient.local(socket, PROTOCOL, Hello.of("ccsd"), FrameClient.Listener.none())) {
            return client.call(new Reload(force), ANSWER_LIMIT);
        } catch (IOException silent) {
            throw new IOException(daemon + " does not answer: " + silent.getMessage(), silent);
        }
    }

    /** Whether a process listens on a local socket. */
    public static boolean listens(Path socket) throws IOException {
        if (!Files.exists(socket)) {
            return false;
        }
        try (var probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            // Without blocking: the queue of a stopped daemon may be full.
            probe.configureBlocking(false);
            probe.connect(UnixDomainSocketAddress.of(socket));
            return true;
        } catch (ConnectException killed) {
            return false;
        }
    }
}
