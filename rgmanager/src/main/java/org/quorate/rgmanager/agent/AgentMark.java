package org.quorate.rgmanager.agent;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.walk.WalkStep.RunAgent;

/**
 * The agent call that a process belongs to. It is in the agent's environment, which its children inherit, so that a
 * restarted rgmanager can tell what a leftover process may still do.
 *
 * @param resource its type and name, URL-encoded because the locale may not pass other letters to a child
 */
record AgentMark(String operation, String resource) {
    static final String VARIABLE = "QUORATE_AGENT_CALL";

    static AgentMark of(RunAgent call) {
        return new AgentMark(call.operation(),
                call.type() + ":" + URLEncoder.encode(call.name(), StandardCharsets.UTF_8));
    }

    /** Empty if the process has no mark or is gone. */
    static Optional<AgentMark> of(ProcessHandle process) {
        try {
            String environment = Files.readString(Path.of("/proc", Long.toString(process.pid()), "environ"),
                    StandardCharsets.ISO_8859_1);
            return Stream.of(environment.split("\0")).filter(entry -> entry.startsWith(VARIABLE + "="))
                    .map(entry -> entry.substring(VARIABLE.length() + 1).split(" ", 2))
                    .filter(words -> words.length == 2).map(words -> new AgentMark(words[0], words[1])).findFirst();
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Whether the call only looks at its resource. */
    boolean isCheck() {
        return ActionRule.hasDepths(operation) || operation.equals(RunAgent.PROBE);
    }

    /** The value of the variable. */
    String text() {
        return operation + " " + resource;
    }
}
