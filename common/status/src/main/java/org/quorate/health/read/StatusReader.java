package org.quorate.health.read;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.health.Absence;
import org.quorate.health.ClusterStatus;
import org.quorate.health.DaemonAnswers;
import org.quorate.protocol.ccs.CcsEvent;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.fence.FenceProtocol;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.system.RefusalNote;
import org.quorate.system.WaitNote;
import org.quorate.wire.server.StatusSocket;

/** Reads the status from the local daemons and cluster.conf. It is not for several threads at a time. */
public final class StatusReader implements Closeable {
    /** So many stopped services are asked for their cause each time. */
    private static final int MOST_STOPPED = 20;

    private final Paths paths;
    private final DaemonLink<CmanRequest, CmanReply, CmanEvent> cman;
    private final DaemonLink<RgRequest, RgReply, RgEvent> rgmanager;
    private final DaemonLink<FenceRequest, FenceReply, Void> fenced;
    private final DaemonLink<CcsRequest, CcsReply, CcsEvent> ccsd;
    private final ReadinessReader readiness;
    private final AddedServices added = new AddedServices();
    /** By the record that they explain. Not for stopped services: what they wait for changes by itself. */
    private final Map<ServiceRecord, Explanation> explained = new HashMap<>();
    /** The file as it was at {@link #modified}. */
    private CompletableFuture<Optional<ClusterConfig>> parsed = CompletableFuture.completedFuture(Optional.empty());
    private Optional<FileTime> modified = Optional.empty();
    /** The last file that had the version in force; somebody may be editing the one on disk. */
    private Optional<ClusterConfig> active = Optional.empty();

    /**
     * How to ask.
     *
     * @param program who asks
     * @param limit   how long a daemon may take to answer
     * @param changed is run, by any thread, at each event of cmand and rgmanager
     */
    public record Options(String program, Duration limit, Optional<Runnable> changed) {}

    /** Connects to nothing until it is asked. */
    public StatusReader(Paths paths, Options options) {
        this.paths = paths;
        cman = new DaemonLink<>(StatusSocket.of(paths, "cmand"), CmanProtocol.LOCAL, options,
                Optional.of(new CmanRequest.Subscribe(false)));
        rgmanager = new DaemonLink<>(StatusSocket.of(paths, "rgmanager"), RgProtocol.LOCAL, options,
                Optional.of(new RgRequest.Subscribe()));
        fenced = new DaemonLink<>(StatusSocket.of(paths, "fenced"), FenceProtocol.LOCAL, options, Optional.empty());
        ccsd = new DaemonLink<>(StatusSocket.of(paths, "ccsd"), CcsProtocol.LOCAL, options, Optional.empty());
        readiness = new ReadinessReader(paths, options);
    }

    /**
     * The status now.
     *
     * @param scrub removes secrets from what agents have said
     * @throws IOException if cmand hangs
     */
    public ClusterStatus read(long nowMs, UnaryOperator<String> scrub) throws IOException {
        boolean readable = Files.isReadable(paths.clusterConf());
        if (readable) {
            beginParsing();
        }
        var answer = cman.ask(new CmanRequest.StatusQuery());
        var status = answer.filter(one -> !one.present().members().isEmpty());
        var nodes = status.isPresent() ? nodes() : List.<CmanReply.Node>of();
        var exclusions = exclusions(nodes);
        if (cman.hangs()) {
            throw new IOException("cmand runs but does not answer; see its log");
        }
        var kernel = status.flatMap(_ -> new KernelReader(paths).read());
        status.ifPresent(one -> readiness.begin(one, kernel));
        if (!readable) {
            askForOutline();
        }
        if (nodes.isEmpty()) {
            return ClusterStatus.stopped(parsed.join().map(file -> List.copyOf(file.nodeNames())).orElse(List.of()),
                    new WaitNote(paths).read().or(new RefusalNote(paths)::read)
                            .or(() -> answer.map(CmanReply.Status::waitsFor).filter(what -> !what.isEmpty())
                                    .map(what -> "it waits for " + what)));
        }
        var resources = resources();
        var facts = !resources.services().ready() ? ServiceFacts.NONE : rgmanager
                .ask(new RgRequest.FactsQuery())
                .map(RgReply.Facts::facts).orElse(ServiceFacts.NONE);
        if (resources.services().ready() && (rgmanager.hangs() || !resources.hasInstancesOf(facts))) {
            // With only some of the answers, the problems in the others would go unreported.
            resources = DaemonAnswers.Resources.NONE;
            facts = ServiceFacts.NONE;
        }
        var explanations = explanations(resources.services());
        var fencing = fenced.ask(new FenceRequest.FailuresQuery());
        var hung = Stream.of(fenced.hangs() ? "fenced" : "", rgmanager.hangs() ? "rgmanager" : "")
                .filter(name -> !name.isEmpty()).toList();
        var silent = cman.ask(new CmanRequest.SilencesQuery())
                .map(CmanReply.Silences::all).orElse(List.of());
        var onDisk = parsed.join();
        active = onDisk.filter(file -> file.version() == status.get().configVersion()).or(() -> active);
        return new DaemonAnswers(status.get(), nodes, exclusions, resources, explanations,
                fencing.orElse(FenceReply.Failures.NONE), hung, silent, active.or(() -> onDisk), readiness.latest(),
                added.in(resources.services(), nowMs), facts, kernel).status(nowMs, scrub);
    }

    /** Whether the members have changed since this status was read. */
    public boolean isOutdated(ClusterStatus status) throws IOException {
        return status.member() && cman.ask(new CmanRequest.StatusQuery())
                .filter(now -> now.present().number() != status.quorum().epoch()).isPresent();
    }

    /** Why this machine is no member, after {@link #read} has found that. */
    public Absence absence() throws IOException {
        if (cman.ask(new CmanRequest.StatusQuery()).isPresent()
                || new WaitNote(paths).read().isPresent()) {
            return Absence.JOINING;
        } else if (Files.notExists(paths.clusterConf())) {
            return Absence.NO_CLUSTER;
        } else if (Files.notExists(paths.authKey())) {
            return Absence.NO_KEY;
        } else if (new RefusalNote(paths).read().isPresent()) {
            return Absence.REFUSED;
        }
        return Files.isReadable(paths.clusterConf()) && !ClusterConfig.read(paths.clusterConf()).errors().isEmpty()
                ? Absence.BAD_FILE : Absence.STOPPED;
    }

    /** The nodes with their links; none without cmand. */
    public List<CmanReply.Node> nodes() throws IOException {
        return cman.ask(new CmanRequest.NodesQuery()).map(CmanReply.Nodes::nodes)
                .orElse(List.of());
    }

    private CmanReply.Exclusions exclusions(List<CmanReply.Node> nodes) throws IOException {
        if (!CmanReply.Exclusions.arePossible(nodes)) {
            return CmanReply.Exclusions.NONE;
        }
        return cman.ask(new CmanRequest.ExclusionsQuery())
                .orElse(CmanReply.Exclusions.NONE);
    }

    private static Optional<FileTime> modified(Path file) {
        try {
            return Optional.of(Files.getLastModifiedTime(file));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    /** A command takes as long for the file as for the daemons' answers, so the two overlap. */
    private void beginParsing() {
        var time = modified(paths.clusterConf());
        if (!time.equals(modified)) {
            modified = time;
            parsed = CompletableFuture.supplyAsync(
                    () -> ClusterFile.read(paths.clusterConf()).root().map(ClusterConfig::despiteErrors),
                    task -> Thread.ofPlatform().daemon().name("cluster.conf").start(task));
        }
    }

    private void askForOutline() throws IOException {
        modified = Optional.empty();
        parsed = CompletableFuture.completedFuture(ccsd.ask(new CcsRequest.OutlineQuery())
                .flatMap(outline -> ClusterFile.parse(outline.document()).root()).map(ClusterConfig::despiteErrors));
    }

    private DaemonAnswers.Resources resources() throws IOException {
        var services = rgmanager.ask(new RgRequest.ServicesQuery());
        if (services.isEmpty()) {
            return DaemonAnswers.Resources.NONE;
        }
        var managers = rgmanager.ask(new RgRequest.ManagersQuery());
        var locked = rgmanager.ask(new RgRequest.LockQuery());
        if (managers.isEmpty() || locked.isEmpty()) {
            return DaemonAnswers.Resources.NONE;
        }
        return new DaemonAnswers.Resources(services.get(), managers.get(), locked.get().locked(),
                rgmanager.ask(new RgRequest.InstancesQuery())
                        .orElse(DaemonAnswers.Resources.NONE.instances()));
    }

    private List<Explanation> explanations(RgReply.Services services) throws IOException {
        var wanted = services.services().stream()
                .filter(service -> services.ready() && DaemonAnswers.needsExplanation(service)).toList();
        explained.keySet().retainAll(Set.copyOf(wanted));
        var all = new ArrayList<Explanation>();
        int stopped = 0;
        for (var service : wanted) {
            boolean changing = service.is(ServiceState.STOPPED);
            if (explained.containsKey(service)) {
                all.add(explained.get(service));
            } else if (!changing || ++stopped <= MOST_STOPPED) {
                var answer = rgmanager.ask(new RgRequest.ExplainQuery(service.name()))
                        .map(RgReply.Explained::explanation);
                answer.ifPresent(all::add);
                answer.filter(one -> !changing && one.record().equals(service))
                        .ifPresent(one -> explained.put(service, one));
            }
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        try (cman; rgmanager; fenced; ccsd) {
            explained.clear();
        }
    }
}
