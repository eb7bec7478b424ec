package org.quorate.rgmanager.notice;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Link;
import org.quorate.rgmanager.core.central.CentralEvent;
import org.quorate.rgmanager.core.central.ScriptVariables;

/**
 * The notifications about lost and restored links. Only the two ends of a link know its state, so the end with the
 * lower node id reports it; the other end does if no rgmanager runs there.
 */
final class LinkNotices {
    private final int self;
    /** The links that were last seen down. One stays here while its node is away. */
    private final Set<Ends> down = new HashSet<>();

    private record Ends(String peer, int link) {}

    LinkNotices(int self) {
        this.self = self;
    }

    /**
     * The variables of a notification for each link and state that is news, with all peers that it concerns.
     *
     * @param hasManager whether a node runs rgmanager
     */
    List<SortedMap<String, String>> news(List<CmanReply.Node> nodes, IntPredicate hasManager) {
        var notices = new ArrayList<SortedMap<String, String>>();
        String own = nodes.stream().filter(node -> node.id() == self).map(CmanReply.Node::name).findFirst().orElse("");
        for (int link = 1; link <= 2; link++) {
            for (String state : List.of(Link.DOWN, Link.UP)) {
                var peers = new ArrayList<String>();
                for (var node : nodes) {
                    if (node.id() != self && enters(node, link, state)
                            && (self < node.id() || !hasManager.test(node.id()))) {
                        peers.add(node.name());
                    }
                }
                if (!peers.isEmpty()) {
                    notices.add(variables(own, link, state, peers));
                }
            }
        }
        return notices;
    }

    private boolean enters(CmanReply.Node node, int link, String state) {
        var ends = new Ends(node.name(), link);
        return node.links().stream().anyMatch(one -> one.number() == link && one.state().equals(state))
                && (state.equals(Link.DOWN) ? down.add(ends) : down.remove(ends));
    }

    private SortedMap<String, String> variables(String own, int link, String state, List<String> peers) {
        String text = "link " + link + " between " + own + " and " + String.join(", ", peers) + " is " + state;
        var variables = ScriptVariables.of(new CentralEvent.Review(text), self);
        variables.put("event_text", text);
        variables.put("link_number", Integer.toString(link));
        variables.put("link_state", state);
        variables.put("link_peers", String.join(" ", peers));
        return variables;
    }
}
