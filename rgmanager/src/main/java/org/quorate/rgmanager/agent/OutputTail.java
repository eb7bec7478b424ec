package org.quorate.rgmanager.agent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/** The last lines that an agent printed, which usually say why it failed. Thread-safe. */
final class OutputTail {
    /** mount(8) prints two lines, and the agent adds one. */
    private static final int LINES = 3;
    /** The text is sent to all members with each decision. */
    private static final int LONGEST_LINE = 200;
    private static final Pattern LOG_PREFIX = Pattern.compile("^<\\w+> +(\\[[^]]*] )?");

    private final Deque<String> lines = new ArrayDeque<>();

    synchronized void add(String line) {
        if (line.isBlank() || line.startsWith("<debug>") || line.startsWith("<info>")) {
            return;
        }
        String text = LOG_PREFIX.matcher(line).replaceFirst("").strip();
        lines.add(text.codePointCount(0, text.length()) <= LONGEST_LINE ? text
                : text.substring(0, text.offsetByCodePoints(0, LONGEST_LINE)) + "...");
        if (lines.size() > LINES) {
            lines.removeFirst();
        }
    }

    /** The lines joined into one; empty if there were none. */
    synchronized String text() {
        return String.join(" / ", lines);
    }
}
