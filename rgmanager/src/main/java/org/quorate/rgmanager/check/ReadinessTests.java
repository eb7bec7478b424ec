package org.quorate.rgmanager.check;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.agents.ready.AgentReadiness;
import org.quorate.agents.ready.ServiceLacks;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.readiness.Readiness;
import org.quorate.rgmanager.core.state.ServicesEffect.TestReadiness;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks this node's ccsd what the node lacks for some services, so that placement and {@code quorate check} agree. While
 * ccsd is stopped or paused, its code runs here instead. The caller begins one test at a time.
 */
public final class ReadinessTests {
    private static final Logger LOG = LoggerFactory.getLogger(ReadinessTests.class);
    /** The answer has to reach the members before they give up. */
    private static final Duration LIMIT = Readiness.LIMIT.minusSeconds(2);
    /** For ccsd's greeting, and again for its answer after the limit. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private final Paths paths;
    private final String node;
    private volatile ClusterConfig cluster;
    /** Made at the first test that ccsd does not take. Guarded by this. */
    private ServiceLacks standIn;

    /** For the node with this name in cluster.conf. */
    public ReadinessTests(Paths paths, String node, ClusterConfig cluster) {
        this.paths = paths;
        this.node = node;
        this.cluster = cluster;
    }

    /** Later tests without ccsd go by this cluster.conf. */
    public void use(ClusterConfig next) {
        cluster = next;
    }

    /** Begins a test; {@code then} gets a line for each service for which something is lacking. */
    public void start(TestReadiness test, Consumer<Map<ServiceName, String>> then) {
        var query = new CcsRequest.LacksQuery(test.services().stream().map(ServiceName::text).toList(), test.survey(),
                LIMIT.toMillis());
        Thread.ofVirtual().name("readiness").start(() -> {
            var lacks = new TreeMap<ServiceName, String>();
            try {
                ask(query).why().forEach((name, why) -> lacks.put(new ServiceName(name), why));
            } finally {
                then.accept(lacks);
            }
        });
    }

    private CcsReply.Lacks ask(CcsRequest.LacksQuery query) {
        try (var ccsd = FrameClient.local(paths.socket("ccsd"), CcsProtocol.LOCAL, Hello.of("rgmanager"),
                FrameClient.Listener.none(), MARGIN)) {
            return ccsd.ask(query, LIMIT.plus(MARGIN));
        } catch (IOException | RefusedException silent) {
            LOG.debug("testing this node's readiness without ccsd: {}", silent.getMessage());
            return standIn().test(cluster, query);
        }
    }

    private synchronized ServiceLacks standIn() {
        if (standIn == null) {
            standIn = new ServiceLacks(paths, node, new AgentReadiness(paths, node));
        }
        return standIn;
    }
}
