package org.quorate.ccsd.nodeagent.event;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.ccsd.nodeagent.Peers;
import org.quorate.ccsd.nodeagent.SparingRounds;
import org.quorate.ccsd.nodeagent.TimedRound;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.event.incident.Outage;
import org.quorate.event.store.OwnRecord;
import org.quorate.protocol.ccs.CcsPeerRequest.OwnEventsQuery;
import org.quorate.protocol.ccs.CcsRequest.EventsQuery;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.NodeEvents;
import org.quorate.redaction.Withheld;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;

/** The answers to the queries for events. Any thread may ask. */
public final class EventQueries {
    private static final Duration LONGEST = Duration.ofSeconds(30);
    /** A node that is no member is probably off, and a person waits. */
    private static final Duration FOR_ABSENT = Duration.ofMillis(1500);
    /** The least time between two rounds for users other than root. */
    private static final Duration REST = Duration.ofMillis(200);
    /** What all other nodes together may send of each series. It bounds the memory of a query. */
    private static final int OTHERS_BYTES = 4 * 1024 * 1024;
    /** What each node reads of each series for a brief query. */
    private static final int BRIEF_BYTES = 512 * 1024;
    /** A smaller difference of two clocks is ignored. */
    private static final long LEAST_SKEW_MILLIS = 250;
    /** Covers the differences between the nodes' times of one event. */
    private static final long MARGIN_MILLIS = 10_000;

    private final EventNodes nodes;
    private final Peers peers;
    private final OwnRecord own;
    private final SparingRounds<MemberReply.Events> ofUsers = new SparingRounds<>(REST);

    public EventQueries(Paths paths, EventNodes nodes, Peers peers) {
        this.nodes = nodes;
        this.peers = peers;
        own = new OwnRecord(paths, nodes.self());
    }

    /** This node's answer to another one. */
    public MemberReply.Events own(OwnEventsQuery query) {
        var events = own.since(System.currentTimeMillis() - query.ageMillis(),
                Math.clamp(query.mostBytes(), 0, OwnRecord.ALL_BYTES), limit(query.limitMillis()));
        return new MemberReply.Events(System.currentTimeMillis(), List.of(events));
    }

    /** The answer for the cluster, to root. */
    public MemberReply.Events all(EventsQuery query) {
        var round = new Round(query);
        var records = !query.brief() ? round.withOwn(nodes.others(), OwnRecord.ALL_BYTES)
                : query.service().isEmpty() ? latestFault(round) : failures(round, query.service());
        return new MemberReply.Events(System.currentTimeMillis(), records);
    }

    /** The questions of one query, which share its time limit. */
    private final class Round {
        private final List<String> members = nodes.members().get();
        private final long ageMillis;
        private final Duration limit;
        private final TimedRound ofMembers;
        private final TimedRound ofAbsent;
        /** The reader of this node's record keeps to its own limit. */
        private final TimedRound ofOwnRecord = new TimedRound(LONGEST);

        Round(EventsQuery query) {
            ageMillis = query.ageMillis();
            limit = limit(query.limitMillis());
            ofMembers = new TimedRound(limit);
            ofAbsent = new TimedRound(limit.compareTo(FOR_ABSENT) < 0 ? limit : FOR_ABSENT);
        }

        List<String> neighbours() {
            return nodes.neighbours().stream().filter(members::contains).toList();
        }

        List<NodeEvents> withOwn(List<String> others, int mostBytes) {
            return of(Stream.concat(Stream.of(nodes.self()), others.stream()).toList(), mostBytes);
        }

        List<NodeEvents> of(List<String> asked, int mostBytes) {
            // A node whose disk hangs must have the time to say so.
            long each = limit.toMillis() * 2 / 3;
            var ofSelf = new OwnEventsQuery(ageMillis, each, mostBytes);
            var ofOthers = new OwnEventsQuery(ageMillis, each,
                    Math.min(mostBytes, OTHERS_BYTES / Math.max(1, asked.size() - 1)));
            var answers = TimedRound.ofEach(asked, this::timeOf, node -> node.equals(nodes.self())
                    ? own(ofSelf).nodes().getFirst() : ask(node, ofOthers, limit));
            return asked.stream().map(node -> answers.get(node)
                    .orElseGet(() -> NodeEvents.missing(node, "its ccsd does not answer"))).toList();
        }

        private TimedRound timeOf(String node) {
            return node.equals(nodes.self()) ? ofOwnRecord : members.contains(node) ? ofMembers : ofAbsent;
        }
    }

    /** The answer to any other user. However often they ask, the nodes get a rest between two rounds. */
    public MemberReply.Events withheld(EventsQuery query) {
        var answer = ofUsers.fresh(() -> all(query));
        return new MemberReply.Events(answer.clockMillis(),
                answer.nodes().stream().map(node -> rewritten(node, _ -> true, Withheld::from)).toList());
    }

    private static Duration limit(long millis) {
        return Duration.ofMillis(Math.clamp(millis, 1, LONGEST.toMillis()));
    }

    private NodeEvents ask(String node, OwnEventsQuery query, Duration limit) throws IOException {
        try {
            long began = System.currentTimeMillis();
            var reply = peers.ask(node, query, limit);
            long ended = System.currentTimeMillis();
            long clock = reply.clockMillis();
            var one = reply.nodes().getFirst();
            boolean agrees = Math.abs(clock - Math.clamp(clock, began, Math.max(began, ended))) < LEAST_SKEW_MILLIS;
            return new NodeEvents(node, one.problem(), agrees ? 0 : clock - ended, one.fromMillis(), one.events());
        } catch (RefusedException refused) {
            return NodeEvents.missing(node, refused.getMessage());
        }
    }

    /** Has only the time of the latest fault. This process runs already, and so finds it faster than a command. */
    private List<NodeEvents> latestFault(Round round) {
        var asked = round.neighbours();
        var records = round.withOwn(asked, BRIEF_BYTES);
        return History.of(records, System.currentTimeMillis()).latestFault().map(fault -> {
            // A lost node that is back knows most about its loss.
            var returned = fault.subjects().stream().filter(round.members::contains)
                    .filter(node -> !asked.contains(node) && !node.equals(nodes.self())).limit(asked.size()).toList();
            var times = fault.events().stream().mapToLong(HistoryEvent::atMillis).summaryStatistics();
            long from = times.getMin() - MARGIN_MILLIS;
            long to = fault.outages().stream().mapToLong(Outage::endedMillis).reduce(times.getMax(), Math::max)
                    + MARGIN_MILLIS;
            return Stream.concat(records.stream(), round.of(returned, BRIEF_BYTES).stream())
                    .map(node -> rewritten(node, one -> one.atMillis() - node.aheadMillis() >= from
                            && one.atMillis() - node.aheadMillis() <= to, UnaryOperator.identity())).toList();
        }).orElse(List.of());
    }

    private static List<NodeEvents> failures(Round round, String service) {
        return round.withOwn(round.neighbours(), OwnRecord.ALL_BYTES).stream().map(node -> rewritten(node,
                one -> one.event() instanceof ServiceChanged change && change.service().equals(service)
                        && change.step().isFailure(), UnaryOperator.identity())).toList();
    }

    private static NodeEvents rewritten(NodeEvents node, Predicate<Recorded> kept, UnaryOperator<ClusterEvent> change) {
        return new NodeEvents(node.node(), node.problem(), node.aheadMillis(), node.fromMillis(),
                EventBytes.of(EventBytes.read(node.events()).stream().filter(kept)
                        .map(one -> new Recorded(one.node(), one.atMillis(), change.apply(one.event()))).toList()));
    }
}
