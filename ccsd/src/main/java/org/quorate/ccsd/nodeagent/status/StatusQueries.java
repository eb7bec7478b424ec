package org.quorate.ccsd.nodeagent.status;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.ccsd.nodeagent.SparingRounds;
import org.quorate.ccsd.nodeagent.TimedRound;
import org.quorate.ccsd.nodeagent.margin.OwnMargins;
import org.quorate.config.ClusterConfig;
import org.quorate.protocol.ccs.CcsPeerReply;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.DraftTest;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.ccs.NodeState;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The answers to the queries for readiness and for the outline. Any thread may ask. */
public final class StatusQueries {
    static final Duration LONGEST = Duration.ofSeconds(30);

    /** The least time limit, and how long users other than root get the same answer again. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final MemberRequest.MarginsQuery CLOSE_MARGINS = new MemberRequest.MarginsQuery(32, true);

    private final String self;
    private final OwnReadiness own;
    private final Supplier<Document> active;
    private final Supplier<NodeState> state;
    private final Peers peers;
    private final ResourceStates resources;
    private final ChangeRelay changes;
    private final MarginQueries margins;
    private final FileSync files;
    private final SparingRounds<List<MemberProbes>> shared = new SparingRounds<>(SHORTEST);
    /** The outline, and the digest of the file that it was made from. Guarded by this. */
    private CcsReply.Document outline;
    private String outlined = "";

    public StatusQueries(Paths paths, String self, Supplier<Document> active, Supplier<NodeState> state, Peers peers,
            Supplier<Optional<String>> keyProblem) {
        this.self = self;
        this.own = new OwnReadiness(paths, self, keyProblem);
        this.active = active;
        this.state = state;
        this.peers = peers;
        resources = new ResourceStates(paths, self, peers);
        files = new FileSync(paths, self, active, peers);
        changes = new ChangeRelay(paths, peers);
        margins = new MarginQueries(self, new OwnMargins(paths, active.get().config().name(), self), active, peers);
    }

    /** Begins to ask the agents about a file that has become active. It does not wait. */
    public void prepare(Document document) {
        own.prepare(document.config());
    }

    /** The answers about resources. */
    public ResourceStates resources() {
        return resources;
    }

    /** The answers about margins. */
    public MarginQueries margins() {
        return margins;
    }

    /** The answers about the files of services. */
    public FileSync files() {
        return files;
    }

    /** The answers about changes. */
    public ChangeRelay changes() {
        return changes;
    }

    /** The active configuration without secrets. */
    public synchronized CcsReply.Document outline() {
        var now = active.get();
        if (!now.candidate().digest().equals(outlined)) {
            outline = new CcsReply.Document(now.config().version(), ConfigOutline.of(now.config().root()));
            outlined = now.candidate().digest();
        }
        return outline;
    }

    /** This node's answer to its rgmanager. */
    public CcsReply.Lacks lacks(CcsRequest.LacksQuery query) {
        return own.lacks().test(active.get().config(), query);
    }

    /** This node's answer to a member. */
    public CcsPeerReply.OwnProbes ownProbes(long limitMillis) {
        var first = state.get();
        var limit = Duration.ofMillis(limitMillis);
        var round = new TimedRound(limit);
        var close = round.start(() -> margins.own(CLOSE_MARGINS, limit).all().stream()
                .filter(one -> !one.closeDays().isEmpty()).toList());
        var probes = own.within(limit, active.get().config()).with(round.result(close).orElse(List.of()));
        // An update may have come between the look at the file and that at the active version.
        return new CcsPeerReply.OwnProbes(first.onDisk().equals(first.active()) ? first : state.get(), probes);
    }

    /** As {@link #probes}, but however often it is called, the members get a rest between two rounds. */
    public List<MemberProbes> sharedProbes(List<String> members, long limitMillis) {
        return shared.recent(() -> probes(members, limitMillis));
    }

    /** Asks the members at once. */
    public List<MemberProbes> probes(List<String> members, long limitMillis) {
        long limit = Math.clamp(limitMillis, SHORTEST.toMillis(), LONGEST.toMillis());
        // A member whose files hang must have the time to say so.
        long each = limit * 2 / 3;
        var answers = new TimedRound(Duration.ofMillis(limit)).ofEach(members, node -> node.equals(self)
                ? ownProbes(each) : peers.ask(node, new CcsPeerRequest.OwnProbesQuery(each), LONGEST));
        var states = new HashMap<String, String>();
        return members.stream().map(node -> answers.get(node)
                .map(one -> one.probes().with(one.probes().readiness().withFile(fileRemark(one.state())))
                        .withFiles(one.probes().files().stream().map(file -> numbered(file, states)).toList()))
                .orElseGet(() -> MemberProbes.only(NodeReadiness.unknown(node, "its ccsd does not answer")))).toList();
    }

    /** Equal digests get equal numbers. With a digest, a user could test guesses of a password. */
    private static ServiceFile.Summary numbered(ServiceFile.Summary file, Map<String, String> numbers) {
        return !file.isCompared() ? file : new ServiceFile.Summary(file.service(), file.path(),
                numbers.computeIfAbsent(file.state(), _ -> Integer.toString(numbers.size())));
    }

    /**
     * Has the members ask their resource agents afresh and test the fence devices. They take turns, since many devices
     * allow one login only.
     */
    public MemberReply.Untested testFencing(List<String> members) {
        var untested = new TreeMap<String, String>();
        for (String node : members) {
            if (node.equals(self)) {
                own.askAgentsAfresh(active.get().config());
                own.testFencing().ifPresent(why -> untested.put(node, why));
                continue;
            }
            try {
                untested.putAll(peers.ask(node, new MemberRequest.TestFencing(),
                        OwnReadiness.FENCE_TEST_LIMIT.plus(LONGEST)).why());
            } catch (IOException | RefusedException silent) {
                untested.put(node, "its ccsd does not answer");
            }
        }
        return new MemberReply.Untested(untested);
    }

    /** This node's part of that. */
    public MemberReply.Untested testOwnFencing() {
        return testFencing(List.of(self));
    }

    /** Has the members test a draft, all at once. */
    public MemberReply.DraftTests testDraft(List<String> members, MemberRequest.TestDraft request) {
        var limit = DraftReadiness.LIMIT.plusSeconds(10);
        var answers = new TimedRound(limit).ofEach(members, node ->
                node.equals(self) ? testOwnDraft(request).members() : draftTestsOf(node, request, limit));
        return new MemberReply.DraftTests(members.stream().flatMap(node -> answers.get(node)
                .orElse(List.of(DraftTest.none(node, "its ccsd does not answer"))).stream()).toList());
    }

    /** This node's part of that. */
    public MemberReply.DraftTests testOwnDraft(MemberRequest.TestDraft request) {
        return new MemberReply.DraftTests(List.of(ClusterConfig.read(request.document()).toStart().config()
                .map(draft -> own.ofDraft(active.get(), draft, request))
                .orElse(DraftTest.none(self, "the draft has errors"))));
    }

    private List<DraftTest> draftTestsOf(String node, MemberRequest.TestDraft request, Duration limit)
            throws IOException {
        try {
            return peers.ask(node, request, limit).members();
        } catch (RefusedException refused) {
            return List.of(DraftTest.none(node, refused.getMessage()));
        }
    }

    /** Without the digests, by which a user could test guesses of a password. */
    private String fileRemark(NodeState other) {
        var here = active.get().candidate();
        if (other.active().version() == here.version() && !other.active().digest().equals(here.digest())) {
            return "its version " + here.version() + " has other contents than that of " + self;
        }
        if (!other.unusable().isEmpty()) {
            return "the file is missing or has errors";
        }
        boolean beingActivated = other.onDisk().digest().equals(here.digest());
        return beingActivated || other.onDisk().equals(other.active()) ? ""
                : "the file differs from the active version " + other.active().version();
    }
}
