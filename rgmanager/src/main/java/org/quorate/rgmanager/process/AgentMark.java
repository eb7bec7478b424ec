package org.quorate.rgmanager.process;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/**
 * The agent call that a process belongs to. It is in the agent's environment, which its children inherit, so that a
 * restarted rgmanager can tell what a leftover process may still do.
 *
 * @param resource its type and name, URL-encoded because the locale may not pass other letters to a child
 */
public record AgentMark(String operation, String resource) {
    public static final String VARIABLE = "QUORATE_AGENT_CALL";

    public static AgentMark of(RunAgent call) {
        return new AgentMark(call.operation(),
                call.type() + ":" + URLEncoder.encode(call.name(), StandardCharsets.UTF_8));
    }

    /** Empty if the process has no mark or is gone. */
    public static Optional<AgentMark> of(long pid) {
        return Stream.of(ProcFile.read(pid, "environ").split("\0")).filter(entry -> entry.startsWith(VARIABLE + "="))
                .map(entry -> entry.substring(VARIABLE.length() + 1).split(" ", 2))
                .filter(words -> words.length == 2).map(words -> new AgentMark(words[0], words[1])).findFirst();
    }

    /** Whether the call only looks at its resource. */
    public boolean isCheck() {
        return ActionRule.hasDepths(operation) || operation.equals(RunAgent.PROBE);
    }

    /** The value of the variable. */
    public String text() {
        return operation + " " + resource;
    }
}
