package org.quorate.tools.pacemaker.cib;

import java.util.List;
import org.quorate.tools.pacemaker.output.Origin;

/** A constraint on one resource or one pair. An element with resource sets, tags or a pattern gives several. */
public sealed interface Constraint {
    /** The element. */
    Origin origin();

    /**
     * One action before another.
     *
     * @param firstAction start, stop, promote or demote, as is {@code thenAction}
     * @param symmetrical whether the opposite actions have the opposite order
     */
    record Order(Origin origin, Resource first, String firstAction, Resource then, String thenAction,
            boolean mandatory, boolean symmetrical) implements Constraint {}

    /**
     * A follower on the same node as its leader, or with a negative score on another.
     *
     * @param influence whether the leader may be moved for the follower's sake
     * @param byName    whether it means the very node, and not all that share a node attribute with it
     */
    record Colocation(Origin origin, Resource follower, Role followerRole, Resource leader, Role leaderRole, int score,
            boolean influence, boolean byName) implements Constraint {}

    /**
     * Scores for nodes. Naming one node is a rule too.
     *
     * @param exclusive whether the resource is banned from all nodes that no such constraint names
     */
    record Location(Origin origin, Resource resource, Role role, Rule rule, boolean exclusive) implements Constraint {}

    /**
     * A constraint that has no counterpart at all, such as a ticket.
     *
     * @param resources those that must not start without it
     * @param why       the text of its note
     */
    record Unsupported(Origin origin, List<Resource> resources, String why) implements Constraint {}
}
