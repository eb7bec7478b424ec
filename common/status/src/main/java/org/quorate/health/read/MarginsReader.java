package org.quorate.health.read;

import java.io.IOException;
import java.time.Duration;
import org.quorate.margin.Margins;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.InternalClient;
import org.quorate.wire.internal.InternalReply;
import org.quorate.wire.internal.InternalRequest;
import org.quorate.wire.server.StatusSocket;

/**
 * Asks the local ccsd for the margins of the cluster. Any user and any thread may ask.
 *
 * @param program who asks
 */
public record MarginsReader(Paths paths, String program) {
    /** ccsd waits less long for the other members. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /**
     * The margins with all their days.
     *
     * @param mostOfKind so many of each kind at most, the tightest
     * @throws IOException if ccsd does not answer
     */
    public Margins read(int mostOfKind) throws IOException {
        return ask(new InternalRequest.MarginsQuery(mostOfKind, false));
    }

    /** The margins with only the days that a verdict needs. Root can get all margins this way. */
    public Margins readBrief(int mostOfKind) throws IOException {
        return ask(new InternalRequest.MarginsQuery(mostOfKind, true));
    }

    private Margins ask(InternalRequest query) throws IOException {
        try {
            return new InternalClient(StatusSocket.of(paths, "ccsd"), program).ask(query, LIMIT)
                    .map(reply -> ((InternalReply.MarginsKept) reply).margins()).orElse(Margins.NONE);
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }
}
