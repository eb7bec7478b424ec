package org.quorate.health.read;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.quorate.wire.Asks;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Protocol;
import org.quorate.wire.RefusedException;

/** A connection to a local daemon that is opened when it is needed, and again after a failure. */
final class DaemonLink<Q, R, E> implements Closeable {
    /** A daemon that hangs is left alone for this long, so that it does not delay every status. */
    private static final Duration REST = Duration.ofSeconds(10);

    private final Path socket;
    private final Protocol<Q, R, E> protocol;
    private final StatusReader.Options options;
    private final Optional<Q> subscription;
    private FrameClient<Q, R, E> client;
    /** The {@link System#nanoTime} at which the latest request timed out; empty if it did not. */
    private Optional<Long> hungAt = Optional.empty();

    DaemonLink(Path socket, Protocol<Q, R, E> protocol, StatusReader.Options options, Optional<Q> subscription) {
        this.socket = socket;
        this.protocol = protocol;
        this.options = options;
        this.subscription = subscription.filter(_ -> options.changed().isPresent());
    }

    /** The reply; empty if the daemon is absent, hangs, or refuses. */
    <A extends R> Optional<A> ask(Asks<A> request) throws IOException {
        if (hungAt.filter(at -> System.nanoTime() - at < REST.toNanos()).isPresent()) {
            return Optional.empty();
        }
        hungAt = Optional.empty();
        try {
            return Optional.of(connected().ask(request, options.limit()));
        } catch (RefusedException refused) {
            return Optional.empty();
        } catch (IOException failed) {
            if (failed instanceof SocketTimeoutException || failed.getCause() instanceof TimeoutException) {
                hungAt = Optional.of(System.nanoTime());
            }
            close();
            return Optional.empty();
        }
    }

    private FrameClient<Q, R, E> connected() throws IOException {
        if (client == null || !client.isOpen()) {
            client = FrameClient.local(socket, protocol, Hello.of(options.program()), new FrameClient.Listener<>() {
                @Override
                public void told(E event) {
                    options.changed().ifPresent(Runnable::run);
                }

                @Override
                public void ended(String why) {
                    options.changed().ifPresent(Runnable::run);
                }
            }, options.limit());
            if (subscription.isPresent()) {
                subscribe(subscription.get());
            }
        }
        return client;
    }

    private void subscribe(Q request) throws IOException {
        try {
            client.call(request, options.limit());
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    boolean hangs() {
        return hungAt.isPresent();
    }

    @Override
    public void close() throws IOException {
        try (var _ = client) {
            client = null;
        }
    }
}
