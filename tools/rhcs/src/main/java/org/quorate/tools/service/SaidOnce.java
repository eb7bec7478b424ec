package org.quorate.tools.service;

import java.util.HashSet;
import java.util.Set;

/** Shortens the lines of one screen: a long remark in parentheses, such as an agent's error, stands only once. */
final class SaidOnce {
    /** A shorter remark is quicker to read again than to look up. */
    private static final int LONG = 60;

    private final Set<String> said = new HashSet<>();

    /** The line, with a reference in place of each long remark that an earlier one has had. */
    String shorten(String line) {
        var shortened = new StringBuilder();
        int copied = 0;
        int opened = 0;
        int depth = 0;
        for (int at = 0; at < line.length(); at++) {
            if (line.charAt(at) == '(' && depth++ == 0) {
                opened = at + 1;
            } else if (line.charAt(at) == ')' && depth > 0 && --depth == 0 && at - opened >= LONG
                    && !said.add(line.substring(opened, at))) {
                shortened.append(line, copied, opened).append("as above");
                copied = at;
            }
        }
        return shortened.append(line, copied, line.length()).toString();
    }
}
