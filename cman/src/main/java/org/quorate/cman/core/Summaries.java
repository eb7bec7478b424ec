package org.quorate.cman.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.CmanMessage.Info;
import org.quorate.cman.core.message.CmanMessage.Summary;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.message.SharedState;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.SendTo;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.Received;
import org.quorate.time.Moment;
import org.quorate.wire.peer.Digest;

/**
 * The layer between {@link Membership} and the transport that keeps the size of a report independent of the number of
 * nodes. It multicasts a {@link Summary} in place of a report, and makes each summary that arrives whole again, so the
 * core decides from whole reports only.
 *
 * <p>A summary whose digest is unknown here waits, and one sender of that digest is asked for its whole report. For the
 * core this is a late message. If the answer is lost, the core asks again as for any missing report.
 */
public final class Summaries {
    /** Enough for the rounds that can overlap, and for a few partitions that merge. */
    private static final int KEPT = 8;

    private final Peer self;
    private final Membership core;
    /** The states that this node has sent or needed, the latest last; at most {@link #KEPT}. */
    private final SequencedMap<Digest, SharedState> known = new LinkedHashMap<>();
    /** The latest summary of each peer, if its digest is not {@link #known}. */
    private final SortedMap<Peer, Summary> waiting = new TreeMap<>();
    /** Whether each peer that has been heard reads summaries. */
    private final SortedMap<Peer, Boolean> reads = new TreeMap<>();
    /** The other peers of the view. */
    private List<Peer> others = List.of();

    /** A layer that knows no peer yet. */
    public Summaries(Peer self, Membership core) {
        this.self = self;
        this.core = core;
    }

    /** As {@link Membership#on}. */
    public List<MembershipEffect> on(MembershipEvent event, Moment now) {
        var effects = new ArrayList<MembershipEffect>();
        var events = switch (event) {
            case Received(var from, Summary summary) -> hear(from, summary, effects, now);
            case Received(var from, Info info) -> hear(from, info);
            case MembershipEvent.ViewInstalled(_, var members) -> {
                enter(members);
                yield List.of(event);
            }
            default -> List.of(event);
        };
        for (var each : events) {
            for (var effect : core.on(each, now)) {
                if (effect instanceof Multicast(Info info)) {
                    send(info, effects);
                } else {
                    effects.add(effect);
                }
            }
        }
        return effects;
    }

    private void enter(List<Peer> members) {
        var present = new TreeSet<>(members);
        waiting.keySet().retainAll(present);
        reads.keySet().retainAll(present);
        others = members.stream().filter(peer -> !peer.equals(self)).toList();
    }

    /** A peer that has not been heard yet may be too old, and seldom has the state. It gets the report. */
    private void send(Info info, List<MembershipEffect> effects) {
        var digest = remember(SharedState.of(info.node()));
        var strangers = others.stream().filter(peer -> !reads.containsKey(peer)).toList();
        if (reads.containsValue(false) || 2 * strangers.size() >= others.size()) {
            effects.add(new Multicast(info));
            return;
        }
        effects.add(new Multicast(new Summary(SharedState.NONE.into(info), digest)));
        strangers.forEach(peer -> effects.add(new SendTo(peer, info)));
    }

    private List<MembershipEvent> hear(Peer from, Summary summary, List<MembershipEffect> effects, Moment now) {
        reads.put(from, true);
        var rest = summary.rest();
        if (!known.containsKey(summary.shared()) && !isAskedFor(summary)) {
            // The first summary of a round comes before this node has reported what the last epoch left.
            remember(core.sharedState(now));
            if (!known.containsKey(summary.shared())) {
                effects.add(new SendTo(from, new CmanMessage.AskInfo(rest.view(), rest.round())));
            }
        }
        var state = known.get(summary.shared());
        if (state == null) {
            waiting.put(from, summary);
            return List.of();
        }
        waiting.remove(from);
        return List.of(new Received(from, state.into(rest)));
    }

    private boolean isAskedFor(Summary summary) {
        return waiting.values().stream().anyMatch(other -> other.shared().equals(summary.shared())
                && !other.rest().isOlderThan(summary.rest()));
    }

    /** A whole report that was awaited also completes the other summaries that wait for its state. */
    private List<MembershipEvent> hear(Peer from, Info info) {
        reads.put(from, info.node().readsSummaries());
        var events = new ArrayList<MembershipEvent>(List.of(new Received(from, info)));
        if (waiting.containsKey(from)) {
            var state = SharedState.of(info.node());
            var digest = remember(state);
            var whole = waiting.keySet().stream().filter(peer -> waiting.get(peer).shared().equals(digest)).toList();
            whole.forEach(peer -> events.add(new Received(peer, state.into(waiting.remove(peer).rest()))));
            // Its sender has moved on. Such a summary must not be heard much later, as if it were a sign of life.
            waiting.computeIfPresent(from, (_, last) -> last.rest().isOlderThan(info) ? null : last);
        }
        return events;
    }

    private Digest remember(SharedState state) {
        var digest = known.sequencedKeySet().reversed().stream().filter(one -> known.get(one).equals(state))
                .findFirst().orElseGet(() -> Digest.of(state));
        known.putLast(digest, state);
        if (known.size() > KEPT) {
            known.pollFirstEntry();
        }
        return digest;
    }
}
