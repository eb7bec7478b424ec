package org.quorate.rgmanager.core.probe;

import java.util.stream.Collectors;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The result of one probe of one resource.
 *
 * @param object what the resource is on the machine, whatever cluster.conf calls it
 */
record Reading(TreeNode use, String object, State state, String output) {
    /** The meanings of a probe's exit code. */
    enum State { ACTIVE, MISPLACED, PROMOTED, INACTIVE, NOT_INSTALLED, ERROR, TIMED_OUT }

    static Reading of(TreeNode use, AgentEnded ended) {
        return ended.cause() == AgentEnded.Cause.EXITED
                ? new Reading(use, objectOf(use), stateOf(use, ended.exitCode()), ended.output())
                : new Reading(use, objectOf(use), State.TIMED_OUT, "it timed out, and was killed");
    }

    static String objectOf(TreeNode use) {
        return PartNames.of(use).stream().map(Part::name).collect(Collectors.joining(" "));
    }

    static State stateOf(TreeNode use, int code) {
        var rule = use.resource().rule();
        if (rule.api().meaning("status", code) == 0) {
            return State.ACTIVE;
        }
        if (use.role() == Role.REPLICA && AgentExit.isPromoted(code)) {
            return State.PROMOTED;
        }
        if (rule.probes() && code == AgentExit.MISPLACED) {
            return State.MISPLACED;
        }
        if (AgentExit.isUnusable(code)) {
            return State.NOT_INSTALLED;
        }
        // RHCS's agents have no code of their own for "not running".
        return code == AgentExit.NOT_RUNNING || Credibility.isInQuestion(use) ? State.INACTIVE : State.ERROR;
    }

    boolean is(State one) {
        return state == one;
    }

    /** Whether it is of an instance, of which only the role matters. */
    boolean isOfRole() {
        return use.role() == Role.REPLICA;
    }

    /** Whether the resource must never be on two nodes, whatever cluster.conf says. */
    boolean isExclusive() {
        return PartNames.exclusive(use).isPresent();
    }

    /** Whether a second copy spoils the state of the first. That of an address does not. */
    boolean hasState() {
        return PartNames.exclusive(use).filter(part -> !part.isOfKind("ip")).isPresent();
    }
}
