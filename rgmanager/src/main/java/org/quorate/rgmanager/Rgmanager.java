package org.quorate.rgmanager;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.agents.OcfFolder;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.CheckConfig;
import org.quorate.config.validation.UnusedSettings;
import org.quorate.daemon.Context;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.ExitStatus;
import org.quorate.daemon.Logs;
import org.quorate.daemon.Signals;
import org.quorate.daemon.StartFailure;
import org.quorate.essential.EssentialsLookup;
import org.quorate.event.store.EventRecorder;
import org.quorate.margin.report.PeakReports;
import org.quorate.prediction.PredictorProcess;
import org.quorate.proof.ProofFiles;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.agent.AgentRuns;
import org.quorate.rgmanager.agent.DiskList;
import org.quorate.rgmanager.agent.EmergencyTimer;
import org.quorate.rgmanager.agent.EssentialsGuard;
import org.quorate.rgmanager.agent.Freezes;
import org.quorate.rgmanager.check.NodeChecks;
import org.quorate.rgmanager.check.ReadinessTests;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.crm.CrmServer;
import org.quorate.rgmanager.drill.DriverStarter;
import org.quorate.rgmanager.health.HealthChecks;
import org.quorate.rgmanager.notice.LinkWatch;
import org.quorate.rgmanager.notice.Notifier;
import org.quorate.rgmanager.process.ResourceProcesses;
import org.quorate.rgmanager.script.EventScripts;
import org.quorate.rgmanager.watch.MainProcesses;
import org.quorate.rgmanager.watch.ServiceProofs;
import org.quorate.system.Rebooter;
import org.quorate.walk.WalkProcesses;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.ReadOnlyServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The resource manager, rgmanager(8). */
public final class Rgmanager {
    private static final Logger LOG = LoggerFactory.getLogger(Rgmanager.class);
    private static final String STATE = "rgmanager.state";
    private static final String DUMP = "rgmanager-dump";
    private static final String PROCESSES = "main-processes";

    private final Context context;
    private final ConfigurationSource source;
    private volatile Optional<EssentialsGuard> guard = Optional.empty();
    private final LogSettingsFile logSheet;
    private final AtomicReference<ServicesLoop> loop = new AtomicReference<>();

    private final NodeChecks checks;
    private volatile Optional<LinkWatch> links = Optional.empty();
    private volatile Optional<ReadinessTests> readiness = Optional.empty();
    private volatile boolean closing;

    private Rgmanager(Context context) {
        this.context = context;
        source = new ConfigurationSource(context.paths());
        logSheet = new LogSettingsFile(context.paths());
        checks = new NodeChecks(Freezes.of(context.paths()),
                (check, passes) -> tell(new ServicesEvent.CheckEnded(check, passes)));
    }

    /** Runs it. */
    public static void main(String[] args) {
        Daemon.main("rgmanager", args, RgmanagerOptions.HELP, Daemon.lockedInMemory(Rgmanager::start));
    }

    static Closeable start(Context context) throws StartFailure {
        return new Rgmanager(context).start(RgmanagerOptions.of(context.arguments()));
    }

    private Closeable start(RgmanagerOptions options) throws StartFailure {
        LOG.info("Resource Group Manager Starting");
        var cluster = cluster();
        Logs.use(cluster.logging().of("rgmanager"));
        UnusedSettings.line(cluster.root(), "rgmanager").ifPresent(LOG::info);
        if (cluster.rm().disabled()) {
            throw new StartFailure(ExitStatus.USAGE, "rgmanager is disabled in cluster.conf (rm disabled=\"1\")");
        }
        var file = new RunningFile(context.paths().runFolder().resolve(STATE));
        var left = file.read();
        var last = configurationOf(left, cluster);
        var before = source.services(last);
        var cman = cman();
        try {
            int self = cman.status().nodeId();
            loop.set(new ServicesLoop(self, before, new PredictorProcess(context.paths(), PredictorProcess.PATIENT),
                    new EventRecorder(context.paths()), PeakReports.open(context.paths(), "rgmanager"),
                    new WalkProcesses(context.paths())::take));
            var locks = locks();
            Rebooter.forgetPowerOff(context.paths());
            var active = new ActiveMark(context.paths());
            boolean cleanAll = active.set(left) && !options.noInit();
            var fenced = new FencedLink(context.paths());
            String node = cman.status().nodeName();
            guard = Optional.of(new EssentialsGuard(node, EssentialsLookup.ofNode(node, EssentialsLookup.LOOKUP_LIMIT),
                    context.paths().runFolder(), last.root()));
            guard.filter(_ -> !last.equals(cluster)).ifPresent(one -> one.use(cluster.root()));
            var members = ResourceProcesses.open(context.paths());
            var agents = new AgentRuns(context.paths().agentFolder(), context.paths().logFolder(), guard,
                    Freezes.of(context.paths()), Optional.of(members));
            var processes = new MainProcesses(context.paths().runFolder().resolve(PROCESSES), members::oldest,
                    this::tell);
            var health = new HealthChecks(Freezes.of(context.paths()).forChecks(), processes::of, this::tell);
            var scripts = new EventScripts(context.paths().agentFolder(), context.paths().runFolder());
            var notifier = new Notifier(context.paths().root());
            links = Optional.of(new LinkWatch(self, cman.group().client(), notifier));
            links.get().use(cluster);
            var attributes = AttributeFile.of(context.paths(), cluster.name());
            var proofs = new ServiceProofs(new ProofFiles(context.paths()), node, source::of);
            readiness = Optional.of(new ReadinessTests(context.paths(), node, cluster));
            var walks = new DriverStarter(context.paths(), loop.get().agentRequests(),
                    loop.get().agentRequests()::managers);
            var disks = DiskList.in(context.paths().runFolder());
            disks.write(Map.of());
            loop.get().start(new ServicesLoop.Links(cman, locks, agents, processes, health, proofs, scripts, notifier,
                    file, attributes, this::withCommands, active, readiness.get(), source, fenced, machine(options),
                    new EmergencyTimer(Freezes.of(context.paths())),
                    new DumpFile(context.paths().stateFolder().resolve(DUMP)), disks, walks, this::ended));
            var stored = attributes.read();
            tell(new ServicesEvent.AttributesRead(stored));
            walks.begin(stored);
            var commands = CrmServer.start(context.paths().runFolder(), loop.get().agentRequests());
            checks.use(CheckConfig.allOf(cluster.root()));
            Signals.on("HUP", () -> reconfigure(before.version()));
            Signals.on("USR1", () -> tell(new ServicesEvent.DumpAsked()));
            Thread.ofVirtual().name("adopt").start(() -> begin(agents, locks, left, cleanAll));
            if (!last.equals(cluster)) {
                tell(new ServicesEvent.Configured(source.services(cluster)));
            }
            cman.subscribe();
            var server = ReadOnlyServer.openBoth(context.paths(), RgProtocol.LOCAL,
                    new Hello(Hello.PROTOCOL, cluster.name(), "", "rgmanager"), loop.get().localRequests(),
                    new StatusAccess());
            logSheet.use(cluster.logging().of("rgmanager"));
            // What came into force after cluster.conf was read and before we listened was told to nobody here.
            Thread.ofVirtual().name("configuration").start(() -> reconfigureUnless(cluster));
            return () -> {
                closing = true;
                walks.close();
                loop.get().close();
                commands.close();
                checks.close();
                health.close();
                agents.close();
                guard.ifPresent(EssentialsGuard::close);
                processes.close();
                members.close();
                scripts.close();
                links.ifPresent(LinkWatch::close);
                notifier.close();
                server.close();
                // A command may have started a driver meanwhile.
                walks.close();
                fenced.close();
                locks.close();
                cman.close();
                logSheet.close();
            };
        } catch (IOException | RefusedException failed) {
            throw new StartFailure(ExitStatus.DAEMON_MISSING, failed.getMessage());
        }
    }

    /** Our own agents need the crm commands only as instances, and their daemons are not to inherit them. */
    private RunAgent withCommands(RunAgent call) {
        if (call.environment().keySet().stream().noneMatch(name -> name.startsWith("OCF_RESKEY_CRM_meta_"))) {
            return call;
        }
        return call.with(CrmServer.environment(context.paths().runFolder(),
                context.paths().at("/usr/libexec/quorate/crm"),
                call.environment().getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin")));
    }

    private ClusterConfig cluster() throws StartFailure {
        try {
            return source.cluster();
        } catch (IOException useless) {
            throw new StartFailure(ExitStatus.BAD_CONFIGURATION, useless.getMessage());
        }
    }

    /** What may still run is stopped by the configuration that it was started by, should that have changed since. */
    private ClusterConfig configurationOf(RunningFile.Content left, ClusterConfig present) {
        if (left.document().length == 0) {
            return present;
        }
        try {
            var last = source.parsed(left.document());
            // The versions of a cluster only rise. So this is a new or restored cluster, whose file would never count.
            boolean replaced = last.version() > present.version() && left.running().isEmpty() && left.kept().isEmpty();
            return replaced ? present : last;
        } catch (IOException useless) {
            LOG.warn("cannot load the configuration of the previous rgmanager: {}", useless.getMessage());
            return present;
        }
    }

    /** What was not operated by that configuration, but by an older one that it is to be stopped by. */
    private Map<ServiceName, ServiceConfiguration> kept(RunningFile.Content left) {
        var kept = new TreeMap<ServiceName, ServiceConfiguration>();
        for (var one : left.kept()) {
            try {
                kept.put(one.service(), source.services(source.parsed(one.document())));
            } catch (IOException useless) {
                LOG.warn("cannot load the configuration that {} was started with: {}", one.service(),
                        useless.getMessage());
            }
        }
        return kept;
    }

    private DlmLocks locks() throws StartFailure {
        try {
            return DlmLocks.open(context.paths(), this::tell);
        } catch (IOException missing) {
            throw new StartFailure(ExitStatus.DAEMON_MISSING,
                    "dlmd does not answer (" + missing.getMessage() + "); start it first");
        }
    }

    private CmanLink cman() throws StartFailure {
        try {
            return CmanLink.open(context.paths(), this::tell, new CmanLink.Others() {
                @Override
                public boolean mayLeave() {
                    return loop.get().isEmpty();
                }

                @Override
                public void pulseAsked(PulseQuestion question) {
                    loop.get().answer(question);
                }

                @Override
                public void configurationActive(int version) {
                    Thread.ofVirtual().name("configuration").start(() -> reconfigure(version));
                }
            });
        } catch (IOException missing) {
            throw new StartFailure(ExitStatus.DAEMON_MISSING,
                    "cmand does not answer (" + missing.getMessage() + "); start it first: cman_tool join");
        }
    }

    private Rebooter machine(RgmanagerOptions options) {
        return Rebooter.of(context.paths(), !options.noWatchdog() && !context.debug());
    }

    /** The core has nothing to do any more; if that was not our wish, the process ends with it. */
    private void ended(boolean inOrder, String why) {
        if (!closing) {
            context.stop(inOrder ? ExitStatus.OK : ExitStatus.DAEMON_MISSING, why);
        }
    }

    private void tell(ServicesEvent event) {
        loop.get().tell(event);
    }

    private void begin(AgentRuns agents, DlmLocks locks, RunningFile.Content left, boolean clean) {
        try {
            // Before anything is stopped or checked: a start that still goes on could undo that.
            agents.endStrays(List.of(context.paths().agentFolder(), OcfFolder.of(context.paths()).root()));
            var held = locks.adopt();
            tell(new ServicesEvent.Began(left.running(), kept(left), held.services(), held.arrivals(),
                    held.parts(), clean));
            GroupWire.prepare();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException failed) {
            LOG.error("Locks not working! {}", failed.getMessage());
            tell(new ServicesEvent.ClusterLost(failed.getMessage()));
        }
    }

    private void reconfigureUnless(ClusterConfig known) {
        try {
            var present = source.cluster();
            if (!present.equals(known)) {
                reconfigure(present.version());
            }
        } catch (IOException useless) {
            LOG.warn("cannot check whether version {} of cluster.conf is still active: {}", known.version(),
                    useless.getMessage());
        }
    }

    private void reconfigure(int version) {
        try {
            var cluster = source.cluster();
            logSheet.use(cluster.logging().of("rgmanager"));
            links.ifPresent(watch -> watch.use(cluster));
            readiness.ifPresent(tests -> tests.use(cluster));
            checks.use(CheckConfig.allOf(cluster.root()));
            if (cluster.rm().disabled()) {
                context.stop(ExitStatus.OK, "version " + version + " of cluster.conf disables rgmanager");
                return;
            }
            guard.ifPresent(one -> one.use(cluster.root()));
            tell(new ServicesEvent.Configured(source.services(cluster)));
        } catch (IOException useless) {
            LOG.error("cannot apply version {} of cluster.conf: {}", version, useless.getMessage());
        }
    }
}
