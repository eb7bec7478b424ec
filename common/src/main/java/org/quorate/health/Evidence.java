package org.quorate.health;

import java.util.List;
import java.util.Map;

/**
 * The part of a node's status that only serves the judgement.
 *
 * @param configured the nodes of its cluster.conf, while it is not a member
 * @param causes     the daemons' words, by service or node; those about quorum are under the empty name
 * @param findings   the problems that cannot be read off the states of nodes and services
 */
public record Evidence(List<String> configured, Map<String, String> causes, List<HealthProblem> findings) {
    /** What a ricci of release 0.2.0 tells. */
    public static final Evidence NONE = new Evidence(List.of(), Map.of(), List.of());

    String causeOf(String subject) {
        return causes.getOrDefault(subject, "");
    }
}
