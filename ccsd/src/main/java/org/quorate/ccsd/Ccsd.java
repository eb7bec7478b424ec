package org.quorate.ccsd;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.VersionHistory;
import org.quorate.ccsd.nodeagent.minutes.LastMinutes;
import org.quorate.ccsd.peer.Discovery;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.config.host.LocalNode;
import org.quorate.daemon.Context;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.NodeWait;
import org.quorate.daemon.StartFailure;
import org.quorate.daemon.ThisNode;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.wire.Hello;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.ReadOnlyServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configuration daemon, ccsd(8). */
public final class Ccsd {
    private static final Logger LOG = LoggerFactory.getLogger(Ccsd.class);

    private Ccsd() {}

    /** Runs it. */
    public static void main(String[] args) {
        Daemon.main("ccsd", args, "", Ccsd::start);
    }

    private static Closeable start(Context context) throws StartFailure {
        DaemonOptions.parse(context.name(), "", context.arguments());
        var store = new ConfigStore(context.paths());
        store.closeToOthers();
        var history = new VersionHistory(context.paths());
        var origin = InitialDocument.find(store, history, context.paths());
        var local = origin.document();
        var node = NodeWait.await(context, local.config(), LocalNode.Wish.NONE);
        if (!origin.onDisk()) {
            write(local, store);
        }
        var sockets = ThisNode.sockets(context, local.config());
        var self = new Hello(Hello.PROTOCOL, local.config().name(), node.node().name(), "ccsd");
        var peers = new PeerClient(sockets, self, InetAddress::getByName);
        var network = new PeerNetwork(node.node().name(), peers);
        network.begin(local.config());
        var others = local.config().nodes().stream().filter(other -> other.id() != node.node().id()).toList();
        var start = StartupChoice.alone(local, origin.basis(), node.node().name(), history)
                .search(others, peers, store, history, context.paths());
        Logs.use(start.active().config().logging().of("ccsd"));

        var loop = new CcsdLoop(node.id(), node.node().name(), start, store, history, peers, context.paths())
                .followedBy(network::follow).start();
        Closeable localServer;
        try {
            network.listen(node.address(), own -> FrameServer.open(
                    sockets.listen(new InetSocketAddress(own, CcsProtocol.PORT)), CcsProtocol.PEER, self,
                    loop.peers()));
            localServer = ReadOnlyServer.openBoth(context.paths(), CcsProtocol.LOCAL, self, loop.programs(),
                    new StatusAccess());
        } catch (IOException taken) {
            throw new StartFailure(ExitStatus.FAILED, taken.getMessage());
        }
        var discovery = discovery();
        var minutes = LastMinutes.begin(context.paths());
        start.behind().forEach(older -> Thread.ofVirtual().name("offer-" + older)
                .start(() -> offer(start, older, peers)));
        return () -> {
            localServer.close();
            network.close();
            discovery.close();
            minutes.close();
            loop.close();
        };
    }

    private static void write(Document document, ConfigStore store) throws StartFailure {
        try {
            store.activate(document);
        } catch (IOException failed) {
            throw new StartFailure(ExitStatus.FAILED, "cannot write " + ConfigStore.why(failed));
        }
    }

    /** Nodes without a file find this one; if they cannot, that is no reason not to start. */
    private static Closeable discovery() {
        try {
            return Discovery.answering();
        } catch (IOException taken) {
            LOG.info("nodes without a cluster.conf will not find this one: UDP port {}: {}",
                    CcsProtocol.DISCOVERY_PORT, taken.getMessage());
            return () -> { };
        }
    }

    /** A node that was there first and has an older one takes this over. */
    private static void offer(StartupChoice start, String older, PeerClient peers) {
        try {
            peers.offer(older, start.active(), start.basis());
        } catch (IOException gone) {
            LOG.info("cannot tell {} that there is version {}: {}", older, start.active().config().version(),
                    gone.getMessage());
        }
    }
}
