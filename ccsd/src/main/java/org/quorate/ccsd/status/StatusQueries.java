package org.quorate.ccsd.status;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.quorate.api.ccs.CcsPeerReply;
import org.quorate.api.ccs.CcsPeerRequest;
import org.quorate.api.ccs.CcsReply;
import org.quorate.api.ccs.NodeReadiness;
import org.quorate.api.ccs.NodeState;
import org.quorate.ccsd.file.Document;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The answers to the queries for readiness and for the outline. Any thread may ask. */
public final class StatusQueries {
    static final Duration LONGEST = Duration.ofSeconds(30);

    /** The least time limit, and how long users other than root get the same answer again. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final String self;
    private final OwnReadiness own;
    private final Supplier<Document> active;
    private final Supplier<NodeState> state;
    private final Peers peers;
    /** Guards the two fields below. Root never waits for it. */
    private final Object sharing = new Object();
    private CcsReply.Readiness shared;
    private long sharedUntil = System.nanoTime();
    /** The outline, and the digest of the file that it was made from. Guarded by this. */
    private CcsReply.Document outline;
    private String outlined = "";

    /** The ccsds of the other nodes. */
    public interface Peers {
        /** Sends one request. */
        CcsPeerReply call(String node, CcsPeerRequest request) throws IOException, RefusedException;
    }

    public StatusQueries(Paths paths, String self, Supplier<Document> active, Supplier<NodeState> state, Peers peers) {
        this.self = self;
        this.own = new OwnReadiness(paths, self);
        this.active = active;
        this.state = state;
        this.peers = peers;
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

    /** This node's answer to a member. */
    public CcsPeerReply.State answer(CcsPeerRequest.StateQuery query) {
        var first = state.get();
        if (query.readinessMillis() <= 0) {
            return new CcsPeerReply.State(first);
        }
        var readiness = own.within(Duration.ofMillis(query.readinessMillis()), active.get().config());
        // An update may have come between the look at the file and that at the active version.
        return new CcsPeerReply.State(first.onDisk().equals(first.active()) ? first : state.get(), List.of(readiness));
    }

    /** As {@link #readiness}, but however often it is called, the members get a rest between two rounds. */
    public CcsReply.Readiness sharedReadiness(List<String> members, long limitMillis) {
        synchronized (sharing) {
            if (System.nanoTime() - sharedUntil >= 0) {
                shared = readiness(members, limitMillis);
                sharedUntil = System.nanoTime() + SHORTEST.toNanos();
            }
            return shared;
        }
    }

    /** Asks the members at once. */
    public CcsReply.Readiness readiness(List<String> members, long limitMillis) {
        long limit = Math.clamp(limitMillis, SHORTEST.toMillis(), LONGEST.toMillis());
        var round = new TimedRound(Duration.ofMillis(limit));
        // A member whose files hang must have the time to say so.
        var query = new CcsPeerRequest.StateQuery(limit * 2 / 3);
        var answers = new LinkedHashMap<String, Future<CcsPeerReply.State>>();
        members.forEach(node -> answers.put(node, round.start(
                () -> node.equals(self) ? answer(query) : (CcsPeerReply.State) peers.call(node, query))));
        var all = members.stream().map(node -> round.result(answers.get(node)).flatMap(this::readinessIn)
                .orElseGet(() -> NodeReadiness.unknown(node, "its ccsd does not answer"))).toList();
        answers.values().forEach(answer -> answer.cancel(true));
        return new CcsReply.Readiness(all);
    }

    private Optional<NodeReadiness> readinessIn(CcsPeerReply.State answer) {
        return answer.readiness().stream().findFirst().map(own -> own.withFile(fileRemark(answer.state())));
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
