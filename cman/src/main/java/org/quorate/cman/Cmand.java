package org.quorate.cman;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import javax.crypto.SecretKey;
import org.quorate.cman.config.ConfigurationLink;
import org.quorate.cman.config.JoinOverrides;
import org.quorate.cman.config.QdiskdStarter;
import org.quorate.cman.core.Membership;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.state.LocalIdentity;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.disk.CounterFile;
import org.quorate.cman.disk.RejoinMark;
import org.quorate.cman.disk.StateMark;
import org.quorate.cman.disk.VotingFile;
import org.quorate.cman.group.GroupSettings;
import org.quorate.cman.group.Hosts;
import org.quorate.cman.group.JGroupsGroup;
import org.quorate.cman.group.SealKey;
import org.quorate.cman.watchdog.WatchdogDevice;
import org.quorate.config.ClusterConfig;
import org.quorate.config.host.LinkResolver;
import org.quorate.config.host.LocalHost;
import org.quorate.config.network.Transport;
import org.quorate.config.validation.UnusedSettings;
import org.quorate.daemon.Context;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.NodeWait;
import org.quorate.daemon.StartFailure;
import org.quorate.daemon.ThisNode;
import org.quorate.event.ClusterEvent.GaveUp;
import org.quorate.event.store.EventRecorder;
import org.quorate.margin.report.PeakReports;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.system.MemoryLock;
import org.quorate.system.Paths;
import org.quorate.system.Priority;
import org.quorate.system.RefusalNote;
import org.quorate.wire.Hello;
import org.quorate.wire.server.ReadOnlyServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The membership daemon, cmand: what {@code cman_tool join} starts. Source: cman(5), cman_tool(8). */
public final class Cmand {
    private static final Logger LOG = LoggerFactory.getLogger(Cmand.class);

    private Cmand() {}

    /** Runs it. */
    public static void main(String[] args) {
        Daemon.main("cmand", args, "", Cmand::start);
    }

    private static Closeable start(Context context) throws StartFailure {
        DaemonOptions.parse(context.name(), "", context.arguments());
        try {
            return start(context, JoinOverrides.of(System.getenv()));
        } catch (IOException failed) {
            throw new StartFailure(ExitStatus.FAILED, failed.getMessage());
        }
    }

    private static Closeable start(Context context, JoinOverrides overrides) throws StartFailure, IOException {
        new RefusalNote(context.paths()).remove();
        var config = configuration(context.paths());
        Logs.use(config.logging().of("cmand"));
        UnusedSettings.line(config.root(), "cmand").ifPresent(LOG::info);
        var node = NodeWait.await(context, config, overrides.wish());
        var mark = new StateMark(context.paths());
        var refusal = mark.whyNot();
        if (refusal.isPresent()) {
            throw new StartFailure(ExitStatus.NOT_IN_CLUSTER, refusal.get());
        }
        WatchdogDevice.cancelPendingReset(context.paths());
        var memory = CounterFile.begin(context.paths(), System.currentTimeMillis(),
                why -> diskFailed(context, why));
        var votes = new VotingFile(context.paths(), config.name(), node.name(),
                why -> diskFailed(context, why));
        var address = overrides.group().orElseGet(() -> config.cman().groupAddress(node.address()));
        int port = overrides.port().orElse(config.cman().multicast().port());
        var second = JGroupsGroup.secondLink(node.node().name(), port);
        var altNames = new LinkResolver(second::use);
        altNames.begin(config);
        var network = Network.of(node, address, second);
        var hosts = new Hosts(network.source(), port, LocalHost.ofSystem().resolver());
        var group = JGroupsGroup.prepare(new GroupSettings(config.name(), node.node().name(), network.device(),
                network.source(), node.address(), address, transport(config), config.nodes().size(), hosts, port,
                config.cman().multicast().ttl(), config.totem().token(), key(context, config)), second);
        var self = new LocalIdentity(group.self(), node.id(), node.name(), memory.incarnation(), config.name(),
                config.cman().clusterId().value(), List.of(node.address().getHostAddress()),
                List.of(address.getHostAddress()), System.currentTimeMillis(), memory.remembered(), votes.read(),
                NodeReport.RULES);
        var core = new Membership(self, overrides.settings(config, node.node()));
        var follower = new Follower();
        var rejoin = new RejoinMark(context.paths(), RejoinMark.STOPPED_AFTER);
        var loop = new CmandLoop(context, node.node().name(), core, group, memory, votes, mark, rejoin,
                follower::reload).start();
        group.whenSuspected(loop::suspected);
        var lookUps = AddressRefresher.begin(hosts, config);
        var qdiskd = new QdiskdStarter(context.paths(), config);
        follower.begin(ConfigurationLink.follow(context.paths(), config, (newer, replaced) -> {
            Logs.use(newer.logging().of("cmand"));
            group.useToken(newer.totem().token());
            altNames.follow(newer);
            group.useNodes(newer.nodes().size());
            lookUps.follow(newer);
            qdiskd.follow(newer);
            // By name first: the newer file may give this node's id to another one.
            newer.node(node.node().name()).or(() -> newer.node(node.node().id())).ifPresent(same ->
                    loop.tell(new MembershipEvent.ConfigurationRead(overrides.settings(newer, same), replaced)));
        }));
        var peaks = PeakReports.open(context.paths(), "cmand");
        group.reportSilences(peaks);
        // Not before: loading classes takes seconds of processor time that others need more.
        MemoryLock.acquire();
        Priority.raise();
        var evidence = group.collectEvidence(context.paths());
        connect(context, network, group, loop);
        rejoin.set();
        var server = ReadOnlyServer.openBoth(context.paths(), CmanProtocol.LOCAL,
                new Hello(Hello.PROTOCOL, config.name(), node.node().name(), "cmand"), loop.programs(),
                new StatusAccess());
        return () -> {
            rejoin.remove();
            evidence.close();
            follower.close();
            peaks.close();
            altNames.close();
            server.close();
            loop.close();
            memory.close();
            votes.close();
        };
    }

    /**
     * Without a link this node joins nobody yet, not even itself: it would take the others for failed. Its daemons are
     * started all the same, and wait with it.
     */
    private static void connect(Context context, Network network, JGroupsGroup group, CmandLoop loop)
            throws IOException {
        var note = context.paths().runFolder().resolve("cmand.waiting");
        Files.deleteIfExists(note);
        var obstacle = network.obstacle();
        if (obstacle.isEmpty()) {
            group.connect(loop::tell, loop::fellSilent);
            return;
        }
        LOG.warn("waiting for the network, then this node joins: {}", obstacle.get());
        loop.waitsFor("the network: " + obstacle.get());
        Files.writeString(note, "waiting for the network: " + obstacle.get() + "\n");
        Thread.ofVirtual().name("wait-for-network").start(() -> {
            try {
                network.await();
                LOG.info("the network is up: joining");
                group.connect(loop::tell, loop::fellSilent);
                loop.waitsFor("");
                Files.deleteIfExists(note);
            } catch (IOException failed) {
                context.halt(ExitStatus.FAILED, failed.getMessage());
            }
        });
    }

    private static void diskFailed(Context context, String why) {
        new EventRecorder(context.paths()).recordNow(new GaveUp(context.name(), GaveUp.Ground.DISK_FAILED, why));
        context.halt(ExitStatus.FAILED, why);
    }

    private static ClusterConfig configuration(Paths paths) throws StartFailure {
        try {
            return ConfigurationLink.toJoin(paths);
        } catch (IOException missing) {
            throw new StartFailure(ExitStatus.DAEMON_MISSING, "ccsd is not running on this node; start it first ("
                    + missing.getMessage() + ")");
        }
    }

    private static Transport transport(ClusterConfig config) {
        if (config.cman().transport() != Transport.RDMA) {
            return config.cman().transport();
        }
        LOG.info("transport rdma: heartbeats are multicast by UDP, over InfiniBand as over any network");
        return Transport.UDP;
    }

    private static Optional<SecretKey> key(Context context, ClusterConfig config) throws StartFailure {
        return config.totem().secauth()
                ? Optional.of(SealKey.following(ThisNode.keyring(context)))
                : Optional.empty();
    }

    /** The loop wants to reload before the link that does it can exist. */
    private static final class Follower implements Closeable {
        private volatile Optional<ConfigurationLink> link = Optional.empty();

        void begin(ConfigurationLink begun) {
            link = Optional.of(begun);
        }

        void reload(int version) {
            link.ifPresent(one -> one.reload(version));
        }

        @Override
        public void close() throws IOException {
            if (link.isPresent()) {
                link.get().close();
            }
        }
    }
}
