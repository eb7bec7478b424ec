package org.quorate.rgmanager.core.policy;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.wording.Phrase;

/**
 * How a node suits a service now.
 *
 * @param node     node id
 * @param name     of the node
 * @param presence where it is
 * @param score    its failover domain's opinion
 * @param room     whether what it runs leaves room for the service
 * @param why      of the score, or what is in the way; to be read behind the node's name
 */
public record Suitability(int node, String name, Presence presence, Score score, boolean room, String why) {
    /** So many nodes with the same verdict are each named. */
    private static final int NAMED = 5;

    /** How one node suits a service. */
    public static Suitability of(ServiceName service, int node, ClusterState cluster) {
        var presence = cluster.presence(node);
        var online = cluster.online();
        var ranking = MemberChoice.ofAll(cluster).ranking(service, online);
        var rules = new StartRule(cluster, service).rules();
        var taken = rules.against(service, node).or(() -> rules.againstRoom(service, node));
        String why = switch (presence) {
            case ONLINE -> !online.contains(node) ? "its rgmanager is shutting down"
                    : taken.filter(_ -> ranking.score(node) != Score.ILLEGAL).orElseGet(() -> ranking.why(node));
            case SILENT -> "its rgmanager has not joined";
            case VICTIM -> "it failed and is not fenced yet";
            case GONE -> "it is not a member";
        };
        return new Suitability(node, cluster.nameOf(node), presence, ranking.score(node), taken.isEmpty(), why);
    }

    /** How all nodes suit a service. */
    public static List<Suitability> ofAll(ServiceName service, List<Integer> nodes, ClusterState cluster) {
        return nodes.stream().map(n -> of(service, n, cluster)).toList();
    }

    /** The words of each node. Many nodes with the same verdict are counted, since every member logs this line. */
    public static String words(List<Suitability> nodes) {
        var alike = nodes.stream().collect(Collectors.groupingBy(Suitability::verdict));
        return nodes.stream().flatMap(node -> {
            var same = alike.get(node.verdict());
            return same.size() <= NAMED ? Stream.of(node.words()) : Stream.of(node).filter(same.getFirst()::equals)
                    .map(first -> first.name + " and " + (same.size() - 1) + " more " + first.verdict());
        }).collect(Collectors.joining(", "));
    }

    /** Such as {@code node2 best (no failover domain)}. */
    public String words() {
        return name + " " + verdict();
    }

    private String verdict() {
        return (score == Score.ILLEGAL ? Phrase.ILLEGAL.mark() : room ? score.name().toLowerCase(Locale.ROOT) : "taken")
                + " (" + why + ")";
    }
}
