package org.quorate.tools.pacemaker.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.graph.Graph;

/**
 * The wishes of a service for its node, with those of the followers that may influence it.
 *
 * @param scores     by the node's place; minus infinity where it must not run
 * @param stickiness what its present node gets in addition
 */
record Preference(List<Integer> scores, int stickiness) {
    /** The preference of each service, by its index. */
    static List<Preference> ofAll(Partition partition, List<Link> links, Locations locations) {
        List<Service> services = partition.services();
        var all = new ArrayList<>(services.stream().map(service -> of(service, locations.scores(service))).toList());
        List<List<Integer>> ties = links.stream()
                .filter(link -> link.ties() && link.influence() && !partition.follower(link).hasInstances)
                .map(link -> List.of(partition.follower(link).index, partition.leader(link).index))
                .filter(tie -> !tie.getFirst().equals(tie.getLast())).distinct().toList();
        int[] ranks = Graph.of(services.size(), ties, List::getFirst, List::getLast).ranks();
        ties.stream().filter(tie -> services.get(tie.getFirst()).members.stream()
                        .noneMatch(member -> member.resource.isStopped()))
                .sorted(Comparator.comparingInt(tie -> -ranks[tie.getFirst()]))
                .forEach(tie -> all.set(tie.getLast(), all.get(tie.getLast()).and(all.get(tie.getFirst()))));
        return all;
    }

    private static Preference of(Service service, int[] scores) {
        return new Preference(IntStream.of(scores).boxed().toList(), service.members.stream()
                .mapToInt(member -> member.resource.settings().inherited().number("resource-stickiness").orElse(0))
                .reduce(0, Score::add));
    }

    /** A follower's ban does not ban its leader, which rgmanager keeps off such a node while there is another. */
    private Preference and(Preference follower) {
        return new Preference(IntStream.range(0, scores.size())
                .mapToObj(node -> Score.add(scores.get(node), Math.max(follower.scores.get(node), 0))).toList(),
                Score.add(stickiness, follower.stickiness));
    }
}
