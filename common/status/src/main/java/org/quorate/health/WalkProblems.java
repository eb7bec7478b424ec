package org.quorate.health;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.WalkNote;

/** The problems that an open drill or patch is, and that it causes. */
record WalkProblems(WalkNote walk) {
    Stream<HealthProblem> all(List<ClusterStatus.Node> nodes) {
        var open = ProblemKind.WALK_UNFINISHED.ofCluster(walk.command()).because(walk.progress());
        return Stream.concat(Stream.of(walk.driver().isEmpty() ? open
                : open.advised(Remedy.WATCH_WALK, walk.driver())), nodes.stream()
                .filter(node -> node.member() && node.maintenance() && node.name().equals(walk.drained()))
                .map(node -> ProblemKind.MAINTENANCE.ofNode(node.name()).advised(Remedy.AWAIT_WALK, walk.command())));
    }
}
