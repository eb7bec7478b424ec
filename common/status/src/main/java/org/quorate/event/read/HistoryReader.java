package org.quorate.event.read;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Incident;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;

/**
 * Gets the cluster's history from this node's ccsd, which asks the other nodes. Any user may ask; ccsd withholds from
 * all but root what agents have said and who has given orders.
 *
 * @param program who asks
 */
public record HistoryReader(Paths paths, String program) {
    /** How long the nodes get for their records, unless the caller has a limit of its own. */
    public static final Duration LIMIT = Duration.ofSeconds(5);
    /** How far {@link #latestFault} looks back. */
    public static final Duration RECENT = Duration.ofDays(7);

    /**
     * The events since a wall-clock time. A node that does not answer is named in {@link History#sources}.
     *
     * @throws IOException if the local ccsd does not answer, or is of a release without a record
     */
    public History since(long sinceMillis) throws IOException {
        return since(sinceMillis, LIMIT);
    }

    /** The events since a wall-clock time, from the nodes that answer within a limit. */
    public History since(long sinceMillis, Duration limit) throws IOException {
        long age = System.currentTimeMillis() - sinceMillis;
        return ask(new CcsRequest.EventsQuery(age, limit.toMillis(), false, ""), limit.plus(LIMIT));
    }

    /**
     * The latest loss of a node or failure of a service, by the latest events of a few members. It is empty if there is
     * none, and also if ccsd gives no answer. The limit holds for ccsd's greeting, and again for its answer.
     */
    public Optional<Incident> latestFault(Duration limit) {
        try {
            return ask(new CcsRequest.EventsQuery(RECENT.toMillis(), limit.toMillis() / 2, true, ""), limit)
                    .latestFault();
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    /** The last failure that an agent of a service has reported; empty too if ccsd gives no answer in time. */
    public Optional<HistoryEvent> lastFailure(String service, Duration limit) {
        try {
            return ask(new CcsRequest.EventsQuery(System.currentTimeMillis(), limit.toMillis() / 2, true, service),
                    limit).events().reversed().stream().findFirst();
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    private History ask(CcsRequest.EventsQuery query, Duration limit) throws IOException {
        try (var client = FrameClient.local(StatusSocket.of(paths, "ccsd"), CcsProtocol.LOCAL,
                Hello.of(program), FrameClient.Listener.none(), limit)) {
            var reply = client.ask(query, limit);
            return History.of(reply.nodes(), reply.clockMillis());
        } catch (RefusedException refused) {
            throw new IOException(refused.refused().line(), refused);
        }
    }
}
