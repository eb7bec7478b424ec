package org.quorate.postgres.core.fact;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The results of one node's logins at the other nodes' servers, or of its requests to their {@code role_port}.
 *
 * @param stamp    changes when its own server reads its files, so that the others try again; empty without a server
 * @param refusals why a login has failed, by the node of the server
 */
public record LoginReport(String stamp, SortedMap<String, String> refusals) {
    /** For a node without a server. */
    public static final LoginReport NONE = new LoginReport("", Collections.emptySortedMap());

    /** An attribute has at most 1024 characters, with its name. */
    private static final int ROOM_FOR_CAUSES = 500;

    /** The report of logins that a node has published. */
    public static LoginReport of(ClusterView view, String node) {
        return parse(view.value(node, Attribute.TRIALS));
    }

    /** The inverse of {@link #text}. */
    public static LoginReport parse(String text) {
        var parts = List.of(text.split("\\|", -1));
        var refusals = new TreeMap<String, String>();
        parts.stream().skip(1).map(part -> part.split("=", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> refusals.put(pair[0], pair[1]));
        return new LoginReport(parts.getFirst(), refusals);
    }

    /** As the attribute has it. */
    public String text() {
        var text = new StringBuilder(stamp);
        refusals.forEach((node, why) -> text.append('|').append(node).append('=').append(why.replace('|', ' ')
                .substring(0, Math.min(why.length(), ROOM_FOR_CAUSES / refusals.size())).strip()));
        return text.toString();
    }
}
