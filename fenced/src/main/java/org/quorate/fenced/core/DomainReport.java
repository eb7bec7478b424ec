package org.quorate.fenced.core;

import java.util.List;
import java.util.TreeSet;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceMessage.Fenced;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.fence.FenceReply;

/** A snapshot of the fence domain for {@code fence_tool ls -n}. */
record DomainReport(DomainView view, Claims claims, FenceHistory history) {
    FenceReply.Domain reply() {
        return new FenceReply.Domain(
                members().stream().map(NodeId::number).toList(),
                view.unfenced().size(),
                claims.first().map(NodeId::number).orElse(0),
                view.master().map(NodeId::number).orElse(0),
                waitState(),
                all().stream().map(this::node).toList());
    }

    private List<NodeId> members() {
        return view.epoch().groupMembers(DomainView.GROUP);
    }

    private String waitState() {
        if (!view.epoch().quorate()) {
            return "quorum";
        }
        if (!view.unheard().isEmpty()) {
            return "messages";
        }
        return view.epoch().victims().isEmpty() ? "none" : "fencing";
    }

    private TreeSet<NodeId> all() {
        var all = new TreeSet<NodeId>();
        view.policy().nodes().stream().map(FencePolicy.Node::id).forEach(all::add);
        view.epoch().members().stream().map(Member::id).forEach(all::add);
        view.epoch().victims().stream().map(Victim::id).forEach(all::add);
        return all;
    }

    private FenceReply.Node node(NodeId id) {
        var last = history.of(id);
        return new FenceReply.Node(id.number(), members().contains(id), view.epoch().isVictim(id) && !view.isOff(id),
                last.map(Fenced::by).map(NodeId::number).orElse(0), last.map(Fenced::how).orElse("none"),
                last.map(Fenced::atMillis).orElse(0L));
    }
}
