package org.quorate.fenced.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.Answer;
import org.quorate.fenced.core.state.FenceEffect.ReportFenced;
import org.quorate.fenced.core.state.FenceEffect.Say;
import org.quorate.fenced.core.state.FenceMessage.Claim;
import org.quorate.fenced.core.state.FenceMessage.Operation;
import org.quorate.fenced.core.state.FenceMessage.Release;
import org.quorate.fenced.core.state.Reason;
import org.quorate.fencing.HoldOff;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.time.Moment;

/**
 * Requests of fence_node(8) on this node: they wait for their turn like everybody, and do
 * it themselves. A person needs neither quorum nor the fence domain; outside of it only this node's own are kept apart.
 */
final class ManualFencing {
    /** Open requests by number, in arrival order; CLAIMED ones were claimed in this epoch. */
    private final Map<Long, Request> requests = new LinkedHashMap<>();
    private final LongSupplier turns;
    private final FencedMembers members;

    private enum Stage { QUEUED, CLAIMED, GRANTED }

    private record Request(long ask, NodeId node, Stage stage, long turn, long through) {
        Request at(Stage next, long withTurn, long inEpoch) {
            return new Request(ask, node, next, withTurn, inEpoch);
        }
    }

    ManualFencing(LongSupplier turns, FencedMembers members) {
        this.turns = turns;
        this.members = members;
    }

    void asked(long ask, NodeId node) {
        requests.put(ask, new Request(ask, node, Stage.QUEUED, 0, 0));
    }

    /** A new epoch: claims on their way are void; what goes on goes on. */
    void install() {
        requests.replaceAll((_, request) -> request.stage() == Stage.CLAIMED ? request.at(Stage.QUEUED, 0, 0)
                : request);
    }

    /** What goes on, to be said again in a new epoch. */
    List<Operation> operations() {
        return requests.values().stream().filter(d -> d.stage() == Stage.GRANTED)
                .map(d -> new Operation(d.node(), d.turn())).toList();
    }

    void advance(DomainView view, Claims claims, List<FenceEffect> todo) {
        view.epoch().takeover().off().forEach(node -> settled(node, "agent", todo));
        for (var request : List.copyOf(requests.values())) {
            if (request.stage() != Stage.QUEUED || claims.holder(request.node()).isPresent()) {
                continue;
            }
            if (!view.inDomain()) {
                grantHere(view, request, todo);
            } else if (view.mayClaim()) {
                var claimed = request.at(Stage.CLAIMED, turns.getAsLong(), 0);
                requests.put(request.ask(), claimed);
                todo.add(new Say(new Claim(request.node(), claimed.turn())));
            }
        }
    }

    private void grantHere(DomainView view, Request request, List<FenceEffect> todo) {
        if (requests.values().stream().noneMatch(d -> d.stage() == Stage.GRANTED
                && d.node().equals(request.node()))) {
            requests.put(request.ask(), request.at(Stage.GRANTED, turns.getAsLong(), view.epoch().number()));
            todo.add(new Answer(request.ask(), new FenceReply.Granted()));
        }
    }

    /** This node's claim came back; whether it was one of these. */
    boolean claimCame(DomainView view, long turn, boolean won, List<FenceEffect> todo) {
        var claimed = withTurn(turn);
        claimed.ifPresent(request -> {
            if (won) {
                members.begin(view, request.node());
                requests.put(request.ask(), request.at(Stage.GRANTED, turn, view.epoch().number()));
                todo.add(new Answer(request.ask(), new FenceReply.Granted()));
            } else {
                requests.put(request.ask(), request.at(Stage.QUEUED, 0, 0));
            }
        });
        return claimed.isPresent();
    }

    private Optional<Request> withTurn(long turn) {
        return requests.values().stream().filter(d -> d.stage() != Stage.QUEUED && d.turn() == turn).findFirst();
    }

    /** A person is done; false when nothing was granted to that ask. */
    boolean over(DomainView view, long ask, boolean success, Moment now, List<FenceEffect> todo) {
        var request = requests.remove(ask);
        if (request == null || request.stage() != Stage.GRANTED) {
            return false;
        }
        long through = Math.max(request.through(), members.end(request.node(), success, now));
        // fence_node reboots the node, which is not enough where it must stay off.
        boolean counts = success && HoldOff.of(view.epoch()) != HoldOff.REQUIRED;
        if (counts) {
            todo.add(new ReportFenced(request.node(), view.nameOf(request.node()), through, "external",
                    Reason.BY_HAND, ""));
        }
        if (view.inDomain()) {
            todo.add(new Say(new Release(request.node(), request.turn(), through, counts)));
        }
        return true;
    }

    /** Somebody else was faster: who has not begun need not any more. */
    void settled(NodeId node, String how, List<FenceEffect> todo) {
        var waiting = new ArrayList<Request>();
        requests.values().stream().filter(d -> d.node().equals(node) && d.stage() != Stage.GRANTED)
                .forEach(waiting::add);
        for (var request : waiting) {
            requests.remove(request.ask());
            todo.add(new Answer(request.ask(), new FenceReply.AlreadyFenced(how)));
        }
    }
}
