package org.quorate.health.read;

import java.io.IOException;
import java.time.Duration;
import org.quorate.margin.Margins;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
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
        return ask(new MemberRequest.MarginsQuery(mostOfKind, false));
    }

    /** The margins with only the days that a verdict needs. Root can get all margins this way. */
    public Margins readBrief(int mostOfKind) throws IOException {
        return ask(new MemberRequest.MarginsQuery(mostOfKind, true));
    }

    private Margins ask(MemberRequest.MarginsQuery query) throws IOException {
        try {
            return new LocalDaemon<>(StatusSocket.of(paths, "ccsd"), CcsProtocol.LOCAL, program).ask(query, LIMIT)
                    .map(MemberReply.MarginsKept::margins).orElse(Margins.NONE);
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }
}
