package org.quorate.postgres.core;

import java.util.List;
import org.quorate.time.Moment;

/**
 * One call of the agent by rgmanager, which makes one at a time for an instance.
 *
 * @param candidate for {@link Action#PRE_PROMOTE}, the node that is about to be promoted
 * @param instances how many the service has when all is well
 * @param allowed   the nodes that may run an instance; empty if rgmanager has not named them
 */
public record Call(Action action, String candidate, int instances, Moment began, List<String> allowed) {
    public Call {
        allowed = List.copyOf(allowed);
    }

    /** One for a service that may run on all nodes. */
    public Call(Action action, String candidate, int instances, Moment began) {
        this(action, candidate, instances, began, List.of());
    }

    /** The agent's actions, and the notifications that save time. */
    public enum Action {
        START, STATUS, PROMOTE, DEMOTE, STOP,
        PRE_PROMOTE,
        /** An instance has started, stopped or been promoted. */
        CHANGED
    }

    /** Whether there is time for notes, slots and settings. In other calls, clients may be waiting. */
    public boolean isCheck() {
        return action == Action.START || action == Action.STATUS;
    }
}
