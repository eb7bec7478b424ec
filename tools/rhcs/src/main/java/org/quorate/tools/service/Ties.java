package org.quorate.tools.service;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The services whose start, stop or move can stop another. A prediction takes long, and tells little without any. */
public final class Ties {
    private static final Duration ANSWER = Duration.ofSeconds(1);

    private Ties() {}

    /** Whether a wanted service has ties. If rgmanager does not tell, it may; without one none has. */
    public static boolean concern(Paths paths, String program, Predicate<ServiceName> wanted) {
        try {
            return new LocalDaemon<>(paths.socket("rgmanager"), RgProtocol.LOCAL, program)
                    .ask(new RgRequest.FactsQuery(), ANSWER)
                    .map(reply -> reply.facts().tied().stream().anyMatch(wanted)).orElse(true);
        } catch (IOException | RefusedException unknown) {
            return false;
        }
    }
}
