package org.quorate.agents;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds calls of Pacemaker's commands that rgmanager does not answer. An agent's metadata does not tell. */
final class PacemakerCalls {
    private static final int MOST_BYTES = 1 << 20;
    private static final Pattern COMMAND = Pattern.compile("\\b(cibadmin|crm_simulate|crm_ticket)\\b");
    /** These name one only for optional features, or in a form that is answered. */
    private static final Set<String> WORK_WITHOUT = Set.of("drbd", "redis");

    private PacemakerCalls() {}

    /** The first such command outside comments; empty if the agent is known to work without, or cannot be read. */
    static Optional<String> first(OcfName name, Path agent) {
        if (WORK_WITHOUT.contains(name.type())) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(agent)) {
            return new String(in.readNBytes(MOST_BYTES), ISO_8859_1).lines()
                    .filter(line -> !line.stripLeading().startsWith("#"))
                    .flatMap(line -> COMMAND.matcher(line).results()).map(MatchResult::group).findFirst();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
