package org.quorate.protocol;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.wire.Asks;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Protocol;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;

/**
 * A daemon of this node, for single questions. Each gets a connection of its own.
 *
 * @param program who asks
 * @param <R>     the daemon's replies
 */
public record LocalDaemon<R>(Path socket, Protocol<?, R, ?> protocol, String program) {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    /**
     * The reply; empty if the daemon has ended meanwhile, or still runs a release that lacks the request.
     *
     * @throws IOException if no daemon listens, or it does not answer in time
     */
    public <A extends R> Optional<A> ask(Asks<A> request) throws IOException, RefusedException {
        return ask(request, ANSWER_LIMIT);
    }

    /** The same with a time limit for the answer. */
    public <A extends R> Optional<A> ask(Asks<A> request, Duration limit) throws IOException, RefusedException {
        var client = FrameClient.local(socket, protocol, Hello.of(program), FrameClient.Listener.none());
        try {
            return Optional.of(client.ask(request, limit));
        } catch (RefusedException refused) {
            if (!refused.refused().code().equals(Refused.UNKNOWN.code())) {
                throw refused;
            }
            return Optional.empty();
        } catch (IOException failed) {
            if (client.isOpen()) {
                throw failed;
            }
            return Optional.empty();
        } finally {
            client.close();
        }
    }
}
