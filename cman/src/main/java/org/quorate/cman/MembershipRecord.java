package org.quorate.cman;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/** Turns what cmand tells its subscribers, and the orders that it gets, into events. For the loop's thread. */
final class MembershipRecord {
    /** These ask for a node's end because they have found a fault. */
    private static final List<String> DAEMONS = List.of("ccsd", "dlmd", "fenced", "qdiskd", "rgmanager");

    private final String self;
    private final ToLongFunction<String> silentMillis;
    private final Consumer<ClusterEvent> record;
    private Epoch last = Epoch.NONE;

    MembershipRecord(String self, ToLongFunction<String> silentMillis, Consumer<ClusterEvent> record) {
        this.silentMillis = silentMillis;
        this.self = self;
        this.record = record;
    }

    void told(CmanEvent event) {
        if (event instanceof CmanEvent.EpochInstalled(var epoch)) {
            installed(epoch);
        } else if (event instanceof CmanEvent.NodeFenced fenced) {
            record.accept(new ClusterEvent.NodeFenced(fenced.name().name(), fenced.how(), nameOf(fenced.by()),
                    fenced.through()));
        }
    }

    private void installed(Epoch epoch) {
        for (var gone : epoch.left()) {
            record.accept(gone.clean() ? new ClusterEvent.NodeLeft(gone.name().name(), epoch.number())
                    : new ClusterEvent.NodeLost(gone.name().name(), epoch.number(), epoch.quorate()));
        }
        if (epoch.quorate() || epoch.members().size() > 1) {
            newcomers(epoch).forEach(member ->
                    record.accept(new ClusterEvent.NodeJoined(member.name().name(), epoch.number())));
        }
        if (epoch.quorate() != last.quorate()) {
            record.accept(new ClusterEvent.QuorumChanged(epoch.quorate(), epoch.votes(), epoch.quorum(),
                    epoch.names().stream().map(NodeName::name).toList(), epoch.number()));
        }
        last = epoch;
    }

    /**
     * When two sides meet, each is new to the other. The smaller side counts as the one that joins, and of two equal
     * ones that which has started later. So both record the same.
     */
    private List<Member> newcomers(Epoch epoch) {
        var sides = epoch.members().stream().collect(Collectors.partitioningBy(
                member -> member.name().name().equals(self) || !epoch.joined().contains(member.id())));
        var own = sides.get(true);
        var met = sides.get(false);
        if (met.isEmpty()) {
            return last.number() == 0 ? own : List.of();
        }
        boolean smaller = own.size() == met.size() ? firstStart(own) > firstStart(met) : own.size() < met.size();
        // A node that has ended as a member, and has started anew, joins in any case.
        return epoch.members().stream().filter(member -> smaller == own.contains(member)
                || epoch.left().stream().anyMatch(gone -> gone.name().equals(member.name()))).toList();
    }

    private static long firstStart(List<Member> side) {
        return side.stream().mapToLong(Member::joinedAtMillis).min().orElse(0);
    }

    /** A member has told a node to end its cmand. */
    void heard(CmanMessage.Kill kill) {
        last.member(kill.node()).ifPresent(member ->
                suspected(new NodeSuspected(member.name().name(), NodeSuspected.Sign.KILLED, 0, kill.why())));
    }

    /** Adds the member's silence, which the core does not know. */
    void suspected(NodeSuspected sign) {
        record.accept(new NodeSuspected(sign.node(), sign.sign(), silentMillis.applyAsLong(sign.node()),
                sign.detail()));
    }

    /** A program of root has sent a request. Unlike the other methods, this is for any thread. */
    void asked(CmanRequest request, String user, String program) {
        switch (request) {
            case CmanRequest.Kill(var node, var why) when node != null && why.isEmpty() && !DAEMONS.contains(program) ->
                    record.accept(new Ordered(Ordered.Verb.KILL, node, "", user, program));
            case CmanRequest.Leave _ -> record.accept(new Ordered(Ordered.Verb.LEAVE, self, "", user, program));
            case CmanRequest.SetExpectedVotes(int votes) -> record.accept(
                    new Ordered(Ordered.Verb.SET_EXPECTED_VOTES, "", Integer.toString(votes), user, program));
            case CmanRequest.SetVotes(var node, int votes) -> record.accept(new Ordered(Ordered.Verb.SET_VOTES,
                    node == null || node.isEmpty() ? self : node, Integer.toString(votes), user, program));
            default -> { /* no order */ }
        }
    }

    private String nameOf(NodeId id) {
        return last.member(id).map(member -> member.name().name()).orElse("");
    }
}
