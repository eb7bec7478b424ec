package org.quorate.tools.cman;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.MemberState;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Printf;

/** The output of {@code cman_tool nodes}, exact to the byte. */
public final class NodesText {
    private static final String NO_TIME = " ".repeat(19);
    private static final String NAME = "Name";
    private static final int MOST_COLUMNS = 10;

    private final ClockText times;
    private final boolean fencing;
    private final boolean addresses;

    /**
     * A way of printing.
     *
     * @param times     formats the times
     * @param fencing   {@code -f}: when a node was fenced last
     * @param addresses {@code -a}
     */
    public NodesText(ClockText times, boolean fencing, boolean addresses) {
        this.times = times;
        this.fencing = fencing;
        this.addresses = addresses;
    }

    /** The table. */
    public String table(List<CmanReply.Node> nodes) {
        var text = new StringBuilder();
        long disallowed = nodes.stream().filter(n -> n.is(MemberState.DISALLOWED)).count();
        if (disallowed > 0) {
            text.append("NOTE: There are ").append(disallowed).append(" disallowed nodes,\n")
                    .append("      members list may seem inconsistent across the cluster\n");
        }
        boolean linked = nodes.stream().anyMatch(node -> !node.links().isEmpty());
        int width = nodes.stream().filter(node -> !node.links().isEmpty()).mapToInt(node -> node.name().length())
                .reduce(NAME.length(), Math::max);
        text.append("Node  Sts   Inc   Joined               ").append(padded(NAME, width, linked ? "Links" : ""))
                .append('\n');
        for (var node : nodes) {
            String links = letter(node) == 'M' ? LinkText.states(node.links(), ", ") : "";
            text.append(Printf.format("%4d   %c  %5d   %s  %s\n", node.id(), letter(node),
                    node.incarnation(), joined(node), padded(node.name(), width, links)));
            if (fencing) {
                text.append(lastFenced(node));
            }
            if (addresses) {
                text.append("       Addresses: ");
                LinkText.withSecond(node.addresses(), node).forEach(address -> text.append(address).append(' '));
                text.append('\n');
            }
        }
        return text.toString();
    }

    private static String padded(String name, int width, String next) {
        return next.isEmpty() ? name : name + " ".repeat(width - name.length() + 2) + next;
    }

    private String lastFenced(CmanReply.Node node) {
        var text = new StringBuilder();
        if (node.lastFencedMillis() > 0) {
            text.append(Printf.format("       Last fenced:   %-15s by %s\n", time(node.lastFencedMillis()),
                    node.lastFencedHow()));
        }
        if (node.victim() && node.incarnation() > 0) {
            text.append("       Node has not been fenced since it went down\n");
        }
        return text.toString();
    }

    /** Chosen columns only; unknown ones are ignored. */
    public static String columns(List<CmanReply.Node> nodes, String list) {
        var names = List.of(list.split(","));
        return nodes.stream()
                .map(node -> names.stream()
                        .limit(MOST_COLUMNS)
                        .map(name -> column(node, name))
                        .collect(Collectors.joining()) + "\n")
                .collect(Collectors.joining());
    }

    private static String column(CmanReply.Node node, String name) {
        return switch (name) {
            case "id" -> node.id() + " ";
            case "name" -> node.name() + " ";
            case "type" -> letter(node) + " ";
            case "addr" -> String.join(",", node.addresses()) + " ";
            case "links" -> node.links().isEmpty() ? "" : LinkText.states(node.links(), ",") + " ";
            case "votes" -> node.votes() + " ";
            case "exp" -> node.expected() + " ";
            case "state" -> node.state() + " ";
            default -> "";
        };
    }

    private static char letter(CmanReply.Node node) {
        return Stream.of(MemberState.values()).filter(node::is).findFirst().map(state -> switch (state) {
            // A node that leaves is a member until it is gone.
            case MEMBER, LEAVING -> 'M';
            case DEAD, JOINING -> 'X';
            case DISALLOWED -> 'd';
        }).orElse('?');
    }

    private String joined(CmanReply.Node node) {
        return letter(node) == 'M' && node.joinedAtMillis() > 0 ? time(node.joinedAtMillis()) : NO_TIME;
    }

    private String time(long millis) {
        return times.numeric(millis / 1000);
    }
}
