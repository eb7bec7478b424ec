package org.quorate.tools.service;

import java.io.IOException;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.RgClient;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;
import org.quorate.wording.Wording;

/** Asks the local rgmanager why a service is where it is. */
public sealed interface ExplanationQuery {
    /** It says why. */
    record Why(Explanation explanation) implements ExplanationQuery {}

    /** It does not: there is no such service, or nobody answers; one line. */
    record Unknown(String line) implements ExplanationQuery {}

    /** Asks it. */
    static ExplanationQuery ask(Paths paths, ServiceName service, Wording wording) {
        try (var rgmanager = RgClient.at(StatusSocket.of(paths, "rgmanager"), wording.program())) {
            return new Why(rgmanager.explain(service));
        } catch (IOException missing) {
            return new Unknown("cannot reach rgmanager on this node: "
                    + missing.getMessage());
        } catch (RefusedException refused) {
            return new Unknown(refused.refused().remedy());
        }
    }
}
