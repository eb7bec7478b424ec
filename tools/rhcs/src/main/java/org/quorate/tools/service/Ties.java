package org.quorate.tools.service;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.InternalClient;
import org.quorate.wire.internal.InternalReply;
import org.quorate.wire.internal.InternalRequest;

/** The services whose start, stop or move can stop another. A prediction takes long, and tells little without any. */
public final class Ties {
    private static final Duration ANSWER = Duration.ofSeconds(1);

    private Ties() {}

    /** Whether a wanted service has ties. If rgmanager does not tell, it may; without one none has. */
    public static boolean concern(Paths paths, String program, Predicate<ServiceName> wanted) {
        try {
            return new InternalClient(paths.socket("rgmanager"), program)
                    .ask(new InternalRequest.FactsQuery(), ANSWER).map(InternalReply.Facts.class::cast)
                    .map(reply -> reply.facts().tied().stream().anyMatch(wanted)).orElse(true);
        } catch (IOException | RefusedException unknown) {
            return false;
        }
    }
}
