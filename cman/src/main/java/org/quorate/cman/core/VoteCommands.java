package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.VoteChange;
import org.quorate.cman.core.quorum.Quorum;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent.ClientAsked;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Member;

/** {@code cman_tool expected} and {@code votes}. A command is answered with the epoch that follows it. */
final class VoteCommands {
    static final int MOST_VOTES = 255;

    private final LocalMember me;
    private final ClientRequests requests;
    /** The changes that somebody waits for, in the order given. */
    private final List<Awaited> awaited = new ArrayList<>();

    private record Awaited(VoteChange change, ClientAsked asked, boolean quorate) {}

    VoteCommands(LocalMember me, ClientRequests requests) {
        this.me = me;
        this.requests = requests;
    }

    void clientGone(long client) {
        awaited.removeIf(one -> one.asked().client() == client);
    }

    /** Answers those whose changes are in force now; others came too late for this epoch and are asked for anew. */
    List<MembershipEffect> epochInstalled(Agreement agreement) {
        var waiting = List.copyOf(awaited);
        awaited.clear();
        var own = me.lastHeard(me.self().name());
        boolean lost = !me.epoch().left().isEmpty();
        var effects = new ArrayList<MembershipEffect>();
        for (var one : waiting) {
            var asked = one.asked();
            if (agreement.changes().contains(one.change())) {
                effects.add(ClientRequests.done(asked));
            } else if (!agreement.quorate() && (lost || one.quorate())) {
                // What was said before that loss was known must not make up for it.
                effects.addAll(ClientRequests.refuse(asked, "LOST", "more members failed during the command, and the"
                        + " rest are not quorate; check 'cman_tool nodes' and repeat the command if it still applies"));
            } else if (!lost && own.voting().orders().contains(one.change())) {
                effects.addAll(ClientRequests.refuse(asked, "EINVAL", "the members would have no majority then"));
            } else if (asked.what() instanceof CmanRequest.SetVotes(var node, var votes)) {
                effects.addAll(setVotes(asked, node, votes));
            } else if (asked.what() instanceof CmanRequest.SetExpectedVotes(var expected)) {
                effects.addAll(setExpected(asked, expected));
            }
        }
        return effects;
    }

    List<MembershipEffect> setExpected(ClientAsked asked, int wanted) {
        if (me.epoch().number() == 0) {
            return ClientRequests.refuse(asked, "ENOENT", "this node is not a member yet");
        }
        var quorum = quorum(wanted, present());
        if (wanted < 1 || !quorum.sane()) {
            return ClientRequests.refuse(asked, "EINVAL", "expecting " + wanted + " votes makes the quorum "
                    + quorum.needed() + ", but " + quorum.present() + " are present");
        }
        return order(asked, VoteChange.expected(me.epoch().number(), me.self().id(), wanted));
    }

    List<MembershipEffect> setVotes(ClientAsked asked, String node, int wanted) {
        var id = node.isEmpty() ? Optional.of(me.self().id()) : requests.idOf(node);
        if (id.isEmpty()) {
            return ClientRequests.refuse(asked, "ENOENT", "node " + node + " is unknown");
        }
        var member = me.epoch().member(id.get());
        if (member.isEmpty()) {
            return ClientRequests.refuse(asked, "ENOENT", "node " + node + " is not a member");
        }
        int more = wanted - votesOf(member.get());
        var quorum = quorum(me.expected() + more, present() + more);
        if (wanted < 0 || wanted > MOST_VOTES || !quorum.sane()) {
            return ClientRequests.refuse(asked, "EINVAL", wanted + " votes for that node make the quorum "
                    + quorum.needed() + ", but " + quorum.present() + " would be present");
        }
        return order(asked, VoteChange.votes(me.epoch().number(), me.self().id(), id.get(), wanted));
    }

    private Quorum quorum(int expected, int present) {
        return Quorum.of(expected, present, me.settings().twoNode() && me.epoch().members().size() <= 2);
    }

    private int present() {
        return me.epoch().votes() + me.epoch().members().stream().mapToInt(one -> votesOf(one) - one.votes()).sum();
    }

    /** An override gives the members that have no vote by the records their configured ones. */
    private int votesOf(Member member) {
        return member.votes() > 0 || me.epoch().quorate() ? member.votes()
                : me.lastHeard(member.name()).voting().settings().own();
    }

    private List<MembershipEffect> order(ClientAsked asked, VoteChange change) {
        awaited.add(new Awaited(change, asked, me.epoch().quorate()));
        me.voting().order(change);
        me.hasNews();
        return List.of();
    }
}
