package org.quorate.tools.cman;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.protocol.cman.MemberState;

/** The output of {@code cman_tool status}, exact to the trailing space: scripts read it. */
public final class CmanStatusText {
    /** The level of the original that this suite speaks like. */
    public static final String PROTOCOL = "6.2.0";

    private CmanStatusText() {}

    /**
     * All lines.
     *
     * @param leftOut the nodes that an override has left out
     */
    public static String of(CmanReply.Status status, List<CmanReply.Node> nodes, Optional<Exclusion> leftOut,
            boolean managerRuns) {
        var epoch = status.present();
        var text = new StringBuilder();
        line(text, "Version: " + PROTOCOL);
        line(text, "Config Version: " + status.configVersion());
        line(text, "Cluster Name: " + status.clusterName());
        line(text, "Cluster Id: " + status.clusterId());
        line(text, "Cluster Member: Yes");
        line(text, "Cluster Generation: " + status.epoch());
        line(text, "Membership state: " + status.state());
        line(text, "Nodes: " + epoch.members().size());
        line(text, "Expected votes: " + status.expectedVotes());
        if (status.deviceVotes() >= 0) {
            line(text, "Quorum device votes: " + status.deviceVotes());
        }
        line(text, "Total votes: " + epoch.votes());
        line(text, "Node votes: " + status.nodeVotes());
        line(text, "Quorum: " + epoch.quorum() + " " + (epoch.quorate() ? " " : "Activity blocked"));
        line(text, "Active subsystems: " + status.subsystems());
        line(text, "Flags:" + status.flags().stream().map(flag -> " " + flag).collect(Collectors.joining()) + " ");
        line(text, "Ports Bound: " + status.ports().stream().map(port -> port + " ").collect(Collectors.joining())
                + " ");
        line(text, "Node name: " + status.nodeName());
        line(text, "Node ID: " + status.nodeId());
        line(text, "Multicast addresses: " + each(status.multicast()));
        line(text, "Node addresses: " + each(nodes.stream().filter(node -> node.id() == status.nodeId()).findFirst()
                .map(own -> LinkText.withSecond(status.addresses(), own)).orElse(status.addresses())));
        var disallowed = nodes.stream()
                .filter(n -> n.is(MemberState.DISALLOWED))
                .map(CmanReply.Node::name)
                .toList();
        if (!disallowed.isEmpty()) {
            line(text, "Disallowed nodes: " + each(disallowed));
        }
        // Last, and with a name of its own: scripts look for the lines above.
        ClusterWaits.of(status, managerRuns).forEach(wait -> line(text, "Waiting for: " + wait));
        if (!status.warning().isEmpty()) {
            line(text, "Warning: " + status.warning());
        }
        leftOut.ifPresent(risk -> line(text, "Warning: an override has left nodes out. " + risk.warning()));
        return text.toString();
    }

    private static String each(List<String> words) {
        return words.stream().map(word -> word + " ").collect(Collectors.joining());
    }

    private static void line(StringBuilder text, String line) {
        text.append(line).append('\n');
    }
}
