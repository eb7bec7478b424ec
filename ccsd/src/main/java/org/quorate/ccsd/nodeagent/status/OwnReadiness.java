package org.quorate.ccsd.nodeagent.status;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.agents.Inspection;
import org.quorate.agents.MissingPrograms;
import org.quorate.agents.files.FileLister;
import org.quorate.agents.ready.AgentReadiness;
import org.quorate.agents.ready.ServiceLacks;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.nodeagent.TimedRound;
import org.quorate.config.ClusterConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.network.AltName;
import org.quorate.essential.EssentialsLookup;
import org.quorate.health.read.KernelReader;
import org.quorate.proof.ProofFiles;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.DraftTest;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.protocol.ccs.Proof;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.fence.FenceProtocol;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.protocol.kernel.KernelReport;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.system.Boot;
import org.quorate.system.Paths;
import org.quorate.system.PlatformFaults;
import org.quorate.system.Version;
import org.quorate.wire.Asks;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.Protocol;
import org.quorate.wire.RefusedException;

/** This node's readiness, from its files, its key and its daemons. Any thread may ask. */
final class OwnReadiness {
    /** For the test of all fence devices by one member. */
    static final Duration FENCE_TEST_LIMIT = Duration.ofMinutes(10);
    /** For asking all resource agents afresh. */
    private static final Duration AGENTS_LIMIT = Duration.ofSeconds(25);
    /** A status must not wait for the name server. A late answer counts in the next report. */
    private static final Duration LOOKUP_LIMIT = Duration.ofMillis(100);

    private final Paths paths;
    private final String node;
    private final MissingPrograms programs;
    private final AgentReadiness agents;
    private final ServiceLacks lacks;
    private final FileLister lister = new FileLister();
    private final EssentialsLookup essentials;
    private final Supplier<Optional<String>> keyProblem;
    /** The latest. No other begins while it runs, so a hung file system costs one thread. */
    private Future<Inspection> inspection = CompletableFuture.completedFuture(Inspection.NONE);
    /** What the latest inspection has found in the operating system. */
    private volatile List<String> platform = List.of();
    /** These three are of the latest inspection too. */
    private volatile List<ServiceFile.Summary> serviceFiles = List.of();
    private volatile List<Proof> proofs = List.of();
    private volatile String boot = "";

    OwnReadiness(Paths paths, String node, Supplier<Optional<String>> keyProblem) {
        this.paths = paths;
        this.node = node;
        this.keyProblem = keyProblem;
        programs = MissingPrograms.of(paths);
        agents = new AgentReadiness(paths, node);
        lacks = new ServiceLacks(paths, node, agents);
        essentials = EssentialsLookup.ofNode(node, LOOKUP_LIMIT);
    }

    ServiceLacks lacks() {
        return lacks;
    }

    void prepare(ClusterConfig config) {
        agents.prepare(config.root());
    }

    DraftTest ofDraft(Document active, ClusterConfig draft, MemberRequest.TestDraft request) {
        return new DraftReadiness(paths, node, programs, agents).of(active, draft, request);
    }

    /** The next query gets the answers, or learns that they are late. */
    void askAgentsAfresh(ClusterConfig config) {
        try {
            agents.afresh(config.root(), AGENTS_LIMIT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    MemberProbes within(Duration limit, ClusterConfig config) {
        var round = new TimedRound(limit);
        var files = inspect(config);
        // The rest of the time is for the report of those that have answered.
        var asked = round.start(() -> agents.latest(config.root(), limit.minus(limit.dividedBy(5))));
        var fenced = round.start(() -> ask("fenced", FenceProtocol.LOCAL, new FenceRequest.FailuresQuery()));
        var tests = round.start(() -> ask("fenced", FenceProtocol.LOCAL, new FenceRequest.FenceTestsQuery()));
        var rgmanager = round.start(() -> ask("rgmanager", RgProtocol.LOCAL, new RgRequest.ManagersQuery()));
        var cmand = round.start(() -> WatchdogConfig.of(config).isEmpty() ? new CmanReply.Watchdog("")
                : ask("cmand", CmanProtocol.LOCAL, new CmanRequest.WatchdogQuery()));
        var inspected = round.result(files);
        var report = round.result(asked).orElse(AgentReadiness.Report.LATE);
        var found = inspected.orElse(Inspection.NONE).and(report.found());
        var failures = round.result(fenced).orElse(FenceReply.Failures.NONE);
        var tested = round.result(tests)
                .orElse(new FenceReply.FenceTests(0, Map.of(), List.of(), List.of(), List.of()));
        var overdue = round.result(rgmanager).map(RgReply.Managers::overdue).orElse(List.of());
        var watchdog = round.result(cmand).map(CmanReply.Watchdog::problem).filter(why -> !why.isEmpty())
                .map(why -> Obstacle.ofNode(Obstacle.Kind.WATCHDOG, why));
        tests.cancel(true);
        var hung = Stream.of(cmand.cancel(true) ? "cmand" : "", fenced.cancel(true) ? "fenced" : "",
                rgmanager.cancel(true) ? "rgmanager" : "").filter(name -> !name.isEmpty()).toList();
        String unchecked = inspected.isPresent() ? report.untested() : files.state() == Future.State.FAILED
                ? "its boot settings or mounts cannot be read"
                : "its files were not read in time; a mount or an agent may hang";
        var checks = Stream.concat(failures.checks().stream(), found.fencing().stream()).toList();
        return new MemberProbes(new NodeReadiness(node, unchecked, Version.NUMBER, "", found.lacks(), found.atBoot(),
                new FenceReply.Failures(checks, failures.attempts(), failures.faults()), overdue, hung),
                Stream.concat(found.obstacles().stream(), watchdog.stream()).toList(), tested.testedMillis(),
                tested.untestable(), platform, boot, proofs, tested.passed(), found.essentials(), tested.notUnfenced(),
                tested.headStarts()).with(new KernelReader(paths).read().orElse(KernelReport.NONE))
                .withFiles(serviceFiles);
    }

    /** Has this node's fenced test all devices; says why it did not. */
    Optional<String> testFencing() {
        try {
            return new LocalDaemon<>(paths.socket("fenced"), FenceProtocol.LOCAL, "ccsd")
                    .ask(new FenceRequest.TestFencing(), FENCE_TEST_LIMIT)
                    .map(reply -> reply.why().values().stream().findFirst())
                    .orElse(Optional.of("its fenced has ended"));
        } catch (IOException | RefusedException silent) {
            return Optional.of("its fenced does not answer");
        }
    }

    private synchronized Future<Inspection> inspect(ClusterConfig config) {
        if (inspection.isDone()) {
            var task = new FutureTask<>(() -> tryFiles(config));
            // A virtual thread would hang together with its carrier.
            Thread.ofPlatform().daemon().name("inspect").start(task);
            inspection = task;
        }
        return inspection;
    }

    private Inspection tryFiles(ClusterConfig config) throws IOException {
        var found = Inspection.of(config, node, paths, programs).and(Inspection.ofEssentials(config, essentials));
        platform = new PlatformFaults(paths).all(config.nodes().stream().flatMap(one ->
                Stream.concat(Stream.of(one.name()), one.altName().map(AltName::name).stream())).toList());
        proofs = new ProofFiles(paths).validFor(config);
        boot = Boot.ofUserSpace();
        serviceFiles = lister.summaries(config.root(), node, paths);
        var obstacles = new ArrayList<>(found.obstacles());
        StateProbe.of(paths.stateFolder()).ifPresent(obstacles::add);
        keyProblem.get().ifPresent(why -> obstacles.add(Obstacle.ofNode(Obstacle.Kind.KEY, why)));
        return new Inspection(found.lacks(), found.atBoot(), found.fencing(), obstacles, found.essentials());
    }

    private <R, A extends R> A ask(String daemon, Protocol<?, R, ?> protocol, Asks<A> request)
            throws IOException, RefusedException {
        try (var client = FrameClient.local(paths.socket(daemon), protocol, Hello.of("ccsd"),
                FrameClient.Listener.none(), StatusQueries.LONGEST)) {
            return client.ask(request, StatusQueries.LONGEST);
        }
    }
}
