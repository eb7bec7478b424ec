package org.quorate.health;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.AcceptedWarning;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.PassedTest;
import org.quorate.protocol.kernel.KernelReport;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;

/**
 * The replies of one member's daemons, and its cluster.conf.
 *
 * @param explanations of the services for which {@link #needsExplanation} holds
 * @param hung         the daemons that accept connections and do not answer
 * @param silent       the daemons of all members that do not answer their cmand
 * @param probes       of the members, as ccsd has collected them
 * @param added        the new services that rgmanager is about to place
 * @param kernel       of this node; empty if it does not use the kernel's lock manager
 */
public record DaemonAnswers(CmanReply.Status cman, List<CmanReply.Node> nodes, CmanReply.Exclusions exclusions,
        Resources resources, List<Explanation> explanations, FenceReply.Failures fencing, List<String> hung,
        List<SilentDaemon> silent, Optional<ClusterConfig> config, List<MemberProbes> probes, List<ServiceName> added,
        ServiceFacts facts, Optional<KernelReport> kernel) {
    /** How long a failure from which a service has recovered stays a warning. */
    static final Duration RECENT = Duration.ofMinutes(10);

    /** The replies of rgmanager. */
    public record Resources(RgReply.Services services, RgReply.Managers managers, boolean locked,
            RgReply.Instances instances) {
        /** Without an rgmanager. */
        public static final Resources NONE = new Resources(new RgReply.Services(false, List.of()),
                new RgReply.Managers(List.of(), 0), false, new RgReply.Instances(List.of()));

        /** False if the instances were asked for while the managers were syncing, when they name none. */
        public boolean hasInstancesOf(ServiceFacts facts) {
            return facts.replicas().isEmpty() || !instances.instances().isEmpty();
        }
    }

    /** Whether a service has a problem whose cause is in rgmanager's decisions about it. */
    public static boolean needsExplanation(ServiceRecord service) {
        return service.is(ServiceState.STOPPED, ServiceState.FAILED) || service.partial();
    }

    static boolean isRecent(long seconds, long nowMs) {
        return nowMs - seconds * 1000 < RECENT.toMillis();
    }

    /** The status that they amount to. {@code scrub} removes secrets from what agents have said. */
    public ClusterStatus status(long nowMs, UnaryOperator<String> scrub) {
        var epoch = cman.present();
        var all = nodes.stream().filter(node -> node.id() > 0).map(this::describe).toList();
        var names = new HashMap<Integer, String>();
        all.forEach(node -> names.put(node.id(), node.name()));
        var services = resources.services().services().stream().map(one -> new ClusterStatus.Service(one.name().text(),
                one.state().text(), names.getOrDefault(one.owner(), ""), names.getOrDefault(one.lastOwner(), ""),
                one.restarts(), one.transition() * 1000, one.frozen(), one.partial())).toList();
        var instances = instances(names, scrub);
        var quorum = new ClusterStatus.Quorum(epoch.number(), epoch.quorate(), epoch.votes(), epoch.quorum(),
                cman.expectedVotes(), cman.deviceVotes());
        var findings = new Findings(this, nowMs);
        var causes = findings.causes();
        causes.replaceAll((_, cause) -> scrub.apply(cause));
        var known = resources.services().ready() ? services : List.<ClusterStatus.Service>of();
        var members = new MemberFindings(reports(), ofMembers(), epoch.names(), known, listeningDevices(),
                knownAlive());
        var orders = new OrderProblems(facts.orders(),
                all.stream().collect(Collectors.toMap(ClusterStatus.Node::id, node -> node, (first, _) -> first)));
        var silences = silent.stream().map(one ->
                ProblemKind.DAEMON_HANGS.ofNode(one.node().name(), one.daemon().program()).because(one.outlook()));
        var proofs = new ProofFindings(ofMembers());
        var ofAgents = facts.findings().stream().filter(one -> names.containsKey(one.node()))
                .map(one -> problemOf(one, names.get(one.node()), instances)).toList();
        var found = Stream.of(silences, findings.all(), members.all(), new ReplicaProblems(instances).beside(ofAgents),
                        orders.all(), kernelProblems(all),
                        orders.ofReserved(known), new SightingProblems(facts.sightings(), orders.nodes(), known).all(),
                        ofAgents.stream(), new FileProblems(ofMembers(), known).all(),
                        config.stream().flatMap(file -> proofs.notices(file, known, instances)),
                        new MarginProblems(ofMembers(), config, ZoneId::systemDefault).all(),
                        facts.walk().stream().flatMap(walk -> new WalkProblems(walk).all(all)),
                        config.stream().flatMap(file -> new SinglePoints(file).all()))
                .flatMap(some -> some)
                .map(problem -> config.map(file -> Remedy.forConfig(problem, file)).orElse(problem))
                .map(problem -> problem.because(scrub.apply(problem.cause()))
                        .seenBy(problem.seenBy().isEmpty() ? cman.nodeName() : problem.seenBy())).distinct().toList();
        return new ClusterStatus(cman.clusterName(), cman.nodeName(), cman.configVersion(), quorum, all,
                resources.services().ready(), resources.locked(), services, instances,
                new Evidence(List.of(), causes, found, facts.waits(),
                        config.map(file -> AcceptedWarning.inForce(file.root(), nowMs)).orElse(List.of()),
                        fenceTestedMs(), proofs.latest(), passedTests(), facts.troubles().stream()
                                .map(one -> new ServiceTrouble(one.service().text(), one.downSince() * 1000,
                                        Failure.of(one.failures(), names, scrub))).toList()));
    }

    /** This node's own report is newer than the one that ccsd has collected, and needs no daemon. */
    private Stream<HealthProblem> kernelProblems(List<ClusterStatus.Node> all) {
        if (kernel.isEmpty() && probes.stream().allMatch(member -> member.kernel().equals(KernelReport.NONE))) {
            return Stream.empty();
        }
        var reports = new TreeMap<String, KernelReport>();
        ofMembers().forEach(member -> reports.put(member.node(), member.kernel()));
        kernel.ifPresent(own -> reports.put(cman.nodeName(), own));
        boolean disturbed = !cman.present().quorate() || all.stream().anyMatch(ClusterStatus.Node::lost);
        return new KernelProblems(reports, disturbed, config).all();
    }

    private List<ClusterStatus.Instance> instances(Map<Integer, String> names, UnaryOperator<String> scrub) {
        var replicas = new HashMap<List<Object>, ServiceFacts.Replica>();
        facts.replicas().forEach(one -> replicas.put(List.of(one.service(), one.node()), one));
        return resources.instances().instances().stream().map(one -> {
            var instance = new ClusterStatus.Instance(one.service().text(), names.getOrDefault(one.node(), ""),
                    one.state(), one.score(), scrub.apply(one.note()));
            var replica = replicas.get(List.of(one.service(), one.node()));
            return replica == null ? instance : instance.with(replica);
        }).toList();
    }

    private static HealthProblem problemOf(ServiceFacts.Finding finding, String node,
            List<ClusterStatus.Instance> instances) {
        String service = finding.service().text();
        String settings = String.join(", ", finding.settings());
        return switch (finding.subject()) {
            case RESTART -> ProblemKind.RESTART_PENDING.ofService(service, node, settings);
            case DIFFERS -> ProblemKind.SETTINGS_DIFFER.ofService(service, node, settings);
            case SLOT -> ProblemKind.SLOT_ONLY_ON_PRIMARY.ofService(service, settings);
            case UNLOGGED -> ProblemKind.UNLOGGED_TABLES.ofService(service, settings);
            case ATTENTION -> kindOfAttention(finding.settings()).ofService(service,
                    Stream.concat(Stream.of(node), finding.settings().stream()).toArray(String[]::new))
                    .because(instances.stream()
                    .filter(one -> one.service().equals(service) && one.node().equals(node))
                    .map(ClusterStatus.Instance::note).findFirst().orElse(""));
        };
    }

    private static ProblemKind kindOfAttention(List<String> words) {
        if (words.contains(ServiceFacts.Finding.RIVAL)) {
            return ProblemKind.RIVAL_COPIES;
        }
        return words.contains(ServiceFacts.Finding.IMPOSSIBLE) ? ProblemKind.COPIES_CONTRADICT
                : ProblemKind.INSTANCE_IMPAIRED;
    }

    private long fenceTestedMs() {
        long oldest = ofMembers().stream().mapToLong(MemberProbes::fenceTestedMillis).min().orElse(0);
        return oldest == MemberProbes.NO_DEVICES || isNoDeviceTestable() ? Evidence.NO_DEVICES : oldest;
    }

    private List<PassedTest> passedTests() {
        var latest = new LinkedHashMap<List<String>, PassedTest>();
        ofMembers().stream().flatMap(member -> member.passedTests().stream())
                .sorted(Comparator.comparingLong(PassedTest::atMs))
                .forEach(test -> latest.put(List.of(test.node(), test.device()), test));
        reports().stream().flatMap(report -> report.fencing().checks().stream())
                .forEach(failed -> latest.remove(List.of(failed.node(), failed.device())));
        return List.copyOf(latest.values());
    }

    /** This node, and the members whose heartbeats arrive while a daemon is silent, or which have no ccsd to ask. */
    private List<String> knownAlive() {
        return Stream.of(Stream.of(cman.nodeName()), silent.stream().map(one -> one.node().name()),
                cman.present().members().stream().filter(one -> !one.isIn("ccs")).map(one -> one.name().name()))
                .flatMap(some -> some).toList();
    }

    private List<String> listeningDevices() {
        return config.stream().flatMap(file -> file.nodes().stream()).flatMap(node -> node.methods().stream())
                .flatMap(method -> method.devices().stream()).filter(FenceDevice::onlyListens).map(FenceDevice::name)
                .toList();
    }

    private boolean isNoDeviceTestable() {
        var untestable = ofMembers().stream().flatMap(one -> one.untestable().keySet().stream()).toList();
        return !untestable.isEmpty() && config.stream().flatMap(file -> file.nodes().stream())
                .flatMap(node -> node.methods().stream()).flatMap(method -> method.devices().stream())
                .allMatch(device -> untestable.contains(device.name()));
    }

    private List<MemberProbes> ofMembers() {
        var members = cman.present().names();
        return probes.stream().filter(one -> members.contains(new NodeName(one.node()))).toList();
    }

    /** What this node's daemons have just said, then what ccsd has collected from those that are still members. */
    List<NodeReadiness> reports() {
        var own = new NodeReadiness(cman.nodeName(), "", "", "", List.of(), List.of(), fencing,
                resources.managers().overdue(), hung);
        return Stream.concat(Stream.of(own), ofMembers().stream().map(MemberProbes::readiness)).toList();
    }

    private ClusterStatus.Node describe(CmanReply.Node node) {
        var member = cman.present().member(new NodeId(node.id()));
        String absence = node.victim() ? ClusterStatus.Node.LOST : ClusterStatus.Node.OFFLINE;
        var managers = resources.managers();
        return new ClusterStatus.Node(node.name(), node.id(), node.votes(),
                member.isPresent() ? ClusterStatus.Node.MEMBER : absence,
                managers.nodes().contains(node.id()), managers.maintained().contains(node.id()),
                member.map(Member::configVersion).orElse(0), node.joinedAtMillis(), node.lastFencedMillis(),
                node.addresses());
    }
}
