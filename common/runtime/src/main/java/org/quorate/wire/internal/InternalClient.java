package org.quorate.wire.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/**
 * Sends internal requests to a daemon of this node. Each gets a connection of its own.
 *
 * @param program who asks
 */
public record InternalClient(Path socket, String program) {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    /** What an override risks, by cmand's word. */
    public InternalReply.Exclusions exclusions() throws IOException, RefusedException {
        return ask(new InternalRequest.ExclusionsQuery()).map(InternalReply.Exclusions.class::cast)
                .orElse(InternalReply.Exclusions.NONE);
    }

    /**
     * The reply; empty if the daemon does not know the request.
     *
     * @throws IOException if no daemon listens, or it does not answer in time
     */
    public Optional<InternalReply> ask(InternalRequest request) throws IOException, RefusedException {
        return ask(request, ANSWER_LIMIT);
    }

    /** The same with a time limit for the answer. */
    public Optional<InternalReply> ask(InternalRequest request, Duration limit) throws IOException, RefusedException {
        var client = FrameClient.local(socket, InternalProtocol.MESSAGES, Hello.of(program),
                FrameClient.Listener.none());
        try {
            return Optional.of(client.call(request, limit));
        } catch (RefusedException refused) {
            if (!refused.refused().code().equals(InternalProtocol.UNKNOWN.code())) {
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
