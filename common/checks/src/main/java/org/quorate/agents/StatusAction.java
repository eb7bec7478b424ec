package org.quorate.agents;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The way in which an init script answers {@code status}, as far as its text proves it. The script is never run: one
 * that does not know the word could start or stop its program instead.
 *
 * <p>Only the usual form is understood: a shell script with one {@code case "$1"} for start and stop. A script that
 * could pass its argument on, or do anything but print in the remaining case, is taken to have the action.
 */
enum StatusAction {
    /** The script has the action, or may have it. */
    POSSIBLE,
    /** The script has none, and exits with an error as for any unknown word. Every check of it fails. */
    REFUSED,
    /** The script has none, and may exit with 0 for an unknown word. */
    IGNORED;

    private static final int MOST_BYTES = 64 * 1024;
    private static final Pattern SHELL = Pattern.compile("#![ \\t]*\\S*/(env +)?(ba|da|k)?sh\\s");
    private static final Pattern QUOTED_OR_COMMENT =
            Pattern.compile("(?s)\\\\.|'[^']*+'|\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|(?<!\\S)#[^\\n]*+");
    private static final Pattern DISPATCH =
            Pattern.compile("(?m)^[ \\t]*+case\\s++\\$(?:1|\\{1(?::?-)?})\\s++in\\s");
    private static final Pattern NESTING = Pattern.compile("\\b(case|esac)\\b");
    private static final Pattern OPENING = Pattern.compile("[{(]|(?<![^\\s;])(then|do)(?![^\\s;])");
    private static final Pattern CLOSING = Pattern.compile("[})]|(?<![^\\s;])(fi|elif|done)(?![^\\s;])");
    private static final Pattern BRANCH = Pattern.compile("(?s)\\s*+\\(?([\\w\\s|*-]*+)\\)(.*)");
    private static final Pattern ARGUMENT = Pattern.compile("\\$\\{?[1@*]");
    /** Other ways to reach the arguments or to change the result, and here-documents, whose text is not code. */
    private static final Pattern OPAQUE = Pattern.compile("\\b(eval|shift|getopts|trap|BASH_ARGV|exec)\\b|\\$\\{!|<<"
            + "|\\bset\\s+[^-+\\s]|\\bset\\s+--|\\bfor\\s+\\w+\\s*(;|\\bdo\\b)");
    /** A sourced file sees the argument too. Under systemd, the libraries of init scripts answer status themselves. */
    private static final Pattern LIBRARY = Pattern.compile(
            "(?<![^\\s;&|({])(\\.|source)[ \\t]++(?!/etc/(default/|sysconfig/|profile\\b))");
    private static final Pattern PRINTING = Pattern.compile("(echo|printf|log_\\w+_msg|:)(\\s[^|&`(]*+)?");
    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)=([\\w/.$-]*)");
    private static final Pattern EXIT = Pattern.compile("exit(?:\\s+\\$?\\{?([\\w?]+)}?)?");

    /** Reads a script. One that cannot be read may have the action. */
    static StatusAction of(Path script) {
        if (!Files.isRegularFile(script)) {
            return POSSIBLE;
        }
        try (var in = Files.newInputStream(script)) {
            byte[] bytes = in.readNBytes(MOST_BYTES);
            return bytes.length == MOST_BYTES ? POSSIBLE : of(new String(bytes, StandardCharsets.ISO_8859_1));
        } catch (IOException unreadable) {
            return POSSIBLE;
        }
    }

    static StatusAction of(String script) {
        if (hasUsualBranch(script) || !SHELL.matcher(script).lookingAt()) {
            return POSSIBLE;
        }
        String code = QUOTED_OR_COMMENT.matcher(script).replaceAll(found -> Matcher.quoteReplacement(plain(found)));
        var dispatch = DISPATCH.matcher(code);
        var end = NESTING.matcher(code);
        if (!dispatch.find() || !end.find(dispatch.end()) || end.group().equals("case")) {
            return POSSIBLE;
        }
        String before = code.substring(0, dispatch.start());
        var branches = branches(code.substring(dispatch.end(), end.start()));
        if (!branches.keySet().containsAll(List.of("start", "stop")) || branches.containsKey("status")
                || !runsAlways(before)
                || Stream.of(ARGUMENT, OPAQUE, LIBRARY).anyMatch(one -> one.matcher(before).find())) {
            return POSSIBLE;
        }
        return ofEnding(branches.getOrDefault("*", "") + "\n" + code.substring(end.end()));
    }

    /** Spares nearly all scripts the analysis, which every node would repeat for each of them at every update. */
    private static boolean hasUsualBranch(String script) {
        int at = script.indexOf("status)");
        return at >= 0 && script.substring(script.lastIndexOf('\n', at) + 1, at).isBlank();
    }

    /** Whether the code that follows stands outside of every function, condition and loop. */
    private static boolean runsAlways(String before) {
        return OPENING.matcher(before).results().count() == CLOSING.matcher(before).results().count();
    }

    /** Drops a comment, and reduces quoted text to a word that keeps what matters of it. */
    private static String plain(MatchResult found) {
        String text = found.group();
        if (text.startsWith("#") || text.equals("\\\n")) {
            return "";
        } else if (text.startsWith("\\")) {
            return text.substring(1).replaceAll("[^\\w]", "?");
        }
        String inside = text.substring(1, text.length() - 1);
        if (inside.matches("[\\w/.${}:-]*")) {
            return inside;
        }
        // The question mark is no literal word, so a pattern with it is not understood.
        return "?" + (ARGUMENT.matcher(inside).find() ? "$1" : "")
                + (inside.replace("$(basename", "").replaceAll("`basename[^`]*`", "").matches("(?s).*(`|\\$\\().*")
                        ? "`" : "");
    }

    /** The commands for each word, and for {@code *}. Empty if a branch has another pattern, or falls through. */
    private static Map<String, String> branches(String text) {
        var branches = new HashMap<String, String>();
        for (String branch : text.strip().split(";;")) {
            var parts = BRANCH.matcher(branch);
            if (!parts.matches() || branch.contains(";&")) {
                return Map.of();
            }
            for (String word : parts.group(1).split("\\|")) {
                if (word.contains("*") && !word.strip().equals("*")) {
                    return Map.of();
                }
                branches.putIfAbsent(word.strip(), parts.group(2));
            }
        }
        return branches;
    }

    /** Follows the commands that run for an unknown word. */
    private static StatusAction ofEnding(String commands) {
        var values = new HashMap<String, String>();
        for (String command : commands.split("[;\\n]")) {
            var exit = EXIT.matcher(command.strip());
            var assignment = ASSIGNMENT.matcher(command.strip());
            if (exit.matches()) {
                String code = values.getOrDefault(exit.group(1), exit.group(1));
                return code != null && code.matches("[1-9][0-9]?") ? REFUSED : IGNORED;
            } else if (assignment.matches()) {
                values.put(assignment.group(1), assignment.group(2));
            } else if (command.strip().equalsIgnoreCase("usage")) {
                // The function may exit in any way, but its name says that it checks nothing.
                return IGNORED;
            } else if (!command.isBlank() && !PRINTING.matcher(command.replace(">&2", "").strip()).matches()) {
                return POSSIBLE;
            }
        }
        return IGNORED;
    }
}
