package org.quorate.rgmanager.core.probe;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.state.ServicesEvent.AgentEnded;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The result of one probe of one resource.
 *
 * @param object   what the resource is on the machine, whatever cluster.conf calls it
 * @param exitCode of the agent
 */
record Reading(TreeNode use, String object, State state, int exitCode, String output, Identity identity) {
    /** The meanings of a probe's exit code. */
    enum State { ACTIVE, MISPLACED, PROMOTED, INACTIVE, NOT_INSTALLED, ERROR, TIMED_OUT }

    static Reading of(TreeNode use, AgentEnded ended) {
        return ended.cause() == AgentEnded.Cause.EXITED
                ? new Reading(use, objectOf(use), stateOf(use, ended.exitCode()), ended.exitCode(), ended.output(),
                        ended.identity())
                : new Reading(use, objectOf(use), State.TIMED_OUT, ended.exitCode(), "it timed out, and was killed",
                        Identity.UNKNOWN);
    }

    Reading in(State other) {
        return new Reading(use, object, other, exitCode, output, identity);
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
        if (rule.api() == AgentApi.OCF ? AgentExit.isAbsent(code) : AgentExit.isUnusable(code)) {
            return State.NOT_INSTALLED;
        }
        // RHCS's agents have no code of their own for "not running".
        return code == AgentExit.NOT_RUNNING || Credibility.isInQuestion(use) ? State.INACTIVE : State.ERROR;
    }

    boolean is(State... states) {
        return List.of(states).contains(state);
    }

    /** Whether it says neither that the resource runs nor that it is stopped. A plan deals with a broken instance. */
    boolean isUnanswered() {
        return is(State.TIMED_OUT) || is(State.ERROR) && !isOfRole();
    }

    /** Equal for the same answer about the same object on any node. */
    String answer() {
        return answer(state, object);
    }

    static String answer(State state, String object) {
        return state + " " + object;
    }

    /** The object of an answer that says "active". */
    static Optional<String> activeIn(String answer) {
        String prefix = answer(State.ACTIVE, "");
        return Optional.of(answer).filter(text -> text.startsWith(prefix)).map(text -> text.substring(prefix.length()));
    }

    /** Whether it comes from an ordinary status check, which was not written to look for copies. */
    boolean isOfStatusCheck() {
        return !use.resource().rule().probes() && !isOfRole();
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
