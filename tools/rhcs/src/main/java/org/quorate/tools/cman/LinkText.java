package org.quorate.tools.cman;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Link;
import org.quorate.tools.cli.ClockText;

/** The links of a node in the output of commands. All of it is empty for a cluster without a second link. */
public final class LinkText {
    private LinkText() {}

    /** The state of each link, such as {@code down,up}. */
    public static String states(List<Link> links, String separator) {
        return links.stream().map(Link::state).collect(Collectors.joining(separator));
    }

    /** A line for each of a node's links that is down. */
    public static List<String> warnings(String node, boolean local, List<Link> links, ClockText times) {
        return links.stream().filter(Link::isDown).map(link -> "link " + link.number()
                + (local ? " of this node" : " to " + node) + " is down"
                + (link.sinceMillis() > 0 ? " since " + times.numeric(link.sinceMillis() / 1000) : "")
                + ": " + link.problem()).toList();
    }

    /** These addresses of a node, and then that of its second link. */
    static List<String> withSecond(List<String> addresses, CmanReply.Node node) {
        return Stream.concat(addresses.stream(), node.links().stream().skip(1).map(Link::address)
                .filter(address -> !address.isEmpty() && !addresses.isEmpty())).toList();
    }
}
