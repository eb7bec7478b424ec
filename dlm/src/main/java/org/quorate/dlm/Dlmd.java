package org.quorate.dlm;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmProtocol;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.config.validation.UnusedSettings;
import org.quorate.daemon.ConfigInForce;
import org.quorate.daemon.Context;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.StartFailure;
import org.quorate.daemon.ThisNode;
import org.quorate.dlm.core.Tuning;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.net.Reactor;
import org.quorate.dlm.net.Transport;
import org.quorate.dlm.peer.Peers;
import org.quorate.dlm.sysfs.KernelFiles;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.NodeId;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wire.peer.PeerSockets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lock daemon, dlmd(8). */
public final class Dlmd {
    private static final Logger LOG = LoggerFactory.getLogger(Dlmd.class);

    private Dlmd() {}

    /** Runs it. */
    public static void main(String[] args) {
        Daemon.main("dlmd", args, "", Daemon.lockedInMemory(Dlmd::start));
    }

    private static Closeable start(Context context) throws StartFailure {
        DaemonOptions.parse(context.name(), "", context.arguments());
        var config = configuration(context.paths());
        Logs.use(config.logging().of("dlm_controld"));
        UnusedSettings.line(config.root(), "dlmd").ifPresent(LOG::info);
        if (KernelLocking.of(config).isOn()) {
            requireNoKernelLockspace(context.paths());
        }
        // At once: who hears nothing of new epochs must not grant anything any more.
        return open(context.paths(), config.name(), tuning(config), Transport.available(),
                ThisNode.sockets(context, config), DlmProtocol.PORT,
                Optional.of(new ConfigurationFollower(context.paths(), config)),
                why -> context.halt(ExitStatus.FAILED, "lost the connection to cmand: " + why));
    }

    /** A dlmd that started beside such a lockspace would tell the other nodes that this one has none. */
    private static void requireNoKernelLockspace(Paths paths) throws StartFailure {
        try {
            new KernelFiles(paths.root()).requireNoMember();
        } catch (IOException left) {
            throw new StartFailure(ExitStatus.FAILED, left.getMessage());
        }
    }

    private static Tuning tuning(ClusterConfig config) {
        var usual = Tuning.of(config.totem().token());
        return config.dlm().enableDeadlk() ? usual.checkingDeadlocks(config.dlm().timewarn()) : usual;
    }

    private static ClusterConfig configuration(Paths paths) throws StartFailure {
        try {
            byte[] document = new ConfigInForce(paths, "dlmd", LOG::info).document();
            return ClusterConfig.read(document).toStart().orRefuse(paths.clusterConf().toString());
        } catch (IOException useless) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, useless.getMessage());
        }
    }

    /** Opens a dlmd that reads no cluster.conf, and so has no second link and follows no update. */
    static Closeable open(Paths paths, String cluster, Tuning tuning, Transport transport, PeerSockets sockets,
            int port, Consumer<String> orphan) throws StartFailure {
        return open(paths, cluster, tuning, transport, sockets, port, Optional.empty(), orphan);
    }

    /**
     * Opens all links and joins the group.
     *
     * @param port   that all dlmds use
     * @param orphan called with the reason when cmand is gone
     */
    private static Closeable open(Paths paths, String cluster, Tuning tuning, Transport transport, PeerSockets sockets,
            int port, Optional<ConfigurationFollower> follower, Consumer<String> orphan) throws StartFailure {
        var loop = new AtomicReference<DlmdLoop>();
        var ending = new AtomicBoolean();
        CmanClient cman;
        try {
            cman = CmanClient.connect(paths, "dlmd", event -> {
                if (event instanceof CmanEvent.ConfigurationActive) {
                    follower.ifPresent(ConfigurationFollower::changed);
                }
                loop.get().told(event);
            }, why -> {
                if (!ending.get()) {
                    orphan.accept(why);
                }
            });
        } catch (IOException missing) {
            throw new StartFailure(ExitStatus.DAEMON_MISSING,
                    "cmand does not answer (" + missing.getMessage() + "); start it first: cman_tool join");
        }
        LOG.debug("socket transport: {}", transport);
        var reactor = new Reactor("dlm", transport);
        try {
            var status = cman.status();
            loop.set(new DlmdLoop(reactor, new NodeId(status.nodeId()), tuning, paths.socket("dlmd")));
            var self = new Hello(Hello.PROTOCOL, cluster, status.nodeName(), "dlmd");
            var local = new InetSocketAddress(InetAddress.ofLiteral(status.addresses().getFirst()), port);
            var peers = new Peers(reactor, sockets, local, self, loop.get()::handle, loop.get()::handle);
            loop.get().start(cman, peers);
            follower.ifPresent(one -> one.begin(peers, loop.get()::post, config -> loop.get().follow(config, () ->
                    new KernelLink(paths, new NodeId(status.nodeId()), local.getAddress(), cman, loop.get()::post))));
            cman.subscribe(true);
            // An update between reading cluster.conf and subscribing was told to nobody here.
            int version = cman.status().configVersion();
            follower.ifPresent(one -> one.activeIs(version));
            cman.joinGroup(EpochMembers.GROUP, false);
            var server = reactor.listen(paths.socket("dlmd"), () -> loop.get().programs().newConnection(self));
            loop.get().awaitKernel();
            return () -> {
                ending.set(true);
                server.close();
                loop.get().disconnectPrograms();
                leave(loop.get(), cman);
                follower.ifPresent(ConfigurationFollower::close);
                peers.close();
                loop.get().close();
                cman.close();
            };
        } catch (IOException | RefusedException failed) {
            reactor.close();
            ending.set(true);
            throw new StartFailure(ExitStatus.FAILED, "dlmd cannot start: " + failed.getMessage());
        }
    }

    private static void leave(DlmdLoop loop, CmanClient cman) {
        if (loop.holdsState()) {
            LOG.error("dlmd is exiting with locks open: this node leaves the cluster uncleanly and will be fenced");
            return;
        }
        try {
            cman.leaveGroup(EpochMembers.GROUP);
        } catch (IOException | RefusedException gone) {
            LOG.info("cannot leave the group: {}", gone.getMessage());
        }
    }
}
