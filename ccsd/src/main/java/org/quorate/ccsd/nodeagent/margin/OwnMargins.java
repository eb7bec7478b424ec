package org.quorate.ccsd.nodeagent.margin;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.config.ClusterConfig;
import org.quorate.margin.Limit;
import org.quorate.margin.LimitsInForce;
import org.quorate.margin.Margin;
import org.quorate.margin.MembershipLimits;
import org.quorate.margin.Timed;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.fence.FenceProtocol;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The margins that this node has measured, each beside today's limit. Any thread may ask. */
public final class OwnMargins implements Closeable {
    private final Paths paths;
    private final String node;
    private final MarginKeeper keeper;
    /** The last answer of each daemon that limits calls. */
    private final Map<Timed.Kind, Answer> answers = new ConcurrentHashMap<>();

    private record Answer(int version, Map<Timed, Limit> limits) {}

    /** Touches no file until it is started. */
    public OwnMargins(Paths paths, String cluster, String node) {
        this.paths = paths;
        this.node = node;
        keeper = new MarginKeeper(new MarginFile(paths.stateFolder().resolve("ccsd.margins"), cluster));
    }

    /** Begins to read the stored margins. It does not wait. */
    public void start() {
        keeper.start();
    }

    /** Takes the peaks that a program on this node has seen. */
    public void add(List<Margin> peaks) {
        keeper.add(peaks.stream().map(one -> one.seenBy(node)).toList());
    }

    /**
     * Those of the last days, without what cluster.conf no longer has. The calls of a daemon that is stopped, or does
     * not answer within {@code patience}, are left out unless their limits are known by this version of cluster.conf.
     */
    public List<Margin> recent(ClusterConfig config, Duration patience) {
        long nowMs = System.currentTimeMillis();
        var recent = keeper.all().stream().flatMap(one -> one.recent(nowMs).stream()).toList();
        var ofAgents = limits(Timed.Kind.AGENT, recent, config, patience.dividedBy(2));
        var ofFencing = limits(Timed.Kind.FENCE, recent, config, patience.dividedBy(2));
        var ofMembers = new MembershipLimits(config);
        return recent.stream().map(one -> one.beside(switch (one.timed().kind()) {
            case SILENCE -> ofMembers.of(one.timed());
            // qdiskd keeps the timing with which it has started, and reports that.
            case DISK, ARBITER -> ofMembers.of(one.timed()).applies() ? one.limit() : Limit.GONE;
            case AGENT -> ofAgents.getOrDefault(one.timed(), Limit.GONE);
            case FENCE -> ofFencing.getOrDefault(one.timed(), Limit.GONE);
        })).filter(one -> one.limit().applies()).toList();
    }

    private Map<Timed, Limit> limits(Timed.Kind kind, List<Margin> margins, ClusterConfig config, Duration patience) {
        var calls = margins.stream().map(Margin::timed).filter(one -> one.kind() == kind).toList();
        var last = answers.get(kind);
        var known = last != null && last.version() == config.version() ? last.limits() : Map.<Timed, Limit>of();
        if (known.keySet().containsAll(calls)) {
            return known;
        }
        try {
            var reply = ask(kind, calls, patience);
            if (reply.isPresent()) {
                var limits = new HashMap<Timed, Limit>();
                for (int i = 0; i < calls.size(); i++) {
                    limits.put(calls.get(i), reply.get().all().get(i));
                }
                answers.put(kind, new Answer(reply.get().version(), limits));
                return limits;
            }
            return known;
        } catch (IOException | RefusedException silent) {
            return known;
        }
    }

    private Optional<? extends LimitsInForce> ask(Timed.Kind kind, List<Timed> calls, Duration patience)
            throws IOException, RefusedException {
        if (kind == Timed.Kind.AGENT) {
            return new LocalDaemon<>(paths.socket("rgmanager"), RgProtocol.LOCAL, "ccsd")
                    .ask(new RgRequest.LimitsQuery(calls), patience);
        }
        return new LocalDaemon<>(paths.socket("fenced"), FenceProtocol.LOCAL, "ccsd")
                .ask(new FenceRequest.LimitsQuery(calls), patience);
    }

    @Override
    public void close() {
        keeper.close();
    }
}
