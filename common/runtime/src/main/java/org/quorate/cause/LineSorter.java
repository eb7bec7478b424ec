package org.quorate.cause;

import java.util.regex.Pattern;

/** Tells the kind of each line of one output. It must get the lines in their order, because some continue others. */
final class LineSorter {
    /** What a line is worth as the cause of a failure. */
    enum Kind {
        /** An OCF agent's own statement of why it has failed. */
        REASON,
        /** A refusal by ssh or sudo. */
        LOGIN,
        /** A line that the program has logged as an error, or an exception. */
        ERROR,
        /** A line that sounds like an error. */
        COMPLAINT,
        PLAIN,
        WARNING,
        USAGE,
        NOISE
    }

    /** The text of several lines that the previous line belongs to. */
    private enum Block { NONE, TRACEBACK, USAGE, PYTHON_WARNING, ERROR, DEBUG }

    private static final Pattern TRACEBACK = Pattern.compile("Traceback \\(most recent call|File \".*\", line \\d+");
    private static final Pattern PYTHON_WARNING = Pattern.compile("\\S+:\\d+: \\w*Warning: ");
    private static final Pattern USAGE = Pattern.compile("(?i)(\\S+: )?usage( ?:|$)");
    private static final Pattern USAGE_PART = Pattern.compile("-|[A-Za-z ]{1,30}:$|(?i:or|where):? |Expects to have a");
    private static final Pattern NOISE = Pattern.compile(String.join("|",
            "[^\\p{L}\\p{N}]*$",
            "(?i:(please )?(use|try|see|run|type) .{0,80}(-h|help)\\b.{0,40}(usage|information|help|details)\\W*$)",
            "See \"systemctl status |dmesg\\(1\\) may have more",
            "\\S+: (Starting|Stopping) .*\\.\\.\\.$|.*: Failed with result '[a-z-]+'\\.$",
            "During handling of the above|The above exception was|at [\\w.$/<>]+\\(.*\\)$|\\.\\.\\. \\d+ more$",
            // It quotes a line of the input, which may be a password under a misspelt name.
            "Parse error: Ignoring ",
            "Warning: Permanently added |Pseudo-terminal will not|Connection to \\S+ closed\\.$|Last login: ",
            "We trust you have received|Administrator\\. It usually|#[123]\\) |For security reasons, the password",
            "Sorry, try again|This incident (will be|has been) reported|sudo: (unable to resolve host|no password was)",
            "Picked up \\w*JAVA\\w*_OPTIONS"));
    private static final Pattern LOGIN = Pattern.compile(String.join("|",
            "ssh: |(kex|ssh)_exchange_identification: |(\\S+: )?Permission denied \\([a-z]|Host key verification",
            "(\\S+ )?[Hh]ost key for \\S+ has changed|No \\S+ host key is known|Unable to negotiate with ",
            "Received disconnect from |Connection (closed|reset) by \\S+ port |Timeout, server \\S+ not responding",
            "sudo(-rs)?: |\\S+ is not (in the sudoers file|allowed to run sudo)|Sorry, user \\S+ (is|may) not "));
    private static final Pattern WARNING = Pattern.compile("(?i)(\\S+: )?warning: ");
    private static final Pattern COMPLAINT = Pattern.compile("(?i)error|exception|\\b(fail|fatal|cannot|can't|could ?n"
            + "|unable|denied|refus|invalid|illegal|unknown|unrecogni|missing|wrong|bad\\b|not\\b|no\\b|timed out"
            + "|timeout|busy|in use|emerg|abort)");
    /** With {@code verbose}, fence-agents logs as debug what it otherwise hides: an exception, or a helper's errors. */
    private static final Pattern HIDDEN_ERROR = Pattern.compile("Failed: |[1-9]\\d{0,2}  \\S");

    private Block block = Block.NONE;

    Kind kindOf(OutputLine line) {
        String text = line.readable();
        var before = block;
        if (line.level().isEmpty() && continuesSilently(line, text)) {
            return Kind.NOISE;
        }
        block = Block.NONE;
        if (line.level().equals(OutputLine.EXIT_REASON)) {
            return Kind.REASON;
        } else if (TRACEBACK.matcher(text).lookingAt()) {
            return begin(Block.TRACEBACK, Kind.NOISE);
        } else if (PYTHON_WARNING.matcher(text).lookingAt()) {
            return begin(Block.PYTHON_WARNING, Kind.NOISE);
        } else if (USAGE.matcher(text).lookingAt()) {
            return begin(Block.USAGE, Kind.USAGE);
        } else if (NOISE.matcher(text).lookingAt()) {
            return Kind.NOISE;
        }
        return line.level().isEmpty() ? withoutLevel(text, before) : ofLevel(line, text);
    }

    private boolean continuesSilently(OutputLine line, String text) {
        boolean indented = text.isEmpty() || Character.isWhitespace(line.message().charAt(0));
        return switch (block) {
            case TRACEBACK, PYTHON_WARNING -> indented;
            case USAGE -> indented || USAGE_PART.matcher(text).lookingAt();
            case DEBUG -> !COMPLAINT.matcher(text).find() && !TRACEBACK.matcher(text).lookingAt();
            case NONE, ERROR -> false;
        };
    }

    private Kind withoutLevel(String text, Block before) {
        if (before == Block.TRACEBACK) {
            return Kind.ERROR;
        } else if (before == Block.ERROR) {
            return begin(Block.ERROR, Kind.ERROR);
        } else if (LOGIN.matcher(text).lookingAt()) {
            return Kind.LOGIN;
        } else if (WARNING.matcher(text).lookingAt()) {
            return Kind.WARNING;
        }
        return begin(before == Block.DEBUG ? before : Block.NONE, bySound(text));
    }

    private Kind ofLevel(OutputLine line, String text) {
        // Only Python's logging, whose stamp has a comma, is known to write messages of several lines.
        boolean python = line.prefix().contains(",");
        return switch (line.level()) {
            case "DEBUG" -> begin(python ? Block.DEBUG : Block.NONE,
                    HIDDEN_ERROR.matcher(text).lookingAt() ? Kind.ERROR : Kind.NOISE);
            case "INFO", "<info>", "<debug>" -> Kind.NOISE;
            case "NOTICE", "WARN", "WARNING" -> Kind.WARNING;
            case "ERR", "ERROR", "CRIT", "CRITICAL", "FATAL" -> begin(python ? Block.ERROR : Block.NONE, Kind.ERROR);
            // Our own agents say which step has failed, and leave the reason to the program that they have run.
            case "<err>", "<error>", "<crit>" -> Kind.COMPLAINT;
            default -> bySound(text);
        };
    }

    private static Kind bySound(String text) {
        return COMPLAINT.matcher(text).find() ? Kind.COMPLAINT : Kind.PLAIN;
    }

    private Kind begin(Block next, Kind kind) {
        block = next;
        return kind;
    }
}
