package org.quorate.rgmanager.check;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.state.ServicesEffect.TestReadiness;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks this node's ccsd what the node lacks for some services, so that placement and {@code quorate check} agree. A
 * test without an answer has found nothing.
 */
public record ReadinessTests(Paths paths) {
    private static final Logger LOG = LoggerFactory.getLogger(ReadinessTests.class);
    /** The answer has to reach the members before they give up. */
    private static final Duration LIMIT = Readiness.LIMIT.minusSeconds(2);

    /** Begins a test; {@code then} gets a line for each service for which something is lacking. */
    public void start(TestReadiness test, Consumer<Map<ServiceName, String>> then) {
        var query = new CcsRequest.LacksQuery(test.services().stream().map(ServiceName::text).toList(), test.survey(),
                LIMIT.toMillis());
        Thread.ofVirtual().name("readiness").start(() -> then.accept(ask(query)));
    }

    private Map<ServiceName, String> ask(CcsRequest.LacksQuery query) {
        var lacks = new TreeMap<ServiceName, String>();
        try {
            new LocalDaemon<>(paths.socket("ccsd"), CcsProtocol.LOCAL, "rgmanager").ask(query, LIMIT.plusSeconds(1))
                    .ifPresent(reply -> reply.why().forEach((name, why) -> lacks.put(new ServiceName(name), why)));
        } catch (IOException | RefusedException silent) {
            LOG.debug("a test of this node's readiness has no result: {}", silent.getMessage());
        }
        return lacks;
    }
}
