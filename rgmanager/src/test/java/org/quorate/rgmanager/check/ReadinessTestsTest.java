package org.quorate.rgmanager.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.ServicesEffect.TestReadiness;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;

/** A node that lacks the agent of a service, beside a ccsd that answers, is stopped, or is paused. */
@Timeout(60)
class ReadinessTestsTest {
    private static final ServiceName WEB = ServiceName.parse("web");

    private Paths paths;

    @BeforeEach
    void makeFolders(@TempDir Path root) throws IOException {
        paths = new Paths(root);
        Files.createDirectories(paths.runFolder());
        Files.createDirectories(paths.agentFolder());
    }

    private Map<ServiceName, String> lacks() throws Exception {
        var cluster = ClusterConfig.read("""
                <cluster name="c" config_version="1"><clusternodes><clusternode name="a" nodeid="1"/></clusternodes>
                  <rm><service name="web"><script name="s" file="/no/such/script"/></service></rm>
                </cluster>""".getBytes(UTF_8)).orRefuse("cluster.conf");
        var found = new CompletableFuture<Map<ServiceName, String>>();
        new ReadinessTests(paths, "a", cluster).start(new TestReadiness(List.of(WEB), false), found::complete);
        return found.get();
    }

    @Test
    void theWordOfCcsdCounts() throws Exception {
        try (var _ = FrameServer.open(LocalAcceptor.at(paths.socket("ccsd")), CcsProtocol.LOCAL, Hello.of("ccsd"),
                (session, id, _) -> session.reply(id, new CcsReply.Lacks(Map.of("service:web", "says ccsd"))))) {
            assertThat(lacks()).containsExactly(Map.entry(WEB, "says ccsd"));
        }
    }

    @Test
    void aStoppedCcsdHidesNoLack() throws Exception {
        assertThat(lacks().get(WEB)).startsWith("it has no ");
    }

    @Test
    void aPausedCcsdHidesNoLack() throws Exception {
        try (var silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            silent.bind(UnixDomainSocketAddress.of(paths.socket("ccsd")));

            assertThat(lacks().get(WEB)).startsWith("it has no ");
        }
    }
}
