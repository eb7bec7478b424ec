package org.quorate.prediction;

import java.util.List;

/**
 * A supposed failure.
 *
 * @param nodes the names of the nodes that fail at the same moment
 * @param disk  whether the votes of the quorum disk or arbiter are lost too
 * @param clean whether the nodes leave one after the other instead, and need no fencing
 */
public record Scenario(List<String> nodes, boolean disk, boolean clean) {
    public Scenario {
        nodes = nodes.stream().distinct().toList();
    }
}
